// This module is the only model of a failed check. The command line, the UI, `regrade` and the pages only lay it out.

import { isDeepStrictEqual } from 'node:util'
import { splitSentences } from '../../base/text/sentences.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { isSetupPlace, type Ranked, ranksAtLeast } from '../causes/rank.ts'
import type { Failed } from '../causes/relevance.ts'
import { removeSpace } from '../causes/words.ts'
import { formatWithContext, listErrorOutput, listPresentLines } from '../judge/finding.ts'
import type { CheckResult, Mismatch, Remark } from '../judge/outcome.ts'
import { chooseLookCommand, toPastedCommand, toTypedCommand } from './commands.ts'
import { type Mentions, markMentioned, markName } from './marks.ts'
import {
  areAllNodes,
  nameNodes,
  namePlace,
  nameSecrets,
  type Quotation,
  quoteEvidence,
  quoteFinding,
  quoteText
} from './quotations.ts'
import { findCause, listNamedNodes, listRankedFindings, selectFindings } from './selection.ts'

export interface Statement {
  /** The text of `look` is a command. */
  readonly label: 'found' | 'needed' | 'note' | 'look' | 'why'
  readonly text: string
}

/** A block is shown whole or not at all. */
export type FailureBlock =
  | { readonly kind: 'cause'; readonly text: string }
  | ({ readonly kind: 'place' | 'output' } & Quotation)
  | { readonly kind: 'statements'; readonly statements: readonly Statement[] }

export interface Failure {
  /** The blocks are in the order of reading. The first block is the best evidence. */
  readonly parts: readonly FailureBlock[]
  /** This list has the same blocks. A layout with too little room leaves out the last blocks. */
  readonly byImportance: readonly FailureBlock[]
  /** The details have the reason why the check matters, the weaker evidence, and the output of the probes. */
  readonly details: readonly FailureBlock[]
}

export type FailedCheck = Failed &
  Pick<CheckResult, 'expected' | 'evidence' | 'mismatches' | 'stepsPassed' | 'logCommand' | 'remarks'>

/** A cause has at most this many sentences. The rest of a longer diagnosis becomes a note. */
const causeSentences = 2

/** The remarks on further places go into the details. */
const maxRemarkedPlaces = 3

const makeStatement = (label: Statement['label'], text: string | undefined): readonly FailureBlock[] =>
  text ? [{ kind: 'statements', statements: [{ label, text }] }] : []

const textOf = ({ title, lines }: Quotation): string => [title, ...lines.map(formatWithContext)].join('\n')

/** Tells whether a text already has the beginning of a long value. A short value would be found by chance. */
const repeats = (text: string, value: string): boolean => {
  const core = removeSpace(/«(.*)|“(.*)/.exec(value)?.[0] ?? value).replace(/^[«“]|[…»”]+$/g, '')
  return core.length >= 20 && removeSpace(text).includes(core.slice(0, 80))
}

/** @param named the controllers that the failure has named first, and that need not be named again */
const stateMismatch = (
  { name, found, needed }: Mismatch,
  named: string | undefined,
  messages: Messages,
  isStep = false
): FailureBlock => {
  const words = messages.check
  const values = found.map(({ value, nodes }) =>
    !isStep && found.length === 1 && nameNodes(nodes, messages) === named
      ? value
      : name === undefined && needed !== undefined
        ? words.experiment.printed({ node: nameNodes(nodes, messages), value })
        : words.seen({ value, nodes: [nameNodes(nodes, messages)] })
  )
  const value = nameSecrets(words.statements(values))
  return {
    kind: 'statements',
    statements: [
      {
        label: 'found',
        text:
          name !== undefined ? words.fact({ fact: name, value }) : isStep ? words.experiment.notPassed(value) : value
      },
      ...(needed === undefined ? [] : [{ label: 'needed', text: needed } as const])
    ]
  }
}

/** States a result that has no single facts, such as a drill or a result that an earlier version has stored. */
const stateStep = ({ observed, expected }: FailedCheck): readonly FailureBlock[] => {
  const statements = [
    { label: 'found', text: observed ?? '' },
    { label: 'needed', text: expected ?? '' }
  ] as const
  return observed || expected ? [{ kind: 'statements', statements: statements.filter(({ text }) => text !== '') }] : []
}

/** Marks the mentioned words. Of the lines in effect, only the lines of an option with a mark are kept. */
const markLines = ({ source }: Ranked, { lines }: Quotation, mentions: Mentions): Quotation['lines'] => {
  if (source === 'file') return lines
  const marked = lines.map((line) =>
    line.mark || line.absence || line.replaces ? line : { ...line, mark: markMentioned(line.text, mentions) }
  )
  const nameOf = (text: string): string => text.slice(...(markName(text) ?? []))
  const names = marked.flatMap(({ text, mark }) => (mark ? nameOf(text) : []))
  return source === 'options' && names.length > 0 ? marked.filter(({ text }) => names.includes(nameOf(text))) : marked
}

/** States what the check has found and what it needs, apart from what the chosen findings have said. */
const stateFacts = (
  check: FailedCheck,
  best: Ranked | undefined,
  isSaid: (mismatch: Mismatch) => boolean,
  messages: Messages
): { readonly fresh: readonly FailureBlock[]; readonly repeated: readonly FailureBlock[] } => {
  const { mismatches = [], stepsPassed } = check
  const isRepeated = (mismatch: Mismatch, at: number): boolean =>
    isSaid(mismatch) ||
    mismatches
      .slice(0, at)
      .some(({ found, needed }) => needed === mismatch.needed && isDeepStrictEqual(found, mismatch.found))
  const fresh = mismatches.filter((mismatch, at) => !isRepeated(mismatch, at))
  const isOnAll = areAllNodes(fresh[0]?.found[0]?.nodes ?? [])
  const named = listNamedNodes(best).length === 2 ? undefined : nameNodes(listNamedNodes(best), messages)
  const stateFresh = (mismatch: Mismatch, at: number): FailureBlock =>
    stateMismatch(mismatch, at > 0 && isOnAll ? messages.check.allNodes : named, messages, stepsPassed !== undefined)
  return {
    fresh: mismatches.length === 0 ? stateStep(check) : fresh.map(stateFresh),
    repeated: mismatches.filter(isRepeated).map((mismatch) => stateMismatch(mismatch, undefined, messages))
  }
}

/** Quotes the remarks whose lines the failure has not quoted yet, in one block for each place. */
const quoteRemarks = (
  { remarks = [] }: FailedCheck,
  quoted: readonly FailureBlock[],
  messages: Messages
): readonly FailureBlock[] => {
  const shown = quoted.flatMap((part) => ('lines' in part ? part.lines.map(({ text }) => text) : []))
  const fresh = remarks.filter(({ line }) => !shown.includes(quoteText(line, messages)))
  const titleOf = ({ kind, place, nodes }: Remark): string =>
    messages.remarks.kinds[kind]({
      place: quoteText(namePlace(place, messages), messages),
      nodes: nameNodes(nodes, messages)
    })
  return [...Map.groupBy(fresh, titleOf)].map(([title, same]) => ({
    kind: 'place',
    title: messages.remarks.inFailure(title),
    lines: same.map(({ line, number, context }) => ({
      text: quoteText(line, messages),
      number,
      context: context && quoteText(context, messages)
    }))
  }))
}

/** @param why the reason why the check matters, from its definition */
export const describeFailure = (check: FailedCheck, language: Language, why?: string): Failure => {
  const { messages } = language
  const { mismatches = [], evidence = [] } = check
  // A line that the learner wrote is better evidence than a guess at a missing setting.
  const ranked = listRankedFindings(check).filter(
    (found) => !(check.remarks && isSetupPlace(found) && found.rank === 'guess')
  )
  const cause = findCause(ranked)
  const isExplained = cause !== undefined && ranksAtLeast(cause, 'cause')
  const found = mismatches.flatMap((mismatch) => mismatch.found.map(({ value }) => value))
  const mentions: Mentions = {
    found: [cause && quoteFinding(cause, language).title, ...found].join(' '),
    needed: check.expected ?? '',
    errors: listErrorOutput(check).flatMap(listPresentLines).join('\n')
  }
  const isMarked = (place: Ranked): boolean =>
    markLines(place, quoteFinding(place, language), mentions).some(({ mark }) => mark)
  const { main, other, hints } = selectFindings(ranked, isMarked)
  const chosen = [...main, ...other]
  const [best] = main
  const quote = (finding: Ranked): Quotation =>
    quoteFinding(finding, language, areAllNodes(listNamedNodes(best)) && chosen.indexOf(finding) > 0)
  const sentences = splitSentences(cause ? quote(cause).title : '')
  const toBlock = (finding: Ranked): FailureBlock => {
    const quotation = quote(finding)
    if (finding === cause) return { kind: 'cause', text: sentences.slice(0, causeSentences).join('').trim() }
    if (finding.source === 'diagnosis') return { kind: 'cause', text: quotation.title }
    if (!isSetupPlace(finding)) return { kind: 'output', ...quotation }
    return { kind: 'place', ...quotation, lines: markLines(finding, quotation, mentions) }
  }
  const quoted = chosen.map(toBlock)

  // A cause says more than "it is not running", and an error is not quoted twice.
  const said = chosen.flatMap((finding) => (isSetupPlace(finding) ? [] : textOf(quote(finding)))).join('\n')
  const isSaid = ({ name, found, needed }: Mismatch): boolean =>
    (isExplained && name === undefined && needed === undefined) ||
    (check.stepsPassed === undefined && found.every(({ value }) => repeats(said, value)))
  const { fresh, repeated } = stateFacts(check, best, isSaid, messages)
  const [first, second, ...moreFacts] = fresh
  const ofRemarks = quoteRemarks(check, quoted, messages)
  const remarked = ofRemarks.slice(0, maxRemarkedPlaces)
  const noCause = best === undefined && remarked.length === 0 && check.logCommand !== undefined
  const note = makeStatement(
    'note',
    noCause ? messages.check.report.noCause : sentences.slice(causeSentences).join('').trim()
  )
  const withCommands = [
    ...main.filter((finding) => !isSetupPlace(finding)),
    ...ranked.filter(({ source }) => source === 'diagnosis'),
    ...main
  ]
  const commands = [
    cause && chooseLookCommand(cause),
    ...withCommands.map(chooseLookCommand),
    ...evidence.map((output) => toTypedCommand(output.command))
  ]
  const command = commands.find(Boolean) ?? check.logCommand
  const look = makeStatement('look', command)

  const parts = [...quoted, first, second, ...remarked, ...note, ...look, ...hints.map(toBlock)].filter(
    (part) => part !== undefined
  )
  const ofOther = quoted.slice(main.length)
  const preferred = isExplained
    ? [quoted[0], ...ofOther, quoted[1], ...look, ...quoted, first, ...note]
    : [quoted[0], ...ofOther, first, ...remarked, ...(noCause ? note : []), ...look]
  const stateLook = (text: string | undefined): readonly FailureBlock[] =>
    text === command ? [] : makeStatement('look', text)
  const rest = ranked.filter((finding) => !chosen.includes(finding) && !hints.includes(finding))
  return {
    parts,
    byImportance: [...new Set([...preferred, ...parts])].filter((part) => part !== undefined),
    details: [
      ...moreFacts,
      ...ofRemarks.slice(maxRemarkedPlaces),
      ...repeated,
      ...makeStatement('why', why),
      ...rest.flatMap((finding) => [toBlock(finding), ...stateLook(chooseLookCommand(finding))]),
      ...quoteEvidence(evidence, messages).flatMap(({ command: probe, ...output }): readonly FailureBlock[] => [
        { kind: 'output', ...output },
        ...stateLook(toPastedCommand(probe))
      ])
    ]
  }
}

/** Returns the best evidence as one paragraph, for a list of many checks. */
export const summarizeFailure = (check: FailedCheck, language: Language): string => {
  const { parts } = describeFailure(check, language)
  const { fact, statements, report } = language.messages.check
  const cause = parts.find((part) => part.kind === 'cause')
  const facts = parts.find((part) => part.kind === 'statements')?.statements ?? []
  if (cause !== undefined) return cause.text
  if (facts[0]?.label !== 'found') return check.observed ?? ''
  return statements(
    facts.map(({ label, text }) => (label === 'found' ? text : fact({ fact: report[label], value: text })))
  )
}
