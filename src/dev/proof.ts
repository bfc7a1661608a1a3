// Lists everything that the proof of a lab depends on, and so decides when it has to be proved again.

import { globSync, readdirSync, readFileSync } from 'node:fs'
import { join, posix, relative } from 'node:path'
import { transformSync } from 'esbuild'
import { parse } from 'yaml'
import { explainedBy } from '../check/diagnose.ts'
import { type Course, type CourseLab, factChecksOf, factsOfCheck, neededFor } from '../course/course.ts'
import type { CourseFile, DiagnosisDefinition } from '../course/schema.ts'
import { placeholdersOf } from '../course/variables.ts'
import { locales } from '../i18n/messages.ts'
import type { Product } from '../launch/fresh.js'
import { type ProbeId, probesOf } from '../probe/registry.ts'
import { defaultRelease, type Release } from '../release.ts'
import { rootFolder } from '../root.ts'
import { importsIn } from './sources.ts'

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** Whether a value is a text for people, with one key a language. */
const isText = (value: unknown): boolean => {
  const keys = isObject(value) ? Object.keys(value) : []
  return keys.length > 0 && keys.every((key) => (locales as readonly string[]).includes(key))
}

/** Removes the texts for people, on which no proof depends. */
export const withoutTexts = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.filter((one) => !isText(one)).map(withoutTexts)
  if (!isObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, one]) => (isText(one) ? [] : [[key, withoutTexts(one)]]))
  )
}

const contentOf = (file: string): string => readFileSync(join(rootFolder, file), 'utf8')

const definitionsIn = (file: string): string => `${file}\n${JSON.stringify(withoutTexts(parse(contentOf(file))))}`

/** TypeScript without comments, types and layout, on which no proof depends. */
export const codeOf = (source: string): string =>
  transformSync(source, { loader: 'ts', minifyWhitespace: true, legalComments: 'none' }).code

const filesOf = (folder: string): readonly string[] =>
  readdirSync(join(rootFolder, folder))
    .toSorted()
    .map((name) => `${folder}/${name}`)

/** Whether a release gets the short proof. */
export const isShort = (release: Release): boolean => release !== defaultRelease

/** The facts that a lab's checks are about. */
const factsOf = (lab: CourseLab): readonly string[] => factChecksOf(lab).flatMap(factsOfCheck)

/** The known causes that can show with a check of the lab. */
const causesOf = ({ diagnoses }: Course, lab: CourseLab): readonly DiagnosisDefinition[] => {
  const facts = factsOf(lab)
  return diagnoses.filter((definition) => explainedBy(definition).some((fact) => facts.includes(fact)))
}

/** The definitions of the variables that some texts use. Each is drawn by its own name, so no other one changes its value. */
export const variablesIn = (variables: CourseFile['variables'], texts: readonly string[]): CourseFile['variables'] => {
  const named = texts.flatMap(placeholdersOf)
  const sources = named.flatMap((name) => (variables[name]?.kind === 'mysql-hash' ? variables[name].of : []))
  return Object.fromEntries(Object.entries(variables).filter(([name]) => [...named, ...sources].includes(name)))
}

const scriptsOf = ({ folder }: CourseLab): readonly string[] =>
  globSync('**/*.sh', { cwd: folder }).map((file) => readFileSync(join(folder, file), 'utf8'))

/** Texts for people, and what only the live view uses. */
const decidesNothing = /\.(?:en|zh-CN)\.ts$|\/live\.ts$|^src\/probe\/pulse\//

const systemsFile = 'src/probe/systems.ts'

/** The source files of probes: those that define them, and whatever these import from `src/probe`. */
const sourcesOf = (probes: readonly ProbeId[]): readonly string[] => {
  const found = new Set<string>()
  const follow = (file: string): void => {
    if (found.has(file) || file === systemsFile || !file.startsWith('src/probe/') || decidesNothing.test(file)) return
    found.add(file)
    for (const { specifier } of importsIn(contentOf(file))) {
      if (specifier.startsWith('.')) follow(posix.join(posix.dirname(file), specifier))
    }
  }
  for (const [, names = '', path = ''] of contentOf(systemsFile).matchAll(/^export \{ (.+) \} from '(.+)'$/gm)) {
    if (names.split(', ').some((name) => probes.some((probe) => probe === name))) {
      follow(posix.join(posix.dirname(systemsFile), path))
    }
  }
  return [...found].sort()
}

/** The source files that every proof depends on. */
const commonSources = [
  ...['read.ts', 'registry.ts', 'script.ts'].map((file) => `src/probe/${file}`),
  ...globSync('src/check/**/*.ts', { cwd: rootFolder }).toSorted(),
  'src/lab/look/experiment.ts',
  'src/engine/channel.ts',
  'src/engine/exec.ts',
  ...['controllers.ts', 'create.ts', 'names.ts', 'prepare.ts', 'template.ts'].map((file) => `src/engine/lxd/${file}`)
]

/** The proof of a lab on a release, with everything that its result depends on. */
export const proofOf = (course: Course, lab: CourseLab, release: Release): Product => {
  const own = relative(rootFolder, lab.folder)
  const causes = causesOf(course, lab)
  const probes = probesOf([...factsOf(lab), ...causes.flatMap(({ when }) => Object.keys(when))])
  const definitions = [definitionsIn(`${own}/lab.yaml`), ...causes.map((cause) => JSON.stringify(withoutTexts(cause)))]
  const scripts = [...neededFor(course, lab), lab].flatMap(scriptsOf)
  const variables = variablesIn(course.file.variables, [...definitions, ...scripts])
  const code = [...sourcesOf(probes), ...commonSources].map((file) => `${file}\n${codeOf(contentOf(file))}`)
  return {
    stampFile: `.ci/proved/debian-${release}/${lab.id}`,
    madeFrom: [
      ...neededFor(course, lab).map(({ folder }) => relative(rootFolder, join(folder, 'solution'))),
      // Proofs do not read lessons, and the short one of the older release leaves out the routes.
      ...filesOf(own).filter(
        (path) => !/\/(?:lesson\..*|lab\.yaml)$/.test(path) && !(isShort(release) && path.endsWith('/routes'))
      ),
      'src/engine/image'
    ],
    madeFor: [...definitions, JSON.stringify(variables), ...code].join('\n')
  }
}
