// Puts everything that may explain a failed check into one order.

import type {
  CheckResult,
  Diagnosis,
  Difference,
  ErrorOutput,
  FileProblem,
  OptionLines,
  OtherSettings,
  Unusual
} from '../check/outcome.ts'
import { nodeNames } from '../common/topology.ts'
import { dropsPackets, filterCommand, isPlace } from '../compare/description.ts'
import { pairLines } from '../compare/pairs.ts'
import {
  enablesService,
  isAboutFileTime,
  isConfirmed,
  masksService,
  placesService,
  sharesName,
  stopsDependency
} from '../compare/relevance.ts'
import { isReplicated } from '../compare/settings.ts'
import { withoutSpace } from '../compare/words.ts'
import type { Language } from '../i18n/messages.ts'
import {
  nameSecrets,
  type Quotation,
  type QuotedFile,
  quoteAdditions,
  quoteDifferences,
  quoteErrors,
  quoteFiles,
  quoteOptions,
  quoteSettings,
  quoteUnusual
} from './quotations.ts'

/** One thing that may explain a failure. The title of a cause is its whole message. */
export interface Candidate extends Quotation {
  readonly kind: 'cause' | 'error-output' | 'difference' | 'options' | 'file' | 'unusual'
  /** It has to do with a failed fact. */
  readonly isConfirmed: boolean
  /** It may be there although nothing is wrong with the setup. */
  readonly isGuess: boolean
  /** A harmless edit would cause it, too. So a failure never begins with it. */
  readonly isHint: boolean
  /** It adds nothing to a better candidate. */
  readonly isSideIssue: boolean
}

export type Findings = Pick<
  CheckResult,
  | 'observed'
  | 'failedFacts'
  | 'diagnoses'
  | 'ownWords'
  | 'differences'
  | 'options'
  | 'files'
  | 'unusual'
  | 'settings'
  | 'additions'
  | 'positions'
>

/**
 * From the best to the worst. A place is something that the learner can change, and it is confirmed if other evidence points to
 * it, too. Other differences may be harmless, so a known cause stands before them.
 */
const levels = [
  'misplaced-file',
  'cause-at-place',
  'unread-file',
  'confirmed-place',
  'cause',
  'confirmed-lines',
  'error-at-place',
  'confirmed-missing',
  'place',
  'setting',
  'symptom',
  'error',
  'missing-setting',
  'suspect-lines',
  'guess',
  'lines-in-effect',
  'unusual',
  'hint',
  'side-issue'
] as const
type Level = (typeof levels)[number]

/** A candidate of the first kind adds nothing where there is one of the second. */
const givesWay: Partial<Record<Level, readonly Level[]>> = {
  'missing-setting': ['cause-at-place', 'cause'],
  unusual: ['cause-at-place', 'cause'],
  guess: ['cause-at-place', 'cause'],
  hint: levels.slice(0, levels.indexOf('confirmed-missing')),
  'side-issue': levels.slice(0, levels.indexOf('suspect-lines'))
}

const confirmedLevels: readonly Level[] = [
  'misplaced-file',
  'confirmed-place',
  'confirmed-lines',
  'error-at-place',
  'confirmed-missing',
  'suspect-lines',
  'lines-in-effect'
]

const linesOf = ({ here, there }: Difference): readonly string[] => [...here, ...there]

const namesPlace = (line: string): boolean => /(?:^|[\s'"[(：])\/(?:etc|var|usr)\/\w|\bline \d/i.test(line)

/** A service that complains of one of its files was started, so Pacemaker has not kept it from running. */
const keepsStopped = (lines: readonly string[], findings: Findings): boolean =>
  lines.some((line) => placesService(line, findings)) && !findings.ownWords?.some((one) => one.lines.some(namesPlace))

const levelOfDifference = (difference: Difference, findings: Findings): Level => {
  const { from, place, here, there } = difference
  if (place === 'firewall') return here.some(dropsPackets) ? 'confirmed-place' : 'place'
  if (place === 'units' && here.some((line) => masksService(line, findings))) return 'confirmed-place'
  if (place === 'units' && there.some((line) => enablesService(line, findings))) return 'place'
  // An error may say that a port is taken, but not by which program.
  if (place === 'sockets' && isConfirmed(here, { ownWords: findings.ownWords ?? [] })) return 'error-at-place'
  if (isPlace(place) || from === 'start') return 'side-issue'
  if (keepsStopped(linesOf(difference), findings)) return 'confirmed-place'
  // Controllers differ in what a service replicates when their cluster is split. That is a consequence, not the cause.
  if (!isConfirmed([place, ...linesOf(difference)], findings))
    return from === 'others' && isReplicated(place) ? 'side-issue' : 'place'
  // Only a single wrong line says more than a cause.
  return here.length === 1 && (there.length === 0 || pairLines(here, there).size === 1)
    ? 'confirmed-place'
    : 'confirmed-lines'
}

/** Lines that are missing in one file may have moved to another, with a mistake. */
const mayHaveMoved = ({ node, here }: Difference, all: readonly Difference[]): boolean =>
  here.length === 0 && all.some((other) => other.node === node && other.here.length > 0 && !isPlace(other.place))

/** A missing setting may belong to a later task. */
const levelOfSettings = ({ place, lines, missing }: OtherSettings, findings: Findings): Level => {
  if (lines.length > 0 && isConfirmed([place, ...lines], findings)) return 'confirmed-place'
  if (keepsStopped(lines, findings)) return 'confirmed-place'
  if (isConfirmed(missing, findings)) return 'confirmed-missing'
  return lines.length > 0 ? 'setting' : 'missing-setting'
}

/** The lines in effect may all be right, so even a cause that only describes the symptom stands before them. */
const levelOfOptions = ({ absent, file }: OptionLines): Level =>
  absent !== undefined || file === filterCommand ? 'suspect-lines' : 'lines-in-effect'

const levelOfError = ({ lines }: ErrorOutput, findings: Findings): Level => {
  if (lines.some((line) => stopsDependency(line, findings))) return 'confirmed-place'
  return lines.some(namesPlace) ? 'error-at-place' : 'error'
}

/** A cause may have been made from the same fact. */
const levelOfUnusual = (unusual: Unusual, causes: readonly Diagnosis[]): Level => {
  if (isAboutFileTime(unusual)) return 'side-issue'
  return namesPlace(unusual.text) && causes.every(({ fallback }) => fallback) ? 'error-at-place' : 'unusual'
}

/** A restart does not help while the file has a line that is wrong. */
const hasWrongLine = ({ node, path }: FileProblem, findings: Findings): boolean => {
  const { differences = [], settings = [] } = findings
  const isOfFile = (one: Difference | OtherSettings): boolean => one.node === node && one.place === path
  return (
    differences.some((one) => isOfFile(one) && one.from === 'others' && isConfirmed(linesOf(one), findings)) ||
    settings.some((one) => isOfFile(one) && isConfirmed(one.lines, findings))
  )
}

/** A comment makes a file newer, too. A cause that names a file has said what is wrong with it. */
const levelOfFile = (file: QuotedFile, findings: Findings): Level => {
  if (file.lines !== undefined) return 'confirmed-lines'
  if (findings.diagnoses?.some(({ message, fallback }) => !fallback && message.includes(file.path))) return 'side-issue'
  if (file.kind === 'misplaced') return 'misplaced-file'
  if (file.kind === 'untried' && hasWrongLine(file, findings)) return 'side-issue'
  if (file.kind !== 'newer') return 'unread-file'
  // The lessons reload Corosync with its own command, which systemd does not see.
  return file.unit === 'corosync' ? 'side-issue' : 'hint'
}

const isAboutReload = ({ code }: Diagnosis): boolean => /not-(?:restarted|(?:re)?loaded)$/.test(code)

const isNewerFileOf = ({ kind, node, path }: FileProblem, option: OptionLines): boolean =>
  kind === 'newer' && node === option.node && path === option.file && option.absent === undefined

/** If a cause says that a file was not loaded, the lines that decide the failed fact are shown with that file. */
const joinNewerFiles = (findings: Findings): readonly [readonly QuotedFile[], readonly OptionLines[]] => {
  const { files = [], options = [], diagnoses = [] } = findings
  const unloaded = diagnoses.some(isAboutReload) ? files.filter((file) => !hasWrongLine(file, findings)) : []
  return [
    files.map((file) => {
      const lines = options.find((one) => unloaded.includes(file) && isNewerFileOf(file, one))?.lines
      return lines === undefined ? file : { ...file, lines }
    }),
    options.filter((one) => !unloaded.some((file) => isNewerFileOf(file, one)))
  ]
}

/** @param places the names and lines of confirmed places */
const levelOfCause = (
  cause: Diagnosis,
  all: readonly Diagnosis[],
  places: readonly string[],
  hasWrongLines: boolean
): Level => {
  const { code, message, fallback } = cause
  // The same cause on another controller, with that controller's values.
  if (all.find((one) => one.code === code) !== cause) return 'side-issue'
  if (fallback) return 'guess'
  // A restart does not mend a wrong line.
  return sharesName(places, message) && !(isAboutReload(cause) && hasWrongLines) ? 'cause-at-place' : 'cause'
}

/** Times and process ids differ between two copies of one message. */
const withoutTimes = (text: string): string => text.replace(/\d\d:\d\d:\d\d[.,\d]*(?: \d+)?|\[\d+\]|\(\d+\) :/g, '')

/** A parser leaves out a beginning such as `Fatal error :` or `[ALERT] (12) : config :`. */
const withoutSeverity = (line: string): string =>
  line.replace(/^\[?(?:fatal|error|alert|warning)\b[^/]{0,25}[\]:] (?=.{30})/i, '')

/** Leaves out the lines of error output that `observed`, a cause or an earlier line has already. */
const dropRepeats = (
  said: readonly ErrorOutput[],
  { observed = '', diagnoses = [] }: Findings
): readonly ErrorOutput[] => {
  const shown = withoutSpace(
    [observed, ...diagnoses.flatMap(({ message, fallback }) => (fallback ? [] : message))].join()
  )
  const firstCopies = new Map<string, readonly string[]>()
  return said.flatMap((one) => {
    const fresh = one.lines.filter((line) => !shown.includes(withoutSpace(withoutSeverity(line))))
    const key = withoutTimes(fresh.join())
    const lines = firstCopies.get(key) ?? fresh
    firstCopies.set(key, lines)
    return lines.length === 0 ? [] : [{ ...one, lines }]
  })
}

/** Whether a failure has more than hints. */
export const hasEvidence = (findings: Findings): boolean => {
  const { diagnoses, ownWords, settings, options, differences = [], files = [] } = findings
  return (
    (diagnoses ?? ownWords ?? settings ?? options) !== undefined ||
    differences.some((one) => levelOfDifference(one, findings) !== 'side-issue') ||
    files.some(({ kind }) => kind !== 'newer')
  )
}

/** A place that the learner can change stands before a description of its effect. Each text is there once. */
export const rankCandidates = (findings: Findings, language: Language): readonly Candidate[] => {
  const { messages } = language
  const { diagnoses = [], differences = [], unusual = [], settings = [], additions = [], positions = [] } = findings
  const [files, options] = joinNewerFiles(findings)
  const errors = dropRepeats(findings.ownWords ?? [], findings)
  const differencesAt = (level: Level): readonly Difference[] =>
    differences
      .filter((one) => levelOfDifference(one, findings) === level)
      .toSorted((one, other) => Number(mayHaveMoved(one, differences)) - Number(mayHaveMoved(other, differences)))
  const confirmed = [
    ...[...differencesAt('confirmed-place'), ...differencesAt('confirmed-lines')].flatMap((one) => [
      one.place,
      ...linesOf(one)
    ]),
    ...settings.flatMap((one) =>
      levelOfSettings(one, findings) === 'confirmed-place' ? [one.place, ...one.lines] : []
    ),
    ...files.flatMap(({ kind, path }) => (kind === 'newer' ? [] : path))
  ]
  const rewrite = (text: string): string =>
    nameSecrets(messages.check.withAllNodes({ text, nodes: messages.check.concerned(nodeNames) }))
  const ownLines = [...differences.map(({ place, here }) => ({ place, lines: here })), ...settings]
  const hasOtherLine = ownLines.some(({ place, lines }) => place.startsWith('/') && lines.length > 0)
  const levelOfDiagnosis = (cause: Diagnosis): Level => {
    const level = levelOfCause(
      cause,
      diagnoses,
      confirmed,
      files.some((file) => hasWrongLine(file, findings))
    )
    return level === 'cause' && cause.symptom && hasOtherLine ? 'symptom' : level
  }
  const listAt = (level: Level): readonly (Quotation & Pick<Candidate, 'kind'>)[] => {
    const as = (kind: Candidate['kind'], all: readonly Quotation[]) => all.map((quotation) => ({ ...quotation, kind }))
    return [
      ...diagnoses
        .filter((one) => levelOfDiagnosis(one) === level)
        .map(({ message, look }) => ({ kind: 'cause' as const, title: rewrite(message), lines: [], look })),
      ...as(
        'file',
        quoteFiles(
          files.filter((one) => levelOfFile(one, findings) === level),
          messages
        )
      ),
      ...as('difference', quoteDifferences(differencesAt(level), positions, language)),
      ...as(
        'difference',
        quoteSettings(
          settings.filter((one) => levelOfSettings(one, findings) === level),
          positions,
          messages
        )
      ),
      ...as('difference', quoteAdditions(level === 'hint' ? additions : [], positions, messages)),
      ...as(
        'options',
        quoteOptions(
          options.filter((one) => levelOfOptions(one) === level),
          messages
        )
      ),
      ...as(
        'error-output',
        quoteErrors(
          errors.filter((one) => levelOfError(one, findings) === level),
          messages
        )
      ),
      ...as(
        'unusual',
        quoteUnusual(
          unusual.filter((one) => levelOfUnusual(one, diagnoses) === level),
          messages
        )
      )
    ]
  }
  const all = levels.flatMap((level) => listAt(level).map((candidate) => ({ level, candidate })))
  return all
    .map(({ level, candidate }) => ({
      ...candidate,
      isConfirmed: confirmedLevels.includes(level),
      isGuess: levels.indexOf(level) >= levels.indexOf('symptom'),
      isHint: levels.indexOf(level) >= levels.indexOf('hint'),
      isSideIssue: all.some((other) => givesWay[level]?.includes(other.level))
    }))
    .toSorted((first, second) => Number(first.isSideIssue) - Number(second.isSideIssue))
}
