import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import iconv from 'iconv-lite'
import { describe, expect, it } from 'vitest'
import type { Engine } from '../../src/engines/engine.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { readCourseBoxes } from '../../src/testbed/machines/release.ts'
import { bringUpTestbed } from '../../src/testbed/machines/up.ts'
import { silentJob } from '../support/debian.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const url = 'https://example.org/ha.box'
const courseText = 'extends: built-in\nid: spring\ntitle: Spring\nlabs: [ntp]\n'

/** A box as `box build` packs it, or else with these arguments of tar. */
const boxWith = (metadata: string, create = '-cf', names = ['metadata.json', 'box.img']): string => {
  const file = join(folderWith({}), 'a.box')
  const content = folderWith({ 'metadata.json': metadata, 'box.img': 'disk'.repeat(10_000) })
  execFileSync('tar', [create, file, '-C', content, ...names])
  return file
}
const ofVirtualBox = '{"provider":"virtualbox"}'

const add = (course: string, ...args: readonly string[]) =>
  quorate(['box', 'add', ...args, '--course', course], { QUORATE_HOME: folderWith({}) })

describe('box add', () => {
  it('names a box in a course that extends the built-in course, and up asks the engine for that box', async () => {
    const [courseFolder, file] = [folderWith({ 'course.yaml': courseText }), boxWith(ofVirtualBox)]
    const sha256 = createHash('sha256').update(readFileSync(file)).digest('hex')
    const entry = { provider: 'virtualbox', architecture: 'amd64', url, sha256 }
    expect(JSON.parse((await add(courseFolder, file, '--url', url, '--json')).stdout)).toMatchObject(entry)
    const engine: Partial<Engine> = { requireBox: (_, boxes) => Promise.reject(boxes) }
    const home = locateHome({ QUORATE_HOME: folderWith({}) })
    const context = {
      home,
      courseFolder,
      connect: async () => engine as Engine,
      program: '',
      command: '',
      engine: undefined
    }
    await expect(bringUpTestbed(context, async () => 'vagrant', {}, silentJob)).rejects.toEqual([entry])
  })

  it('takes the processor from the metadata of a compressed box, or from --architecture', async () => {
    const courseFolder = folderWith({ 'course.yaml': courseText })
    await add(courseFolder, boxWith('{"provider":"libvirt","architecture":"arm64"}', '-czf', ['.']), '--url', url)
    await add(courseFolder, boxWith(ofVirtualBox), '--url', url, '--architecture', 'arm64')
    expect(await readCourseBoxes({ courseFolder })).toMatchObject([
      { provider: 'libvirt', architecture: 'arm64' },
      { provider: 'virtualbox', architecture: 'arm64' }
    ])
  })

  it.each(['utf-8', 'gb18030'])('keeps the bytes of a course in %s', async (encoding) => {
    const course = join(folderWith({}), 'course.yaml')
    const before = iconv.encode(`# 高可用课程，春季学期的全部实验\n${courseText}`, encoding, {
      addBOM: encoding === 'utf-8'
    })
    writeFileSync(course, before)
    expect(await add(course, boxWith(ofVirtualBox), '--url', url)).toMatchObject({ code: 0 })
    expect(readFileSync(course).subarray(0, before.length + 6)).toEqual(Buffer.concat([before, Buffer.from('boxes:')]))
  })

  const cutOff = (): string => {
    const file = boxWith(ofVirtualBox)
    truncateSync(file, 20_000)
    return file
  }
  it.each([
    ['a missing file', () => join(folderWith({}), 'a.box'), url, 'box build'],
    ['a file that is no archive', () => join(folderWith({ 'a.box': '<html>' }), 'a.box'), url, 'box build'],
    ['a box that was cut off', cutOff, url, 'box build'],
    ['an archive without metadata', () => boxWith('', '-cf', ['box.img']), url, 'metadata.json'],
    ['a box for Hyper-V', () => boxWith('{"provider":"hyperv"}'), url, 'hyperv'],
    ['a path in place of an address', () => boxWith(ofVirtualBox), '/srv/ha.box', 'https://'],
    ['an address without a server', () => boxWith(ofVirtualBox), 'https://:8080', 'https://']
  ])('refuses %s, says what to do, and leaves the course as it is', async (_, file, address, advice) => {
    const folder = folderWith({ 'course.yaml': courseText })
    expect(await add(folder, file(), '--url', address)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(advice)
    })
    expect(readFileSync(join(folder, 'course.yaml'), 'utf8')).toBe(courseText)
  })

  it('refuses the built-in course, and says how to name another course', async () => {
    const ran = await add('built-in', join(folderWith({}), 'a.box'), '--url', url)
    expect(ran).toMatchObject({ code: 2, stderr: expect.stringContaining('--course DIR') })
  })
})
