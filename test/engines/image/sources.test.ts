import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Release } from '../../../src/base/release.ts'
import { chooseMirror, type Mirror } from '../../../src/engines/image/sources.ts'

const line = (
  origin: string,
  codename: string,
  uri: string,
  suite = codename,
  component = 'main',
  architecture = 'amd64'
): string => [origin, codename, uri, suite, component, architecture].join('\t')

/** The output of apt for a source that it has no list of. */
const configured = (uri: string, suite: string, component = 'main'): string =>
  line('$(ORIGIN)', '$(CODENAME)', uri, suite, component)

const amd64 = { debian: 'amd64', engine: 'x86_64' } as const

const mirror = (fetched: readonly string[], rest: readonly string[] = [], release: Release = 12): Mirror =>
  chooseMirror(
    { fetched: fetched.join('\n'), configured: [...fetched, ...rest].join('\n') },
    { architecture: amd64, release }
  )

const main = 'http://mirror.example/debian/'
const security = 'http://mirror.example/debian-security/'

const debianOf = (release: string): string[] => [
  line('Debian', release, main),
  line('Debian', `${release}-updates`, main),
  line('Debian', `${release}-security`, security)
]

const signed = 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg]'

const bookworm = [
  `${signed} ${main} bookworm main`,
  `${signed} ${main} bookworm-updates main`,
  `${signed} ${security} bookworm-security main`
]

describe('the mirror that the packages of the controllers come from', () => {
  it('is the mirror of this machine, whichever release of Debian it runs', () => {
    for (const release of ['bookworm', 'trixie', 'forky'])
      expect(mirror(debianOf(release))).toEqual({ kind: 'own', location: 'mirror.example', sources: bookworm })
  })

  it('serves every release that controllers can run', () => {
    const { sources } = mirror(debianOf('bookworm'), [], 13)
    expect(sources).toEqual(bookworm.map((source) => source.replaceAll('bookworm', 'trixie')))
  })

  it('serves the release by its code name, also if this machine says stable, testing or unstable', () => {
    const stable = [
      line('Debian', 'trixie', main, 'stable'),
      line('Debian', 'trixie-security', security, 'stable-security')
    ]
    expect(mirror(stable).sources).toEqual([bookworm[0], bookworm[2]])
    expect(mirror([line('Debian', 'sid', main, 'unstable')]).sources).toEqual([bookworm[0]])
    expect(mirror([line('Debian', 'bookworm', main, 'oldstable')]).sources).toEqual([bookworm[0]])
  })

  it('is only the source of that release if this machine has one', () => {
    const added = 'http://other.example/debian/'
    const { sources } = mirror([...debianOf('trixie'), line('Debian', 'bookworm', added)])
    expect(sources).toEqual([`${signed} ${added} bookworm main`])
  })

  it('includes sources on the same mirror without a fetched list, and no sources of other publishers', () => {
    const partly = mirror(
      [line('Debian', 'bookworm', main), line('Docker', 'bookworm', 'http://mirror.example/docker/')],
      [
        configured(main, 'bookworm-updates'),
        configured(security, 'bookworm-security'),
        configured('http://x.example/', 'x')
      ]
    )
    expect(partly.sources).toEqual(bookworm)
  })

  it('excludes other publishers, components and processors, and discs', () => {
    const others = [
      line('Docker', 'bookworm', 'https://download.example/linux/debian/', 'bookworm', 'stable'),
      line('. nodistro', 'nodistro', 'https://node.example/'),
      line('Debian', 'bookworm', 'http://old.example/debian/', 'bookworm', 'non-free'),
      line('Debian', 'bookworm', 'http://arm.example/debian/', 'bookworm', 'main', 'arm64'),
      line('Debian', 'bookworm', 'cdrom:[Debian GNU/Linux 12]/')
    ]
    expect(mirror([...others, ...debianOf('bookworm')]).sources).toEqual(bookworm)
  })

  it('can be a folder, whose packages are copied, or a list of mirrors', () => {
    const folder = mirror([line('Debian', 'bookworm', 'file:/srv/debian/')])
    expect(folder).toMatchObject({ location: '/srv/debian/', sources: [`${signed} copy:/srv/debian/ bookworm main`] })
    const list = mirror([line('Debian', 'trixie', 'mirror+file:/etc/apt/mirrors/debian.list/')])
    expect(list.sources).toEqual([`${signed} mirror+file:/etc/apt/mirrors/debian.list/ bookworm main`])
  })

  it('is a public one if this machine has no mirror of Debian', () => {
    const ubuntu = mirror([line('Ubuntu', 'noble', 'http://mirror.example/ubuntu/')])
    expect(ubuntu).toEqual({ kind: 'public', location: '', sources: [] })
    expect(mirror([line('Debian', 'bookworm-backports', 'http://x.example/')]).kind).toBe('public')
    expect(mirror([]).kind).toBe('public')
  })

  it('is unknown before apt has fetched any list', () => {
    expect(mirror([], [configured(main, 'trixie')]).kind).toBe('unknown')
  })

  it('never shows the password of a source', () => {
    expect(mirror([line('Debian', 'trixie', 'https://me:secret@mirror.example/debian/')]).location).toBe(
      'mirror.example'
    )
  })

  it('has one signed line for each source, whatever apt prints', async () => {
    const field = fc.oneof(
      fc.constantFrom('Debian', 'bookworm', 'bookworm-security', 'main', 'amd64', main),
      fc.string()
    )
    const answer = fc.array(fc.array(field, { maxLength: 7 }).map((fields) => fields.join('\t')))
    await fc.assert(
      fc.property(answer, answer, (some, more) => {
        const { kind, sources } = mirror(some, more)
        expect(sources.length > 0).toBe(kind === 'own')
        for (const source of sources) {
          expect(source.startsWith(signed)).toBe(true)
          expect(source).not.toContain('\n')
        }
      })
    )
  })
})
