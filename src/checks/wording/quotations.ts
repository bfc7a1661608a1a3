// This module puts a finding into words.

import { stripControl } from '../../base/text/control.ts'
import { nodeNames } from '../../base/topology.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { isState } from '../../probes/setup/state.ts'
import { isPlace } from '../causes/description.ts'
import { type Finding, type FoundLine, listAbsentLines, listPresentLines } from '../judge/finding.ts'
import type { Evidence } from '../judge/outcome.ts'
import { type Mark, markDifference, markName } from './marks.ts'

export interface QuotedLine extends Pick<FoundLine, 'text' | 'number' | 'context'> {
  /** The controller does not have this line. The line is `missing`, or was there `before`. */
  readonly absence?: 'missing' | 'before'
  readonly mark?: Mark | undefined
  /** This line stands in the place of that other line. */
  readonly replaces?: QuotedLine
}

/** A quotation has lines from a controller, with a title that says where they are from. */
export interface Quotation {
  readonly title: string
  readonly lines: readonly QuotedLine[]
  /** This many further lines are left out. */
  readonly omitted?: number | undefined
}

export const areAllNodes = (nodes: readonly string[]): boolean => nodeNames.every((node) => nodes.includes(node))

export const nameNodes = (nodes: readonly string[], { check }: Messages): string =>
  areAllNodes(nodes) ? check.allNodes : check.list([...new Set(nodes)])

export const namePlace = (place: string, { check: { differences: words } }: Messages): string => {
  if (place.endsWith('/cib.xml')) return words.places.cib
  return isPlace(place) || isState(place) ? words.places[place] : place
}

/** `redact` writes a password's variable as `{{name}}`, which a learner would take for an unfilled template. */
export const nameSecrets = (text: string): string => text.replace(/\{\{(?!end\b|else\b)([a-z]\w*)\}\}/g, '***($1)')

/** A description has the owner and mode as the first line of each file. */
const fileMode = /^\((\d{3,4}) (\S+)\)$/

export const quoteText = (text: string, messages: Messages): string =>
  nameSecrets(stripControl(text))
    .replace(/[\t\n]/g, ' ')
    // `redact` takes the word after "cookie" for a secret, even if that word only begins a hash.
    .replace(/\*{3} ([0-9a-f]{4}\])/, '[hash $1')
    .replace(fileMode, (_, mode: string, owner: string) => messages.check.files.mode({ mode, owner }))

const quoteLine = (line: FoundLine, finding: Finding, messages: Messages): QuotedLine => {
  const [text, context] = [quoteText(line.text, messages), line.context && quoteText(line.context, messages)]
  const absence = 'since' in finding ? 'before' : 'missing'
  const quoted = { text, context, number: line.number }
  if (line.isMissing) return { ...quoted, absence }
  const name = markName(text)
  if (finding.source === 'options' && finding.absent?.endsWith(` ${text.slice(...(name ?? []))}`) === false)
    return { ...quoted, mark: name }
  if (line.replaces === undefined) return quoted
  const [other, prefix] = [quoteText(line.replaces, messages), context ? `${context} ` : '']
  if (!other.startsWith(prefix)) return { ...quoted, replaces: { text: other, absence } }
  const replaces = { text: other.slice(prefix.length), absence } as const
  return { ...quoted, replaces, mark: markDifference(text, replaces.text) }
}

/** Tells whether only this controller has a file, or only this controller lacks the file. */
const isWholeFile = (finding: Finding): boolean =>
  finding.source === 'others' &&
  finding.lines.some(({ text }) => fileMode.test(text)) &&
  listPresentLines(finding).length * listAbsentLines(finding).length === 0

/** @param on names the controllers, or is empty for a reader who knows them already */
const titleOf = (finding: Finding, on: string, { messages, locale }: Language): string => {
  const { differences: words, options, files, report, shell, list } = messages.check
  const where = { on, node: nameNodes(finding.nodes, messages), place: namePlace(finding.place, messages) }
  switch (finding.source) {
    case 'diagnosis': {
      const text = messages.check.withAllNodes({
        text: finding.diagnosis.message,
        nodes: messages.check.concerned(nodeNames)
      })
      return nameSecrets(on === '' ? text.replace(messages.check.on(messages.check.allNodes), '') : text)
    }
    case 'refused-command':
      return shell.refused({ ...where, page: finding.block?.page })
    case 'missing-block':
      return shell.missing({ ...where, page: finding.block?.page, ranOn: list(finding.ranOn) })
    case 'error-output':
      return report.reported(on)
    case 'others':
      if (!isWholeFile(finding)) return words.others(where)
      return listPresentLines(finding).length === 0 ? words.lacksFile(where) : words.extraFile(where)
    case 'earlier':
    case 'start': {
      const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' })
      return words[finding.source]({ ...where, since: time.format(new Date(finding.since)) })
    }
    case 'right-setups':
      return words.settings(where)
    case 'addition':
      return words.additions(where)
    case 'options': {
      const file = { on, file: finding.place }
      return finding.absent ? options.absent({ ...file, name: finding.absent }) : options.set(file)
    }
    case 'file':
      return files[finding.problem]({ pattern: '', ...finding, on, path: finding.place, unit: list(finding.units) })
  }
}

/** @param areNodesKnown whether the reader already knows that the finding is about all three controllers */
export const quoteFinding = (finding: Finding, language: Language, areNodesKnown = false): Quotation => {
  const { messages } = language
  const on = areNodesKnown && areAllNodes(finding.nodes) ? '' : messages.check.on(nameNodes(finding.nodes, messages))
  const lines = finding.lines.filter(({ text }) => !(isWholeFile(finding) && fileMode.test(text)))
  const command = finding.source === 'refused-command' ? [{ text: `# ${finding.place}` }] : []
  return {
    title: stripControl(titleOf(finding, on, language)),
    lines: [...command, ...lines].map((line) => quoteLine(line, finding, messages)),
    omitted: finding.omitted
  }
}

/** Quotes the output that a check was judged by. Equal output of several controllers is quoted once. */
export const quoteEvidence = (
  all: readonly Evidence[],
  messages: Messages
): readonly (Quotation & Pick<Evidence, 'command'>)[] =>
  [...Map.groupBy(all, ({ command, excerpt }) => `${command}\n${excerpt}`).values()].flatMap((same) =>
    same.slice(0, 1).map(({ command, excerpt }) => ({
      command,
      title: messages.check.report.read(
        messages.check.on(
          nameNodes(
            same.map(({ node }) => node),
            messages
          )
        )
      ),
      lines: (excerpt || messages.check.experiment.silent)
        .split('\n')
        .map((line) => ({ text: quoteText(line, messages) }))
    }))
  )
