import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { addBoxToYaml } from '../../../src/authoring/new/add-box.ts'

const [oldSum, sha256] = ['a'.repeat(64), 'b'.repeat(64)]
const box = { provider: 'virtualbox', architecture: 'amd64', url: 'https://example.org/new.box', sha256 } as const
const head =
  '# Spring\nextends:   built-in\nid: spring\ntitle: "HA"\nlanguages: [en]\nlabs: [ntp,\n       memcached]  # two\n'
const edited = (rest: string, entry: Parameters<typeof addBoxToYaml>[1] = box): string =>
  addBoxToYaml({ file: 'course.yaml', text: head + rest }, entry)

const block = (indent: string): string =>
  ['- provider: virtualbox', '  architecture: amd64', `  url: ${box.url}`, `  sha256: ${sha256}`]
    .map((line) => `${indent}${line}\n`)
    .join('')
const flow = `{ provider: virtualbox, architecture: amd64, url: ${box.url}, sha256: ${sha256} }`
const other = `{ provider: virtualbox, architecture: arm64, url: 'http://example.org/arm.box', sha256: ${oldSum} }`
const otherBlock = `boxes:\n- provider: libvirt\n  url: http://example.org/l.box\n  sha256: ${oldSum} # May\n`

describe('a box that is added to course.yaml', () => {
  it.each([
    ['no list', '# End\n', `# End\nboxes:\n${block('  ')}`],
    ['no last line end', 'release: 13', `release: 13\nboxes:\n${block('  ')}`],
    [
      'a list of blocks',
      `${otherBlock}\n# Debian\nrelease: 13\n`,
      `${otherBlock}${block('')}\n# Debian\nrelease: 13\n`
    ],
    [
      'a list of lines',
      `boxes:\n    - ${other} # Mac\nrelease: 13\n`,
      `boxes:\n    - ${other} # Mac\n${block('    ')}release: 13\n`
    ],
    ['an empty list', 'boxes: [] # soon\n', `boxes: [${flow}] # soon\n`],
    ['a list in brackets', `boxes: [ ${other} ]\n`, `boxes: [ ${other}, ${flow} ]\n`]
  ])('leaves every other character of a file with %s as it is', (_, before, after) => {
    expect(edited(before)).toBe(head + after)
  })

  it('replaces only the address and the checksum of the box for the same provider and processor', () => {
    const list = (url: string, sum: string): string =>
      `boxes:\n  - ${other}\n  # Windows\n  - sha256: ${sum}  # built in May\n    url: ${url}\n    provider: virtualbox\n`
    expect(edited(list('"http://example.org/old.box"', oldSum))).toBe(head + list(box.url, sha256))
  })

  it('gets the line ends of the file', () => {
    const text = (head + otherBlock).replaceAll('\n', '\r\n')
    expect(addBoxToYaml({ file: 'course.yaml', text }, box)).toBe(text + block('').replaceAll('\n', '\r\n'))
  })

  it('keeps any address, and a checksum that looks like a number', async () => {
    const path = fc.string({ unit: fc.constantFrom(...'a:,#{}[]"\'\\&?%课') })
    await fc.assert(
      fc.property(path, fc.constantFrom('', 'boxes: []', `boxes: [${flow}]`), (end, rest) => {
        const entry = { ...box, url: `https://example.org/${end}`, sha256: '1'.repeat(64) }
        expect(parse(edited(rest, entry)).boxes).toEqual([entry])
      })
    )
  })

  it('is left to the instructor where another entry shares its address', () => {
    const shared = `boxes:\n  - { provider: virtualbox, url: &u 'http://example.org/a', sha256: ${oldSum} }\n  - { provider: libvirt, url: *u, sha256: ${oldSum} }\n`
    expect(() => edited(shared)).toThrow('box-not-listed')
  })

  it('is refused where the file has a mistake', () => {
    expect(() => edited('boxs: []\n')).toThrow('course-broken')
  })
})
