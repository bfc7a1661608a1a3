import { existsSync, readFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { findNamedMirror, hideLogins, parseMirror, readGuestProxy, readProxy } from '../../src/base/downloads.ts'
import { QuorateError } from '../../src/base/errors.ts'
import type { RunProgram } from '../../src/base/programs/run.ts'
import { wsl } from '../../src/cli/vm/wsl.ts'
import { createHost, type Host } from '../../src/engines/host.ts'
import { findMirror } from '../../src/engines/image/mirror.ts'
import { installPackages } from '../../src/engines/install.ts'
import { Vagrant } from '../../src/engines/vagrant/vagrant.ts'
import { en } from '../../src/i18n/en/index.ts'
import { buildProxyOption } from '../../src/testbed/machines/as-root.ts'
import { silentJob } from '../support/debian.ts'
import { folderWith } from '../support/folder.ts'

const mirror = 'https://mirror.example/debian'
const proxy = 'http://ada:hunter2@proxy.example:3128'

const onlyProxy = (value: string): void => {
  for (const name of ['https_proxy', 'no_proxy', 'QUORATE_MIRROR']) vi.stubEnv(name, '')
  vi.stubEnv('http_proxy', value)
}

describe('a mirror', () => {
  it.each([mirror, `${mirror}/`, 'https://mirror.example', 'HTTPS://Mirror.example/'])(
    'may be written as %s',
    (text) => {
      expect(parseMirror(text)).toBe(mirror)
    }
  )

  it.each(['mirror.example', 'ftp://mirror.example', `${mirror} sid`, `${mirror}\n`, `${mirror}?a`, 'http://'])(
    'is refused as %j',
    (text) => {
      expect(() => parseMirror(text)).toThrow('mirror-invalid')
    }
  )

  it('is refused with a password, which the error does not show', async () => {
    const error = await (async () => parseMirror(proxy))().catch((reason: unknown) => reason)
    expect(error instanceof QuorateError && error.render(en).message).toContain('"http://***@proxy.example:3128"')
  })

  it('is none with an empty variable, or with default', () => {
    expect([undefined, '', 'default'].filter((QUORATE_MIRROR) => findNamedMirror({ QUORATE_MIRROR }))).toEqual([])
  })

  it("serves the release, its updates and its security updates, all checked with Debian's keys", async () => {
    const runProgram = () => Promise.reject(new Error('The sources of this machine do not matter.'))
    const target = { architecture: { debian: 'amd64', engine: 'x86_64' }, release: 13 } as const
    const signed = 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg]'
    expect((await findMirror({ runProgram, target, mirror })).sources).toEqual([
      `${signed} ${mirror}/ trixie main`,
      `${signed} ${mirror}/ trixie-updates main`,
      `${signed} ${mirror}-security/ trixie-security main`
    ])
  })
})

describe('the packages of the setup', () => {
  const hostWith = (system: string, runProgram: RunProgram): Host => ({
    ...createHost(runProgram),
    environment: { QUORATE_MIRROR: mirror },
    findProgram: async (name) => name,
    readText: async () => system
  })

  /** The sources of each call of apt, if they are not the machine's own. */
  const sourcesOn = async (system: string): Promise<(string | undefined)[]> => {
    const sources: (string | undefined)[] = []
    let file = ''
    const apt: RunProgram = async (_, args) => {
      file = /SourceList=(\S+)/.exec(args.join(' '))?.[1] ?? ''
      sources.push(file === '' ? undefined : readFileSync(file, 'utf8'))
      return { kind: 'ended', exitCode: 0, stdout: '', stderr: '' }
    }
    await installPackages(hostWith(system, apt), ['lxd'], silentJob)
    expect(existsSync(file)).toBe(false)
    return sources
  }

  it("come from the mirror on Debian, in the machine's own release", async () => {
    const own = expect.stringContaining(`${mirror}/ bookworm main`)
    expect(await sourcesOn('ID=debian\nVERSION_ID="12"\nVERSION_CODENAME=bookworm\n')).toEqual([own, own])
  })

  it.each([
    'ID=ubuntu\nID_LIKE=debian\nVERSION_ID="24.04"\nVERSION_CODENAME=noble\n',
    'ID=debian\nVERSION_CODENAME=forky\n'
  ])('never come from that mirror on %j', async (system) => {
    expect(await sourcesOn(system)).toEqual([undefined])
  })

  it('fail with the reason why the lists are missing, without the password of the proxy', async () => {
    const apt: RunProgram = async (_, [command]) => {
      const stderr = command === 'update' ? `E: Unsupported proxy configured: ${proxy}` : 'E: Unable to locate package'
      return { kind: 'ended', exitCode: 100, stdout: '', stderr }
    }
    const error = await installPackages(hostWith('', apt), ['lxd'], silentJob).catch((reason: unknown) => reason)
    expect(error instanceof QuorateError && error.render(en).message).toMatch(/: http:\/\/\*\*\*@proxy.example:3128$/)
  })
})

describe('a proxy', () => {
  it('gets the names and the form that apt reads', () => {
    expect(readProxy({ HTTP_PROXY: 'proxy.example:3128', https_proxy: proxy, NO_PROXY: 'a,b' })).toEqual({
      http_proxy: 'http://proxy.example:3128',
      https_proxy: proxy,
      no_proxy: 'a,b'
    })
  })

  it('is shown without its login, also if the password has an @', () => {
    expect(hideLogins('via http://ada:a@b@proxy.example/ to http://a.example/x@y')).toBe(
      'via http://***@proxy.example/ to http://a.example/x@y'
    )
  })

  it('reaches root by its name alone', () => {
    onlyProxy(proxy)
    expect(buildProxyOption('--preserve-env')).toEqual(['--preserve-env=http_proxy'])
    onlyProxy('')
    expect(buildProxyOption('--preserve-env')).toEqual([])
  })

  it('reaches WSL by its name alone, and from a loopback address only with mirrored networking', () => {
    expect(wsl.passProxy({ http_proxy: proxy, WSLENV: 'OTHER' })).toEqual({ WSLENV: 'OTHER:http_proxy/u' })
    const local = (files: Record<string, string>) =>
      wsl.passProxy({ https_proxy: 'http://127.0.0.1:7890', USERPROFILE: folderWith(files) })
    expect(local({})).toBeUndefined()
    expect(local({ '.wslconfig': '[wsl2]\r\nnetworkingMode=mirrored\r\n' })).toEqual({ WSLENV: 'https_proxy/u' })
  })

  it("reaches Vagrant's machines in a form that their shell leaves alone, unless it has a loopback address", async () => {
    onlyProxy('http://ada:a$b@proxy.example')
    const vagrant = vi.fn<RunProgram>(async () => ({ kind: 'ended', exitCode: 0, stdout: '', stderr: '' }))
    await new Vagrant('.', vagrant).call(['up'])
    expect(vagrant.mock.calls[0]?.[2]?.environment?.['QUORATE_EQUIP']).toBe(
      '{"http_proxy":"http://ada:a%24b@proxy.example"}'
    )
    expect(readGuestProxy({ http_proxy: 'localhost:7890' })).toEqual({})
  })
})
