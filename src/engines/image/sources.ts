import { codeNames } from '../../base/release.ts'
import type { Target } from './recipe.ts'

/** These keys sign Debian. Packages from anywhere else stay out of the image. */
export const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg'

const fields = ['$(ORIGIN)', '$(CODENAME)', '$(REPO_URI)', '$(RELEASE)', '$(COMPONENT)', '$(ARCHITECTURE)'].join('\t')

/** These calls of `apt-get` list this machine's sources, one on each line, whichever format its files have. */
export const sourcesQueries = {
  /** This call lists the sources whose lists apt has fetched, with the description from their publisher. */
  fetched: ['indextargets', '--format', fields, 'Identifier: Packages'],
  /** This call lists all sources, by this machine's configuration alone. */
  configured: ['indextargets', '--no-release-info', '--format', fields, 'Identifier: Packages']
} as const satisfies Record<string, readonly string[]>

/** This type holds the output of those calls. */
export type AptSources = Readonly<Record<keyof typeof sourcesQueries, string>>

interface Source {
  readonly origin: string
  readonly uri: string
  /** This machine uses this name for the suite, such as `stable`. */
  readonly name: string
  /** The suite is named by the code name of its release. */
  readonly suite: string
}

/** The packages of the controllers' release come from a mirror. */
export interface Mirror {
  /**
   * The user has chosen a `named` mirror. This machine uses an `own` mirror, or else a `public` mirror is taken.
   * The kind is `unknown` while apt has no lists that tell whether a source is a mirror of Debian.
   */
  readonly kind: 'named' | 'own' | 'public' | 'unknown'
  /** The user sees this host, or this folder on this machine. The location is empty if this machine has no mirror. */
  readonly location: string
  /** The sources have apt's one-line form. */
  readonly sources: readonly string[]
}

type Suites = readonly [main: string, updates: string, security: string]

const suitesOf = (codeName: string): Suites => [codeName, `${codeName}-updates`, `${codeName}-security`]

/** Returns the controllers' suites that a mirror also has if it has this suite of another release. */
const matchingSuites = (suite: string, [main, updates, security]: Suites): readonly string[] => {
  if (/(?:-security|\/updates)$/.test(suite)) return [security]
  return /^[a-z]+-updates$/.test(suite) ? [updates] : /^[a-z]+$/.test(suite) ? [main] : []
}

const parse = (answer: string, { architecture, release }: Target): readonly Source[] =>
  answer.split('\n').flatMap((line) => {
    const [origin, codename, uri, name, component, itsArchitecture] = line.split('\t')
    if (origin === undefined || codename === undefined || uri === undefined || name === undefined) return []
    // A disc would have to be inserted.
    if (component !== 'main' || itsArchitecture !== architecture.debian || uri.startsWith('cdrom:')) return []
    // `stable` changes its meaning with each release. The code name says which release is meant.
    return [{ origin, uri, name, suite: codename.startsWith(codeNames[release]) ? codename : name }]
  })

/** Returns the host of a URI without a password, or the path of a folder. */
const locationOf = (uri: string): string => URL.parse(uri)?.host || uri.replace(/^[a-z+]*:(?:\/\/)?/, '')

/** With `file:`, apt would install from a folder that the new root file system lacks. `copy:` copies the packages. */
const readable = (uri: string): string => uri.replace(/^file:/, 'copy:')

const oneLine = (uri: string, suite: string): string => `deb [signed-by=${keyring}] ${readable(uri)} ${suite} main`

/** Describes the mirror with Debian's archive at a URL. Mirrors keep the security updates in `URL-security`. */
export const createMirror = (url: string, codeName: string): Mirror => ({
  kind: 'named',
  location: locationOf(url),
  sources: suitesOf(codeName).map((suite) => oneLine(`${url}${suite.endsWith('-security') ? '-security' : ''}/`, suite))
})

/** `fetchMirror` asks mmdebstrap for the address of this mirror. */
const publicMirror: Mirror = { kind: 'public', location: '', sources: [] }

/**
 * Chooses the mirror of Debian that this machine uses, whichever release the machine runs itself.
 * If the machine has sources of the controllers' release, only these sources are used.
 */
export const chooseMirror = (answers: AptSources, target: Target): Mirror => {
  const suites = suitesOf(codeNames[target.release])
  const [main] = suites
  const fetched = parse(answers.fetched, target)
  const configured = parse(answers.configured, target)
  if (answers.fetched.trim() === '' && configured.length > 0) return { ...publicMirror, kind: 'unknown' }
  const debian = fetched.filter(({ origin }) => origin === 'Debian')
  const [first] = debian
  if (first === undefined) return publicMirror
  // A source whose list apt has not fetched yet also counts as Debian's if it is on the same mirror.
  const locations = new Set(debian.map(({ uri }) => locationOf(uri)))
  const isFetched = (source: Source) => fetched.some(({ uri, name }) => uri === source.uri && name === source.name)
  const rest = configured.filter((source) => !isFetched(source) && locations.has(locationOf(source.uri)))
  const all = [...debian, ...rest]
  const exact = all.filter(({ suite }) => suites.some((name) => name === suite))
  const sources = exact.some(({ suite }) => suite === main)
    ? exact.map(({ uri, suite }) => oneLine(uri, suite))
    : all.flatMap(({ uri, suite }) => matchingSuites(suite, suites).map((name) => oneLine(uri, name)))
  // A mirror may have only a part of Debian, such as backports. Nothing can be built from such a mirror.
  if (!sources.some((source) => source.endsWith(` ${main} main`))) return publicMirror
  return { kind: 'own', location: locationOf(first.uri), sources: [...new Set(sources)] }
}
