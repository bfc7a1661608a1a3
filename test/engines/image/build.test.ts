import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Interrupted, QuorateError } from '../../../src/base/errors.ts'
import type { ProgressEvent } from '../../../src/base/job.ts'
import type { ProgramOptions, ProgramResult } from '../../../src/base/programs/run.ts'
import { type BuildContext, ensureImage, removeOtherImages } from '../../../src/engines/image/build.ts'
import { en } from '../../../src/i18n/en/index.ts'

const hash = '0123456789ab'

let imagesFolder: string
let calls: { program: string; args: readonly string[]; options: ProgramOptions }[]

beforeEach(async () => {
  imagesFolder = await mkdtemp(join(tmpdir(), 'images-'))
  calls = []
})

afterEach(() => rm(imagesFolder, { recursive: true }))

type Behaviour = (program: string, args: readonly string[], options: ProgramOptions) => Promise<ProgramResult>

const ended = (exitCode = 0, stdout = '', stderr = ''): ProgramResult => ({ kind: 'ended', exitCode, stdout, stderr })

/** Leaves the files that the programs of a build would, without doing their work. */
const leavings: Behaviour = async (program, args, options) => {
  if (program === 'apt-get') return ended(0, 'Debian\ttrixie\thttp://mirror.example/debian/\ttrixie\tmain\tamd64\n')
  if (program === 'apt-config') return ended(0, 'Acquire::http::Proxy "http://proxy.example:3142";\n')
  if (args.includes('mmdebstrap')) {
    const archive = options.environment?.['QUORATE_ARCHIVE'] ?? ''
    await mkdir(archive)
    await writeFile(join(archive, 'Packages'), '')
    await writeFile(args.find((argument) => argument.endsWith('root.tar')) ?? '', 'root')
    options.onLine?.('I: running apt-get update...')
  }
  if (program === 'sh') await writeFile(args.find((argument) => argument.endsWith('.squashfs')) ?? '', 'root')
  if (program === 'tar')
    await writeFile(args[1] ?? '', await readFile(join(args[args.indexOf('-C') + 1] ?? '', 'metadata.yaml')))
  return ended()
}

const contextOf = (behaviour: Behaviour, user: BuildContext['user'] = 'root'): BuildContext => ({
  runProgram: async (program, args, options = {}) => {
    const remove = args.indexOf('rm')
    if (remove >= 0) {
      await rm(args.at(-1) ?? '', { recursive: true, force: true })
      return ended()
    }
    calls.push({ program, args, options })
    if (options.signal?.aborted) throw new Interrupted()
    return behaviour(program, args, options)
  },
  recipeFolder: '/recipe',
  imagesFolder,
  target: { architecture: { debian: 'amd64', engine: 'x86_64' }, release: 13 },
  user
})

const build = (from: BuildContext, signal = new AbortController().signal, events: ProgressEvent[] = []) =>
  ensureImage(from, hash, { report: (event) => events.push(event), signal })

const failureOf = async (promise: Promise<unknown>): Promise<QuorateError> => {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason
  )
  if (error instanceof QuorateError) return error
  throw new Error(`no QuorateError: ${String(error)}`)
}

describe('ensureImage', () => {
  it('creates a folder with metadata, root and archive, and nothing else', async () => {
    const image = await build(contextOf(leavings))
    expect(await readdir(imagesFolder)).toEqual([hash])
    expect((await readdir(join(imagesFolder, hash))).sort()).toEqual(['archive', 'metadata.tar', 'rootfs.squashfs'])
    const metadata = JSON.parse(await readFile(image.metadata, 'utf8')) as { properties: Record<string, string> }
    expect(metadata.properties['quorate.recipe']).toBe(hash)
  })

  it("passes this machine's mirror and proxy to mmdebstrap, and reads its log in English", async () => {
    await build(contextOf(leavings))
    const bootstrap = calls.find(({ args }) => args.includes('mmdebstrap'))
    expect(bootstrap?.args.at(-1)).toMatch(/^deb \[signed-by=.*\] http:\/\/mirror\.example\/debian\/ trixie main$/)
    expect(bootstrap?.options.environment).toMatchObject({
      QUORATE_APT: expect.stringContaining('Acquire::http::Proxy "http://proxy.example:3142";'),
      LC_ALL: 'C.UTF-8'
    })
  })

  it('names the public mirror before it is used', async () => {
    const ubuntu = 'Ubuntu\tnoble\thttp://mirror.example/ubuntu/\tnoble\tmain\tamd64\n'
    const events: ProgressEvent[] = []
    const onUbuntu = contextOf(async (program, ...rest) => {
      if (program === 'mmdebstrap')
        return ended(0, '', 'deb [signed-by="/keys.gpg"] http://public.example/debian trixie main\n')
      return program === 'apt-get' ? ended(0, ubuntu) : leavings(program, ...rest)
    })
    await build(onUbuntu, undefined, events)
    expect(events.map(({ step }) => step)).toEqual(['public-mirror', 'bootstrap-image', 'collect-archive'])
    expect(en.engine.steps['public-mirror']).toContain('public mirror')
    const sources = calls.find(({ args }) => args.includes('mmdebstrap'))?.args.filter((one) => one.startsWith('deb '))
    expect(sources).toHaveLength(3)
    for (const source of sources ?? []) expect(source).toContain(' http://public.example/debian')
  })

  it('fetches its own lists if apt has none yet, and leaves those of this machine alone', async () => {
    const debian = 'Debian\ttrixie\thttp://mirror.example/debian/\ttrixie\tmain\tamd64\n'
    const isOwn = (args: readonly string[]) => args.some((one) => one.startsWith(`Dir::State::Lists=${imagesFolder}`))
    const withoutLists = contextOf(async (program, args, options) => {
      if (program !== 'apt-get') return leavings(program, args, options)
      return ended(0, isOwn(args) || args.includes('--no-release-info') ? debian : '')
    })
    await build(withoutLists)
    const updates = calls.filter(({ args }) => args[0] === 'update')
    expect(updates.map(({ args }) => isOwn(args))).toEqual([true])
    expect(calls.find(({ args }) => args.includes('mmdebstrap'))?.args.at(-1)).toMatch(
      /http:\/\/mirror\.example\/debian\/ trixie main$/
    )
  })

  it('uses no other mirror if apt cannot list the sources', async () => {
    const broken = contextOf(async (program, ...rest) =>
      program === 'apt-get' ? ended(100, '', 'E: Malformed entry 1 in list file') : leavings(program, ...rest)
    )
    const error = await failureOf(build(broken))
    expect(error.code).toBe('apt-failed')
    expect(error.render(en).message).toContain('apt-get indextargets failed (E: Malformed entry 1 in list file)')
    expect(calls.some(({ args }) => args.includes('mmdebstrap'))).toBe(false)
  })

  it("tells that a mirror lacks the controllers' release, and how to add another mirror", async () => {
    const log = "E: The repository 'http://mirror.example/debian bookworm Release' does not have a Release file.\n"
    const lacking = contextOf(async (program, args, options) =>
      args.includes('mmdebstrap') ? ended(1, '', log) : leavings(program, args, options)
    )
    const error = await failureOf(build(lacking))
    expect(error.code).toBe('image-mirror-lacks')
    expect(error.render(en).message).toContain('http://mirror.example/debian bookworm')
  })

  it.each([
    ['W: GPG error: BADSIG 6ED0E7B82643E131', 'image-not-signed'],
    [
      'E: Failed to fetch http://ada:hunter2@mirror.example/InRelease  407  Proxy Authentication Required',
      'image-build-failed'
    ]
  ])('tells a bad signature from a refused download, and shows no password: %s', async (cause, code) => {
    const log = `${cause}\nE: The repository 'http://mirror.example trixie InRelease' is not signed.\n`
    const failing = contextOf(async (program, args, options) =>
      args.includes('mmdebstrap') ? ended(1, '', log) : leavings(program, args, options)
    )
    const error = await failureOf(build(failing))
    expect(error.code).toBe(code)
    expect(error.render(en).message).not.toContain('hunter2')
  })

  it('uses a user namespace only for users who are not root', async () => {
    await build(contextOf(leavings))
    await rm(join(imagesFolder, hash), { recursive: true })
    await build(contextOf(leavings, 'other'))
    const isMapped = calls
      .filter(({ args }) => args.includes('mmdebstrap'))
      .map(({ args }) => args.includes('--map-root-user'))
    expect(isMapped).toEqual([false, true])
  })

  it('starts no program if the image exists', async () => {
    await build(contextOf(leavings))
    calls = []
    await build(contextOf(leavings))
    expect(calls).toEqual([])
  })

  it('reports the complaint of a program, and leaves no files', async () => {
    const log =
      'I: running apt-get update...\nErr:1 x\nW: Failed to fetch x  no such host\nE: apt-get update failed\nE: bye\n'
    const failing = contextOf(async (program, args, options) =>
      args.includes('mmdebstrap') ? ended(1, '', log) : leavings(program, args, options)
    )
    const error = await failureOf(build(failing))
    expect(error.code).toBe('image-build-failed')
    expect(error.render(en).message).toContain('W: Failed to fetch x  no such host; E: apt-get update failed)')
    expect(await readdir(imagesFolder)).toEqual([])
  })

  it('names a program that is not installed', async () => {
    const without = contextOf(async (program, args, options) =>
      program === 'sh' ? { kind: 'missing' } : leavings(program, args, options)
    )
    expect((await failureOf(build(without))).code).toBe('image-tool-missing')
    expect(await readdir(imagesFolder)).toEqual([])
  })

  it('leaves no files when it is interrupted', async () => {
    const abort = new AbortController()
    const interrupted = contextOf(async (program, args, options) => {
      if (args.includes('mmdebstrap')) abort.abort()
      return leavings(program, args, options)
    })
    await expect(build(interrupted, abort.signal)).rejects.toBeInstanceOf(Interrupted)
    expect(await readdir(imagesFolder)).toEqual([])
  })

  it('removes the files of a killed build, and not those of a running one', async () => {
    // No process has a number this high: Linux ends at 2^22.
    const dead = join(imagesFolder, 'building-99999999-abc')
    const living = join(imagesFolder, `building-${process.ppid}-abc`)
    await mkdir(join(dead, 'work'), { recursive: true })
    await mkdir(living)
    await build(contextOf(leavings))
    expect((await readdir(imagesFolder)).sort()).toEqual([hash, basename(living)])
  })
})

describe('removeOtherImages', () => {
  it('removes finished images of other recipes and nothing else', async () => {
    for (const name of [hash, 'ba9876543210', 'building-1-abc', 'notes']) await mkdir(join(imagesFolder, name))
    await removeOtherImages(contextOf(leavings), [hash])
    expect((await readdir(imagesFolder)).sort()).toEqual([hash, 'building-1-abc', 'notes'])
  })
})
