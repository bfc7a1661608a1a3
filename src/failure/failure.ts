// The one model of a failed check. The command line, the UI, `regrade` and the HTML pages only lay it out.

import { isDeepStrictEqual } from 'node:util'
import type { CheckResult, Mismatch } from '../check/outcome.ts'
import { nodeNames } from '../common/topology.ts'
import { sharesName } from '../compare/relevance.ts'
import { withoutSpace } from '../compare/words.ts'
import type { Language, Messages } from '../i18n/messages.ts'
import { splitSentences } from '../text/sentences.ts'
import { type Candidate, type Findings, rankCandidates } from './candidates.ts'
import { type Mentions, markMentioned, markName } from './marks.ts'
import { areAllNodes, asTyped, nameNodes, nameSecrets, plainText, type Quotation, quoteEvidence } from './quotations.ts'

export interface Statement {
  /** The text of `look` is a command. */
  readonly label: 'found' | 'needed' | 'note' | 'look' | 'why'
  readonly text: string
}

/** A part is shown whole or not at all. */
export type Part =
  | { readonly kind: 'cause'; readonly text: string }
  | ({ readonly kind: 'place' | 'output' } & Pick<Quotation, 'title' | 'lines' | 'omitted'>)
  | { readonly kind: 'statements'; readonly statements: readonly Statement[] }

export interface Failure {
  /** In the order of reading. The first is the best evidence. */
  readonly parts: readonly Part[]
  /** The same parts. A layout with too little room leaves out the last ones. */
  readonly byImportance: readonly Part[]
  /** Why the check matters, the weaker evidence, and the output of the probes. */
  readonly details: readonly Part[]
}

export type FailedCheck = Findings &
  Pick<CheckResult, 'expected' | 'evidence' | 'mismatches' | 'stepsPassed' | 'logCommand'>

/** The rest of a longer diagnosis becomes a note. */
const causeSentences = 2

const maxHints = 2

const state = (label: Statement['label'], text: string | undefined): readonly Part[] =>
  text ? [{ kind: 'statements', statements: [{ label, text }] }] : []

const textOf = ({ title, lines }: Quotation): string => [title, ...lines.map(plainText)].join('\n')

/** Whether a text has the beginning of a long value already. A short one would be found by chance. */
const repeats = (text: string, value: string): boolean => {
  const core = withoutSpace(/«(.*)|“(.*)/.exec(value)?.[0] ?? value).replace(/^[«“]|[…»”]+$/g, '')
  return core.length >= 20 && withoutSpace(text).includes(core.slice(0, 80))
}

/** @param named the controllers that the failure has named first, and that need not be named again */
const stateMismatch = (
  { name, found, needed }: Mismatch,
  named: string | undefined,
  messages: Messages,
  isStep = false
): Part => {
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

/** For a result without single facts, such as a drill or one that an earlier version has stored. */
const stateStep = ({ observed, expected }: FailedCheck): readonly Part[] => {
  const statements = [
    { label: 'found', text: observed ?? '' },
    { label: 'needed', text: expected ?? '' }
  ] as const
  return observed || expected ? [{ kind: 'statements', statements: statements.filter(({ text }) => text !== '') }] : []
}

const isPlace = ({ kind }: Candidate): boolean => kind === 'difference' || kind === 'options' || kind === 'file'

const nodesIn = ({ title }: Candidate, { check }: Messages): readonly string[] =>
  nodeNames.filter((node) => title.includes(node) || title.includes(check.allNodes))

/** Below a cause stands the place that it speaks of, or else a difference on its controller. */
const choosePlace = (
  all: readonly Candidate[],
  cause: Candidate | undefined,
  mentions: Mentions,
  messages: Messages
): Candidate | undefined => {
  const places = all.filter((candidate) => isPlace(candidate) && !candidate.isSideIssue)
  if (cause === undefined || cause.isGuess || places[0] === all[0]) return places[0]
  // What only one controller has cannot explain a cause that all three have.
  const isOnItsNode = (place: Candidate): boolean =>
    place.kind === 'difference' &&
    !place.isGuess &&
    (!areAllNodes(nodesIn(cause, messages)) || areAllNodes(nodesIn(place, messages))) &&
    nodesIn(place, messages).some((node) => nodesIn(cause, messages).includes(node))
  // The lines in effect are listed for every cause of a fact, so they need a sign that this cause is about them.
  const isMeant = (place: Candidate): boolean =>
    sharesName([textOf(place)], `${cause.title} ${cause.look}`) ||
    (place.kind === 'options' ? withMarks(place, mentions).some(({ mark }) => mark) : place.isConfirmed)
  return places.find(isMeant) ?? places.find(isOnItsNode)
}

/** Another mistake: the best cause or wrong line of a controller that the chosen evidence says nothing about. */
const chooseOther = (
  all: readonly Candidate[],
  chosen: readonly Candidate[],
  messages: Messages
): Candidate | undefined => {
  const told = chosen.filter(({ kind }) => kind !== 'error-output').flatMap((one) => nodesIn(one, messages))
  return all.find(
    (one) =>
      !chosen.includes(one) &&
      (one.kind === 'cause' ? !one.isGuess : one.isConfirmed && !one.isGuess && isPlace(one)) &&
      nodesIn(one, messages).some((node) => !told.includes(node))
  )
}

/** Of the lines in effect, those of an option with a mark are enough. */
const withMarks = ({ kind, lines }: Candidate, mentions: Mentions): Quotation['lines'] => {
  // The lines of a file that was not loaded may well be right.
  if (kind === 'file') return lines
  const marked = lines.map((line) =>
    line.mark || line.absence || line.replaces ? line : { ...line, mark: markMentioned(line.text, mentions) }
  )
  const nameOf = (text: string): string => text.slice(...(markName(text) ?? []))
  const names = marked.flatMap(({ text, mark }) => (mark ? nameOf(text) : []))
  return kind === 'options' && names.length > 0 ? marked.filter(({ text }) => names.includes(nameOf(text))) : marked
}

/** @param why why the check matters, from its definition */
export const describeFailure = (check: FailedCheck, language: Language, why?: string): Failure => {
  const { messages } = language
  const { mismatches = [], evidence = [], ownWords = [] } = check
  const ranked = rankCandidates(check, language)
  const all = ranked.filter(({ isHint }) => !isHint)
  const hints = ranked.filter(({ isHint, isSideIssue }) => isHint && !isSideIssue).slice(0, maxHints)
  const [best] = all
  const cause = all.find(({ kind, isSideIssue }) => kind === 'cause' && !isSideIssue)
  const mentions: Mentions = {
    found: [cause?.title, ...mismatches.flatMap(({ found }) => found.map(({ value }) => value))].join(' '),
    needed: check.expected ?? '',
    errors: ownWords.flatMap(({ lines }) => lines).join('\n')
  }
  const place = choosePlace(all, cause, mentions, messages)
  const error = all.find(({ kind }) => kind === 'error-output')
  const main = [...new Set([best, cause, place, error])].filter((candidate) => candidate !== undefined)
  const other = chooseOther(all, main, messages)
  const chosen = other === undefined ? main : [...main, other]
  const isExplained = cause !== undefined && !cause.isGuess

  const [, firstNode, nextNode] = /(controller\d)(\W{1,2}(?:and )?controller)?/.exec(best?.title ?? '') ?? []
  const namesAll = best?.title.includes(messages.check.allNodes) === true
  const named = namesAll ? messages.check.allNodes : nextNode ? undefined : firstNode
  const sentences = splitSentences(
    cause?.title.replace(namesAll && cause !== best ? messages.check.on(messages.check.allNodes) : '', '') ?? ''
  )
  const toPart = (candidate: Candidate): Part => {
    const { kind, title, shortTitle = title, lines, omitted } = candidate
    if (kind === 'cause')
      return { kind, text: candidate === cause ? sentences.slice(0, causeSentences).join('').trim() : title }
    const heading = namesAll && candidate !== best && chosen.includes(candidate) ? shortTitle : title
    return isPlace(candidate)
      ? { kind: 'place', title: heading, lines: withMarks(candidate, mentions), omitted }
      : { kind: 'output', title: heading, lines }
  }
  const quoted = chosen.map(toPart)

  // A cause says more than "it is not running", and an error is not quoted twice.
  const said = chosen
    .filter((candidate) => !isPlace(candidate))
    .map(textOf)
    .join('\n')
  const isSaid = ({ name, found, needed }: Mismatch, at: number): boolean =>
    mismatches.slice(0, at).some((earlier) => earlier.needed === needed && isDeepStrictEqual(earlier.found, found)) ||
    (isExplained && name === undefined && needed === undefined) ||
    (check.stepsPassed === undefined && found.every(({ value }) => repeats(said, value)))
  const fresh = mismatches.filter((mismatch, at) => !isSaid(mismatch, at))
  const isOnAll = areAllNodes(fresh[0]?.found[0]?.nodes ?? [])
  const facts =
    mismatches.length === 0
      ? stateStep(check)
      : fresh.map((fact, at) =>
          stateMismatch(
            fact,
            at > 0 && isOnAll ? messages.check.allNodes : named,
            messages,
            check.stepsPassed !== undefined
          )
        )
  const noCause = best === undefined && check.logCommand !== undefined
  const note = state('note', noCause ? messages.check.report.noCause : sentences.slice(causeSentences).join('').trim())
  const commands = [cause, error, ...all.filter(({ kind }) => kind === 'cause'), place].map(
    (candidate) => candidate?.look
  )
  const command = [...commands, ...evidence.map((output) => asTyped(output.command)), check.logCommand].find(Boolean)
  const look = state('look', command)

  const [first, second, ...moreFacts] = facts
  const parts = [...quoted, first, second, ...note, ...look, ...hints.map(toPart)].filter((part) => part !== undefined)
  const ofOther = quoted.slice(main.length)
  const preferred = isExplained
    ? [quoted[0], ...ofOther, quoted[1], ...look, ...quoted, first, ...note]
    : [quoted[0], ...ofOther, first, ...(noCause ? note : []), ...look]
  const stateLook = (text: string | undefined): readonly Part[] => (text === command ? [] : state('look', text))
  return {
    parts,
    byImportance: [...new Set([...preferred, ...parts])].filter((part) => part !== undefined),
    details: [
      ...moreFacts,
      ...mismatches.filter(isSaid).map((fact) => stateMismatch(fact, undefined, messages)),
      ...state('why', why),
      ...ranked.flatMap((one) => ([...chosen, ...hints].includes(one) ? [] : [toPart(one), ...stateLook(one.look)])),
      ...quoteEvidence(evidence, messages).flatMap(({ title, lines, look: probe }): readonly Part[] => [
        { kind: 'output', title, lines },
        ...stateLook(probe)
      ])
    ]
  }
}

/** The best evidence as one paragraph, for a list of many checks. */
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
