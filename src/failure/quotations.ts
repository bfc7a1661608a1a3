// Puts each kind of evidence into words. Equal evidence of several controllers is told once.

import type {
  Addition,
  Difference,
  ErrorOutput,
  Evidence,
  FileProblem,
  LinePosition,
  OptionLines,
  OtherSettings,
  Unusual
} from '../check/outcome.ts'
import { nodeNames } from '../common/topology.ts'
import { filterCommand, isPlace } from '../compare/description.ts'
import { pairLines } from '../compare/pairs.ts'
import type { Language, Messages } from '../i18n/messages.ts'
import { isState } from '../probe/setup/state.ts'
import { stripControl } from '../text/control.ts'
import { type Mark, markDifference, markName } from './marks.ts'

export interface QuotedLine {
  readonly text: string
  /** Its number in the file. */
  readonly number?: number | undefined
  /** The section or block that it stands in. */
  readonly context?: string | undefined
  /** The controller does not have this line: it lacks it, or had it earlier. */
  readonly absence?: 'missing' | 'before'
  readonly mark?: Mark | undefined
  /** The line in whose place it stands. */
  readonly replaces?: QuotedLine
}

/** Lines from a controller, with a title that says where they are from. */
export interface Quotation {
  readonly title: string
  /** For all three controllers: the title without them, for a reader who knows that already. */
  readonly shortTitle?: string
  readonly lines: readonly QuotedLine[]
  /** The number of further lines that belong to it. */
  readonly omitted?: number | undefined
  /** A command that shows more. */
  readonly look?: string | undefined
}

export const areAllNodes = (nodes: readonly string[]): boolean => nodeNames.every((node) => nodes.includes(node))

export const nameNodes = (nodes: readonly string[], { check }: Messages): string =>
  areAllNodes(nodes) ? check.allNodes : check.list([...new Set(nodes)])

/** @param write gets the words that name the controllers, or an empty text */
const titleFor = (
  nodes: readonly string[],
  messages: Messages,
  write: (on: string) => string
): Pick<Quotation, 'title' | 'shortTitle'> => ({
  title: stripControl(write(messages.check.on(nameNodes(nodes, messages)))),
  ...(areAllNodes(nodes) && { shortTitle: stripControl(write('')) })
})

export const namePlace = (place: string, { check: { differences: words } }: Messages): string => {
  if (place.endsWith('/cib.xml')) return words.places.cib
  return isPlace(place) || isState(place) ? words.places[place] : place
}

const showingCommands: Readonly<Record<string, string>> = {
  '/var/lib/pacemaker/cib/cib.xml': 'crm configure show',
  [filterCommand]: filterCommand,
  firewall: filterCommand,
  units: 'systemctl list-unit-files',
  sockets: 'ss -ltnp',
  network: 'ip address; ip route',
  arp: 'ip neighbour',
  timers: 'systemctl list-timers'
}

/** The name of a file comes from a controller, so only a plain one becomes part of a command. */
const commandToShow = (place: string): string | undefined => {
  if (Object.hasOwn(showingCommands, place)) return showingCommands[place]
  if (!/^\/[\w./@-]+$/.test(place)) return undefined
  // A setting that no file has is missing in a folder, such as /etc/mysql. grep reads a file with such a name, too.
  return /^\/etc\/[^/.]+$|\.d$/.test(place) ? `grep -rn '^[^#]' ${place}` : `cat -n ${place}`
}

/** `redact` writes the name of a password's variable as `{{name}}`, which a learner would take for an unfilled template. */
export const nameSecrets = (text: string): string => text.replace(/\{\{(?!end\b|else\b)([a-z]\w*)\}\}/g, '***($1)')

/** A description has this as the first line of each file. */
const fileMode = /^\((\d{3,4}) (\S+)\)$/

export const quoteLine = (text: string, messages: Messages): QuotedLine => ({
  text: nameSecrets(stripControl(text))
    .replace(/[\t\n]/g, ' ')
    // `redact` takes the word after "cookie" for a secret, also where it only begins a hash.
    .replace(/\*{3} ([0-9a-f]{4}\])/, '[hash $1')
    .replace(fileMode, (_, mode: string, owner: string) => messages.check.files.mode({ mode, owner }))
})

/** A line of a difference as the learner wrote it. It has a number only if that is the same on all these controllers. */
const locateLine = (
  line: string,
  { nodes, place }: { readonly nodes: readonly string[]; readonly place: string },
  positions: readonly LinePosition[],
  messages: Messages
): QuotedLine => {
  const [first, ...others] = positions.filter((at) => nodes.includes(at.node) && at.file === place && at.line === line)
  if (first === undefined) return quoteLine(line, messages)
  return {
    ...quoteLine(first.text, messages),
    context: quoteLine(line.slice(0, -first.text.length).trim(), messages).text || undefined,
    number: others.every(({ number }) => number === first.number) ? first.number : undefined
  }
}

/** Joins findings that differ only in one key. Each comes with the values of that key. */
const joinBy = <T extends Record<K, string>, K extends string>(
  key: K,
  all: readonly T[]
): readonly (readonly [T, readonly string[]])[] =>
  [...Map.groupBy(all, (finding) => JSON.stringify({ ...finding, [key]: undefined })).values()].flatMap((same) =>
    same.slice(0, 1).map((first) => [first, same.map((finding) => finding[key])] as const)
  )

const quoteDifference = (
  { from, place, here, there, omitted, since = '' }: Difference,
  nodes: readonly string[],
  positions: readonly LinePosition[],
  { messages, locale }: Language
): Quotation => {
  const words = messages.check.differences
  const hasMode = (lines: readonly string[]): boolean => lines.some((line) => fileMode.test(line))
  const isWholeFile = from === 'others' && hasMode(here) !== hasMode(there) && here.length * there.length === 0
  const write = (on: string): string => {
    const where = { on, node: nameNodes(nodes, messages), place: namePlace(place, messages) }
    if (isWholeFile) return here.length === 0 ? words.lacksFile(where) : words.extraFile(where)
    if (from === 'others') return words.others(where)
    const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' })
    return words[from]({ ...where, since: time.format(new Date(since)) })
  }
  const isQuoted = (line: string): boolean => !(isWholeFile && fileMode.test(line))
  const absent = (line: string): QuotedLine => ({
    ...quoteLine(line, messages),
    absence: from === 'others' ? 'missing' : 'before'
  })
  const pairs = pairLines(here, there)
  const own = here.filter(isQuoted).map((line): QuotedLine => {
    const located = locateLine(line, { nodes, place }, positions, messages)
    const other = pairs.get(line)
    if (other === undefined) return located
    const prefix = located.context === undefined ? '' : `${located.context} `
    if (!other.startsWith(prefix)) return { ...located, replaces: absent(other) }
    const replaces = absent(other.slice(prefix.length))
    return { ...located, replaces, mark: markDifference(located.text, replaces.text) }
  })
  const unpaired = there.filter((line) => isQuoted(line) && ![...pairs.values()].includes(line))
  return {
    ...titleFor(nodes, messages, write),
    lines: [...own, ...unpaired.map(absent)],
    omitted,
    look: commandToShow(place)
  }
}

/** One line may have replaced another that had each controller's own name or address. */
const keyOfChange = ({ from, since, place, here, there }: Difference): string => {
  const replaced = there.length === 1 ? there.join().replace(/\bcontroller\d\b|\b\d+(?:\.\d+){3}\b/g, '*') : there
  return JSON.stringify([from, since, place, here, replaced])
}

export const quoteDifferences = (
  all: readonly Difference[],
  positions: readonly LinePosition[],
  language: Language
): readonly Quotation[] =>
  [...Map.groupBy(all, keyOfChange).values()].flatMap((same) => {
    const nodes = same.map(({ node }) => node)
    const there = [...new Set(same.flatMap((difference) => difference.there))]
    return same.slice(0, 1).map((first) => quoteDifference({ ...first, there }, nodes, positions, language))
  })

export const quoteSettings = (
  all: readonly OtherSettings[],
  positions: readonly LinePosition[],
  messages: Messages
): readonly Quotation[] =>
  joinBy('node', all).map(([{ place, lines, missing }, nodes]) => ({
    ...titleFor(nodes, messages, (on) =>
      messages.check.differences.settings({ on, place: namePlace(place, messages) })
    ),
    look: commandToShow(place),
    lines: [
      ...lines.map((line) => locateLine(line, { nodes, place }, positions, messages)),
      ...missing.map((name): QuotedLine => ({ ...quoteLine(name, messages), absence: 'missing' }))
    ]
  }))

export const quoteAdditions = (
  all: readonly Addition[],
  positions: readonly LinePosition[],
  messages: Messages
): readonly Quotation[] =>
  joinBy('node', all).map(([{ place, lines }, nodes]) => ({
    ...titleFor(nodes, messages, (on) => messages.check.differences.additions({ on, place })),
    look: commandToShow(place),
    lines: lines.map((line) => locateLine(line, { nodes, place }, positions, messages))
  }))

/** Reads a line of `OptionLines`, such as `12: [cache] enabled = true`. */
const quoteNumbered = (line: string, messages: Messages): QuotedLine => {
  const quoted = quoteLine(line, messages)
  const [, number, context, text] = /^(\d+): (?:(\[[^\]]*\]) )?(.*)$/.exec(quoted.text) ?? []
  return text === undefined ? quoted : { text, context, number: Number(number) }
}

export const quoteOptions = (all: readonly OptionLines[], messages: Messages): readonly Quotation[] =>
  joinBy('node', all).map(([{ file, lines, absent: name }, nodes]) => {
    const words = messages.check.options
    const isMisspelt = ({ text }: QuotedLine): boolean =>
      name !== undefined && !name.endsWith(` ${text.slice(...(markName(text) ?? []))}`)
    return {
      ...titleFor(nodes, messages, (on) => (name ? words.absent({ on, file, name }) : words.set({ on, file }))),
      look: commandToShow(file),
      lines: lines
        .map((line) => quoteNumbered(line, messages))
        .map((line) => (isMisspelt(line) ? { ...line, mark: markName(line.text) } : line))
    }
  })

/** `lines` are those of the file that decide the failed check. */
export type QuotedFile = FileProblem & { readonly lines?: readonly string[] }

/** The same problem of several units is told once, too. */
export const quoteFiles = (all: readonly QuotedFile[], messages: Messages): readonly Quotation[] => {
  const { files: words, list } = messages.check
  const ofUnits = joinBy(
    'unit',
    all.map((file) => ({ unit: '', pattern: '', ...file }))
  ).map(([file, units]) => ({ ...file, unit: list(units) }))
  return joinBy('node', ofUnits).map(([file, nodes]) => ({
    ...titleFor(nodes, messages, (on) => words[file.kind]({ ...file, on })),
    lines: ('modes' in file ? file.modes : (file.lines ?? [])).map((line) => quoteNumbered(line, messages))
  }))
}

/** Not the name of a section, and no call of a script that only Quorate has. */
const canBePasted = (command: string): boolean =>
  !/^(?:#|$)|\b(?:sh|perl|python3) [\w-]+\.(?:sh|pl|py)\b|\$\(cat [\w. ]+\.(?:sql|erl)\)/.test(command)

/** A longer command is one that no person would type. */
const maxCommandLength = 66

/** A probe's command as a learner would type it: without its time limit and its filters. */
export const asTyped = (probe: string): string | undefined => {
  const unit = /^(?:timeout \d+ )?(journalctl) .*?-u ([\w@.-]+)|^systemctl show ([\w@.][\w@.-]*)/.exec(probe)
  if (unit) return unit[1] ? `journalctl -u ${unit[2]} -n 40 --no-pager` : `systemctl status ${unit[3]}`
  const command = probe.replace(/^timeout \d+ /, '').replace(/ \| (?:grep|sh|cut|head|tail) .*/s, '')
  return canBePasted(command) && command.length <= maxCommandLength && !/[\n$<>]|^head |\bexit\b/.test(command)
    ? stripControl(command)
    : undefined
}

export const quoteErrors = (all: readonly ErrorOutput[], messages: Messages): readonly Quotation[] =>
  [...Map.groupBy(all, ({ lines }) => lines.join('\n')).values()].flatMap((same) =>
    same.slice(0, 1).map(({ command, lines }) => ({
      ...titleFor(
        same.map(({ node }) => node),
        messages,
        messages.check.report.reported
      ),
      lines: lines.map((line) => quoteLine(line, messages)),
      look: asTyped(command)
    }))
  )

/** The output that a check was judged by. `look` runs in a subshell where needed, so that `exit` ends no login. */
export const quoteEvidence = (all: readonly Evidence[], messages: Messages): readonly Quotation[] =>
  joinBy('node', all).map(([{ command, excerpt }, nodes]) => {
    const whole = command.includes('\n') ? `(\n${command}\n)` : /\bexit\b/.test(command) ? `(${command})` : command
    return {
      ...titleFor(nodes, messages, messages.check.report.read),
      lines: (excerpt || messages.check.experiment.silent).split('\n').map((line) => quoteLine(line, messages)),
      look: canBePasted(command) ? whole : undefined
    }
  })

export const quoteUnusual = (all: readonly Unusual[], messages: Messages): readonly Quotation[] => {
  const ofNodes = [...Map.groupBy(all, ({ node }) => node)].map(([node, own]) => ({
    node,
    lines: own.map(({ text }) => quoteLine(text, messages))
  }))
  return joinBy('node', ofNodes).map(([{ lines }, nodes]) => ({
    ...titleFor(nodes, messages, messages.check.differences.unusual),
    lines
  }))
}

/** A line with its section, on one line. */
export const plainText = ({ context, text }: QuotedLine): string => (context ? `${context} ${text}` : text)
