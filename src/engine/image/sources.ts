import { codeNames } from '../../common/release.ts'
import type { Target } from './recipe.ts'

/** The keys that sign Debian. Packages from anywhere else stay out of the image. */
export const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg'

const fields = ['$(ORIGIN)', '$(CODENAME)', '$(REPO_URI)', '$(RELEASE)', '$(COMPONENT)', '$(ARCHITECTURE)'].join('\t')

/** Calls of `apt-get` that list this machine's sources, one a line, whichever format its files have. */
export const sourcesQueries = {
  /** The sources whose lists apt has fetched, with what their publisher says of them. */
  fetched: ['indextargets', '--format', fields, 'Identifier: Packages'],
  /** All sources, by this machine's configuration alone. */
  configured: ['indextargets', '--no-release-info', '--format', fields, 'Identifier: Packages']
} as const satisfies Record<string, readonly string[]>

/** The output of those calls. */
export type AptSources = Readonly<Record<keyof typeof sourcesQueries, string>>

interface Source {
  readonly origin: string
  readonly uri: string
  /** The suite as this machine names it, such as `stable`. */
  readonly name: string
  /** The suite by the code name of its release. */
  readonly suite: string
}

/** Where the packages of the controllers' release come from. */
export interface Mirror {
  /**
   * `named`: the mirror that the user has named. `own`: the mirror that this machine uses. `public`: this machine uses none.
   * `unknown`: apt has no lists yet, from which to tell whether a source is a mirror of Debian.
   */
  readonly kind: 'named' | 'own' | 'public' | 'unknown'
  /** A host, or a folder on this machine; shown to the user. Empty where this machine has no mirror. */
  readonly location: string
  /** In apt's one-line form. */
  readonly sources: readonly string[]
}

type Suites = readonly [main: string, updates: string, security: string]

const suitesOf = (codeName: string): Suites => [codeName, `${codeName}-updates`, `${codeName}-security`]

/** Those of the controllers' suites that a mirror with this suite of another release has, too. */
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
    // `stable` changes its meaning with each release: the code name says which one it is.
    return [{ origin, uri, name, suite: codename.startsWith(codeNames[release]) ? codename : name }]
  })

/** The host of a URI, without a password that may precede it; or the path of a folder. */
const locationOf = (uri: string): string => URL.parse(uri)?.host || uri.replace(/^[a-z+]*:(?:\/\/)?/, '')

/** With `file:`, apt would install packages from a folder that the new root file system does not have: `copy:` copies them. */
const readable = (uri: string): string => uri.replace(/^file:/, 'copy:')

const oneLine = (uri: string, suite: string): string => `deb [signed-by=${keyring}] ${readable(uri)} ${suite} main`

/** The mirror with Debian's archive at a URL. Mirrors keep the security updates beside it, in `URL-security`. */
export const createMirror = (url: string, codeName: string): Mirror => ({
  kind: 'named',
  location: locationOf(url),
  sources: suitesOf(codeName).map((suite) => oneLine(`${url}${suite.endsWith('-security') ? '-security' : ''}/`, suite))
})

/** `fetchMirror` asks mmdebstrap for its address. */
const publicMirror: Mirror = { kind: 'public', location: '', sources: [] }

/**
 * Chooses the mirror of Debian that this machine uses, whichever release it runs itself. Where it has sources of the
 * controllers' release, only those are used.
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
  // A source whose list apt has not fetched yet is Debian's, too, if it is on the same mirror.
  const locations = new Set(debian.map(({ uri }) => locationOf(uri)))
  const isFetched = (source: Source) => fetched.some(({ uri, name }) => uri === source.uri && name === source.name)
  const rest = configured.filter((source) => !isFetched(source) && locations.has(locationOf(source.uri)))
  const all = [...debian, ...rest]
  const exact = all.filter(({ suite }) => suites.some((name) => name === suite))
  const sources = exact.some(({ suite }) => suite === main)
    ? exact.map(({ uri, suite }) => oneLine(uri, suite))
    : all.flatMap(({ uri, suite }) => matchingSuites(suite, suites).map((name) => oneLine(uri, name)))
  // A mirror may have only a part of Debian, such as backports: nothing can be built from it.
  if (!sources.some((source) => source.endsWith(` ${main} main`))) return publicMirror
  return { kind: 'own', location: locationOf(first.uri), sources: [...new Set(sources)] }
}
