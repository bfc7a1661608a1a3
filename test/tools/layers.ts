// `npm run lint` checks every import against this table of the allowed imports between folders.

import { posix } from 'node:path'
import { listImports } from './sources.ts'

interface Layer {
  /** The folder's job continues the sentence "it …". */
  readonly job: string
  /**
   * An entry is a folder of src with everything below it, or a single file. Every folder may also import its own files
   * and the folders in `shared`, but `launch` only its own files.
   */
  readonly imports: readonly string[]
}

const shared: readonly (string | undefined)[] = ['common', 'i18n', 'text', 'runtime', 'secrets']

/** The folders that work on a learner's controllers have these imports in common. */
const ofWork: readonly string[] = ['lab/study', 'lab/snapshots', 'lab/inspect', 'lab/store', 'score', 'course']

/** The rule for an inner folder replaces the rule of the outer folder. */
export const layers: Readonly<Record<string, Layer>> = {
  'bin.ts': { job: 'starts the program', imports: ['launch', 'cli', 'lab/store'] },
  dev: {
    job: 'has the tools of developers',
    imports: [
      'launch',
      'cli/check/check-screen.ts',
      'prove',
      'lab',
      'check/finding.ts',
      'check/outcome.ts',
      'compare',
      'failure',
      'course',
      'probe',
      'engine/open.ts',
      'process',
      'terminal'
    ]
  },
  cli: {
    job: 'has the commands',
    imports: [
      'tui',
      'class',
      'vm',
      'backup',
      'site',
      'html',
      'grade',
      'score',
      'prove',
      'drill',
      'client/measure',
      'lab',
      'host-services/certificate.ts',
      'quorum-model',
      'picture',
      'check',
      'compare',
      'failure',
      'course',
      'probe',
      'engine',
      'process',
      'markdown',
      'terminal'
    ]
  },
  tui: {
    job: 'opens the terminal UI and its screens',
    imports: ['tui', 'drill', 'lab', 'score', 'check', 'course', 'probe', 'engine', 'process', 'markdown', 'terminal']
  },
  'tui/class': {
    job: "shows the room of a class, and a learner's screen",
    imports: ['tui/shell', 'tui/frame', 'class/room', 'terminal']
  },
  'tui/course': {
    job: 'has the list of labs',
    imports: ['tui/lab/lab-state.ts', 'tui/quiz/RepeatScreen.tsx', 'tui/frame', 'score', 'lab', 'course', 'terminal']
  },
  'tui/lab': {
    job: 'has the screen of a lab',
    imports: [
      'tui/cluster',
      'quorum-model',
      'picture',
      'tui/quiz',
      'tui/work',
      'score',
      'tui/shell',
      'tui/frame',
      'lab',
      'check',
      'compare',
      'failure',
      'course',
      'engine',
      'markdown',
      'terminal'
    ]
  },
  'tui/drills': {
    job: 'has the screens of drills',
    imports: [
      'tui/shell',
      'tui/work',
      'tui/frame',
      'drill',
      'client/measure',
      'lab',
      'course',
      'engine',
      'markdown',
      'terminal'
    ]
  },
  'tui/snapshots': {
    job: 'has the screen of snapshots',
    imports: ['tui/shell', 'tui/work', 'tui/frame', 'lab', 'course', 'engine', 'terminal']
  },
  'tui/hand-in': {
    job: 'has the screen of a hand-in',
    imports: ['tui/work', 'tui/frame', 'engine/amounts.ts', 'terminal']
  },
  'tui/setup': { job: 'has the screen of the setup', imports: ['tui/work', 'tui/frame', 'lab', 'engine', 'terminal'] },
  'tui/quiz': { job: 'has the questions', imports: ['tui/frame', 'lab', 'course', 'markdown', 'terminal'] },
  'tui/cluster': {
    job: 'has the live view',
    imports: ['tui/work', 'tui/frame', 'lab', 'quorum-model', 'picture', 'probe', 'terminal']
  },
  'tui/shell': { job: 'has the shells in the UI', imports: ['tui/frame', 'process', 'markdown', 'terminal'] },
  'tui/work': { job: 'shows work that takes long', imports: ['tui/frame', 'engine', 'terminal'] },
  'tui/frame': {
    job: 'has what all screens use',
    imports: ['drill', 'lab', 'score', 'check', 'course', 'engine', 'process', 'markdown', 'terminal']
  },
  class: {
    job: 'gives the learners of a class their seats on servers',
    imports: [
      'html',
      'grade',
      'score',
      'probe/shell.ts',
      'probe/json.ts',
      'drill/judge',
      'lab',
      'check/outcome.ts',
      'host-services/certificate.ts',
      'host-services/rate.ts',
      'course',
      'engine',
      'process',
      'terminal',
      'launch'
    ]
  },
  backup: {
    job: "exports and imports a learner's progress",
    imports: ['grade/submission', 'score', 'drill/judge', 'lab', 'course']
  },
  vm: {
    job: 'runs Quorate in a Linux virtual machine on Windows and macOS',
    imports: ['lab/store', 'course', 'process']
  },
  grade: {
    job: 'makes and grades submissions',
    imports: ['drill', 'lab', 'score', 'check', 'compare', 'failure', 'course', 'probe', 'engine', 'html']
  },
  site: {
    job: 'turns a course into web pages, and reaches no machine',
    imports: ['html', 'quorum-model', 'picture', 'course', 'probe/registry.ts', 'markdown', 'terminal']
  },
  html: { job: 'builds HTML in which texts stay text', imports: [] },
  prove: {
    job: 'proves that a lab can be solved and catches mistakes',
    imports: ['drill', 'client/measure', 'lab', 'check', 'compare', 'course', 'probe', 'engine', 'process', 'terminal']
  },
  'drill/run': {
    job: 'begins, watches and ends drills on the controllers',
    imports: ['drill/judge', 'client', 'lab', 'check', 'course', 'engine', 'process']
  },
  'drill/text': {
    job: 'shows drills as text',
    imports: ['drill/judge', 'client/measure', 'course', 'markdown', 'terminal']
  },
  'drill/judge': {
    job: 'judges the recordings of drills, and reaches no machine',
    imports: ['client/measure', 'lab/store/journal.ts', 'course']
  },
  'lab/connection': {
    job: 'connects the terminal UI with a lab',
    imports: ['lab', 'check', 'course', 'engine', 'process']
  },
  'lab/actions': {
    job: 'has what a learner does in a lab, for the command line and the terminal UI alike',
    imports: [...ofWork, 'lab/machines', 'lab/checking', 'lab/explaining', 'lab/experiment', 'check']
  },
  'lab/faults': {
    job: "causes a learner's own faults, and records what follows",
    imports: [
      ...ofWork,
      'lab/machines',
      'lab/checking',
      'lab/experiment',
      'lab/live',
      'lab/rollback/prune.ts',
      'client',
      'picture',
      'check'
    ]
  },
  'lab/rollback': {
    job: "replaces the controllers' state for a learner, and says before what that loses",
    imports: [...ofWork, 'lab/machines', 'lab/workspace', 'lab/checking', 'lab/solving', 'check']
  },
  'lab/machines': {
    job: 'creates, starts and removes the machines of a lab',
    imports: [
      'lab/host-services',
      'lab/snapshots',
      'lab/inspect',
      'lab/store',
      'host-services',
      'course',
      'probe/live/damage.ts',
      'engine',
      'process'
    ]
  },
  'lab/exam': {
    job: 'begins and ends an exam',
    imports: [...ofWork, 'lab/machines', 'lab/workspace', 'lab/solving', 'lab/host-services', 'lab/challenge']
  },
  'lab/challenge': {
    job: 'begins a challenge, and says its result',
    imports: [
      ...ofWork,
      'lab/machines',
      'lab/workspace',
      'lab/checking',
      'lab/solving',
      'lab/explaining',
      'compare/review.ts',
      'failure'
    ]
  },
  'lab/workspace': {
    job: 'puts another workspace on the controllers',
    imports: [...ofWork, 'lab/machines', 'lab/checking', 'lab/solving']
  },
  'lab/checking': {
    job: 'runs checks on the controllers, and records their results',
    imports: [...ofWork, 'lab/experiment/runner.ts', 'check', 'engine']
  },
  'lab/explaining': {
    job: "collects the evidence of a learner's failed checks",
    imports: [...ofWork, 'lab/checking', 'check', 'compare', 'probe', 'engine', 'terminal/command-reader.ts']
  },
  'lab/solving': {
    job: 'applies reference solutions and mistakes, and provides their packages',
    imports: [...ofWork, 'lab/explaining/command-log.ts', 'probe', 'engine']
  },
  'lab/study': {
    job: 'reads where a learner stands, and reaches no machine',
    imports: ['lab/snapshots', 'lab/store', 'score', 'check/outcome.ts', 'course', 'engine/engines.ts']
  },
  score: {
    job: 'computes points, deductions and maximums, and reads no file',
    imports: [
      'lab/store/attempts.ts',
      'lab/store/challenges.ts',
      'lab/store/classroom.ts',
      'lab/store/contents.ts',
      'lab/store/journal-line.ts',
      'lab/snapshots/timeline.ts',
      'drill/judge',
      'check/outcome.ts',
      'course'
    ]
  },
  'lab/live': {
    job: 'watches the cluster',
    imports: ['lab/host-services', 'lab/store/activity.ts', 'host-services', 'picture', 'probe', 'engine']
  },
  'lab/snapshots': {
    job: 'keeps and restores snapshots',
    imports: ['lab/experiment', 'lab/inspect', 'lab/store', 'course/challenge/kinds.ts', 'engine']
  },
  'lab/inspect': {
    job: 'reads the state of controllers',
    imports: ['lab/store', 'check', 'course', 'probe', 'engine']
  },
  'lab/experiment': {
    job: 'disturbs the cluster for a check, and undoes that',
    imports: ['client', 'lab/inspect', 'lab/store', 'check', 'course', 'engine']
  },
  'lab/host-services': {
    job: "runs the host's services in the background",
    imports: ['lab/store', 'host-services', 'course/variables.ts', 'engine', 'process']
  },
  'lab/store': {
    job: 'has what is kept on disk',
    imports: [
      'check/outcome.ts',
      'check/experiment.ts',
      'compare',
      'course/asked-values.ts',
      'course/challenge/kinds.ts',
      'probe/probe.ts',
      'engine'
    ]
  },
  client: { job: 'plays the users of the cluster', imports: ['client/measure', 'course'] },
  'client/measure': { job: 'turns the log of the client into a timeline, and reaches no machine', imports: ['course'] },
  'host-services': {
    job: 'has the time source, the virtual BMC, the power strip, the pager and the backup store',
    imports: ['engine']
  },
  engine: { job: 'drives LXD, Incus and Vagrant', imports: ['process'] },
  process: { job: 'starts programs', imports: [] },
  failure: {
    job: 'chooses what to say about a failed check, and lays it out',
    imports: ['check/finding.ts', 'check/outcome.ts', 'compare', 'course/challenge/kinds.ts', 'probe', 'terminal']
  },
  compare: {
    job: 'finds and ranks the evidence of a failed check, and reaches no machine',
    imports: ['check/finding.ts', 'check/outcome.ts', 'check/text.ts', 'course', 'probe']
  },
  check: { job: 'judges facts, and reaches no machine', imports: ['course', 'probe'] },
  course: { job: 'reads the course, and reaches no machine', imports: ['probe', 'quorum-model/scene.ts'] },
  'quorum-model': { job: 'plays quorum and fencing without controllers', imports: ['picture', 'terminal'] },
  picture: { job: 'draws a cluster', imports: ['terminal'] },
  probe: { job: 'understands what controllers print, and reaches none', imports: [] },
  secrets: { job: 'masks passwords and keys', imports: [] },
  markdown: { job: 'shows Markdown in a terminal', imports: ['terminal'] },
  terminal: { job: 'knows what terminals show', imports: [] },
  i18n: {
    job: 'has the texts for people',
    imports: [
      'picture/state.ts',
      'course/challenge/kinds.ts',
      'course/load/problem.ts',
      'grade/finding.ts',
      'lab/store/workspace-id.ts',
      'probe/live/damage.ts',
      'prove/lesson/fault.ts',
      'prove/part.ts',
      'prove/recording/fault.ts',
      'prove/recording/status.ts'
    ]
  },
  text: { job: 'cleans and compares texts', imports: [] },
  runtime: { job: 'knows this process: its memory, window, pauses and command', imports: [] },
  common: { job: 'is imported everywhere', imports: [] },
  launch: { job: 'runs before there are packages or a Node that reads TypeScript', imports: [] }
}

/** Only some folders may import these packages. */
const owned: readonly { readonly packages: RegExp; readonly owners: readonly string[]; readonly why: string }[] = [
  {
    packages: /^(?:execa|(?:node:)?child_process|@lydell\/node-pty)$/,
    owners: ['process', 'dev', 'launch', 'bin.ts'],
    why: 'the product starts programs in src/base/programs only'
  },
  { packages: /^(?:react|ink|ink-[^/]+|@inkjs\/.+)(?:\/|$)/, owners: ['tui'], why: 'only src/tui knows React' }
]

const isIn = (path: string, folder: string): boolean => path === folder || path.startsWith(`${folder}/`)

/** Finds the key in `layers` for a file, given its path in src. */
const layerOf = (path: string): string | undefined =>
  Object.keys(layers)
    .filter((name) => isIn(path, name))
    .toSorted((one, other) => other.length - one.length)[0]

const mayImport = (from: string, path: string): boolean => {
  const to = layerOf(path)
  if (to === from) return true
  if (from !== 'launch' && shared.includes(to)) return true
  return layers[from]?.imports.some((allowed) => isIn(path, allowed)) === true
}

/** Says why an import is not allowed, or returns undefined for an allowed import. */
const objection = (path: string, from: string, specifier: string): string | undefined => {
  const self = `src/${from}`
  if (!specifier.startsWith('.')) {
    const owner = owned.find(({ packages }) => packages.test(specifier))
    const isAllowed = owner === undefined || owner.owners.some((folder) => isIn(from, folder))
    return isAllowed ? undefined : `${self} may not import ${specifier}: ${owner.why}`
  }
  const target = posix.join(posix.dirname(path), specifier)
  if (!target.startsWith('src/')) return `${self} may not import ${target}: the program works without tests and tools`
  if (mayImport(from, target.slice('src/'.length))) return undefined
  const { job, imports } = layers[from] ?? { job: '', imports: [] }
  return `${self} may not import ${target}: it ${job}, and may import ${imports.join(', ') || 'no other folder'}`
}

/** Lists the imports of a file that are not allowed. `path` starts at the project's root, with forward slashes. */
export const findLayerFaults = (path: string, text: string): string[] => {
  const from = layerOf(path.slice('src/'.length))
  if (from === undefined) return [`${path}: test/tools/layers.ts does not say what this folder may import`]
  return listImports(text).flatMap(({ specifier, line }) => {
    const why = objection(path, from, specifier)
    return why === undefined ? [] : [`${path}:${line}: ${why}`]
  })
}
