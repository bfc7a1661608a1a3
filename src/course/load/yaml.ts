import { type Document, isAlias, isMap, isNode, isScalar, LineCounter, type Node, visit } from 'yaml'
import * as z from 'zod'
import { getMessage } from '../../base/errors.ts'
import { remember } from '../../base/remember.ts'
import { stripEscapes } from '../../base/text/control.ts'
import { findNearest } from '../../base/text/nearest.ts'
import {
  type Expected,
  type Form,
  type FoundValue,
  forms,
  type Problem,
  type ProblemDetail,
  type SourceLocation,
  type YamlType
} from '../../i18n/subjects/course-problem.ts'
import { parseYamlDocument } from './yaml-document.ts'

/** A path has the keys and list positions that lead to a value in a YAML document. */
export type Path = readonly PropertyKey[]

export interface SourceFile {
  /** Messages show this path, which begins with the course's folder. */
  readonly file: string
  readonly text: string
  /** This flag is true if a byte order mark stood before the text. */
  readonly hasBom?: boolean
  /** These other files hold the values of some top-level keys. */
  readonly parts?: Readonly<Record<string, SourceFile>>
}

export const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export type Reading<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problems: readonly Problem[] }

/** A message shows at most this many characters of a value. */
const excerptLength = 60

/** A file that is no course at all has a problem in each line. Finding the position of each would take minutes. */
const maxProblems = 200

/**
 * Parses and validates a YAML text. Positions are determined only for problems, because parsing with positions takes
 * several times as long.
 */
export const readYaml = <T>(source: SourceFile, schema: z.ZodType<T>): Reading<T> => {
  const written = parseYaml(source)
  return written.ok ? validateYaml(source, written.value, schema) : written
}

/** YAML can spell a control character as `\e`, so the keys and values are cleaned, and not the text. */
const parseWithoutEscapes = (text: string, lineCounter?: LineCounter): Document => {
  const document = parseYamlDocument(text, lineCounter && { lineCounter })
  visit(document, {
    Scalar: (_, scalar) => {
      if (typeof scalar.value === 'string') scalar.value = stripEscapes(scalar.value)
    }
  })
  return document
}

/** Parsing is the slowest part of reading a course, and commands such as `lint` and `class up` read a course again. */
const parseOnce = remember(
  (text: string): unknown => {
    const document = parseWithoutEscapes(text)
    if (document.errors[0] !== undefined) throw document.errors[0]
    return document.toJS()
  },
  (text) => text
)

export const parseYaml = (source: SourceFile): Reading<unknown> => {
  try {
    return { ok: true, value: structuredClone(parseOnce(source.text)) }
  } catch {
    return { ok: false, problems: syntaxProblems(source) }
  }
}

/** @param written is the value that `source` and its parts hold */
export const validateYaml = <T>(source: SourceFile, written: unknown, schema: z.ZodType<T>): Reading<T> => {
  const result = schema.safeParse(written, { error: legalKeysAsMessage })
  if (result.success) return { ok: true, value: result.data }
  const places = locateValues(source)
  const commas = [source, ...Object.values(source.parts ?? {})].flatMap(decimalCommas)
  const problems =
    commas.length > 0
      ? commas
      : result.error.issues.slice(0, maxProblems).flatMap((issue) => explain(issue, written, places))
  return { ok: false, problems }
}

/** In `{ weight: 1,5 }`, YAML reads the 5 as a further key. The schema's complaint about that key would mislead. */
const decimalCommas = ({ file, text }: SourceFile): readonly Problem[] => {
  const lines = new LineCounter()
  const problems: Problem[] = []
  visit(parseYamlDocument(text, { lineCounter: lines }), {
    Pair: (_, { value }, path) => {
      const [parent, start] = [path.at(-1), isScalar(value) ? value.range?.[0] : undefined]
      if (start === undefined || !isMap(parent) || !parent.flow) return
      const [number] = /^\d+,\d+(?=\s*[,}])/.exec(text.slice(start)) ?? []
      const { line, col } = lines.linePos(start)
      if (number !== undefined) problems.push({ code: 'decimal-comma', number, place: { file, line, column: col } })
    }
  })
  return problems
}

const syntaxProblems = (source: SourceFile): readonly Problem[] => {
  const lines = new LineCounter()
  const document = parseYamlDocument(source.text, { lineCounter: lines })
  const problems = document.errors.slice(0, maxProblems).map((error): Problem => {
    const { line, col } = lines.linePos(error.pos[0])
    const place = { file: source.file, line, column: col }
    // A line that is indented too far causes the same errors, but has no second colon.
    const hasColon = /^.*:(?:\s|$)/.test(source.text.slice(error.pos[0]))
    return hasColon && ['BLOCK_AS_IMPLICIT_KEY', 'BLOCK_IN_FLOW'].includes(error.code)
      ? { code: 'unquoted-colon', place }
      : { code: 'yaml', reason: error.message, place }
  })
  // Some errors, such as an alias without an anchor, appear only when values are created. They have no position.
  return problems.length > 0 ? problems : [{ code: 'yaml', reason: reasonOf(document), place: { file: source.file } }]
}

const reasonOf = (document: Document): string => {
  try {
    document.toJS()
    return ''
  } catch (error) {
    return getMessage(error)
  }
}

/** Finds the positions of values and keys in a YAML text. */
export interface Places {
  /** Finds the position of a value, or of the nearest enclosing value if the value does not exist. */
  readonly of: (path: Path) => SourceLocation
  /** Finds the position of the last key in the path. */
  readonly ofKey: (path: Path) => SourceLocation
}

export const locateValues = (source: SourceFile): Places => {
  const own = locateInFile(source)
  const parts = new Map(Object.entries(source.parts ?? {}).map(([key, part]) => [key, locateInFile(part)]))
  return {
    of: (path) => parts.get(String(path[0]))?.of(path.slice(1)) ?? own.of(path),
    ofKey: (path) => parts.get(String(path[0]))?.ofKey(path.slice(1)) ?? own.ofKey(path)
  }
}

/** The document with positions is parsed at the first query. */
const locateInFile = (source: SourceFile): Places => {
  const lines = new LineCounter()
  let document: Document | undefined
  const contents = (): Document => {
    document ??= parseWithoutEscapes(source.text, lines)
    return document
  }
  const placeAt = (node: Node | undefined): SourceLocation => {
    const offset = node?.range?.[0]
    if (offset === undefined) return { file: source.file, line: 1, column: 1 }
    const { line, col } = lines.linePos(offset)
    return { file: source.file, line, column: col }
  }
  const nodeAt = (path: Path): Node | undefined => {
    const found: unknown = contents().getIn(path, true)
    const node = isAlias(found) ? found.resolve(contents()) : found
    return isNode(node) ? node : undefined
  }
  const enclosing = (path: Path): Node | undefined =>
    nodeAt(path) ?? (path.length === 0 ? undefined : enclosing(path.slice(0, -1)))
  return {
    of: (path) => placeAt(enclosing(path)),
    ofKey: (path) => {
      const parent = enclosing(path.slice(0, -1))
      const last = path.at(-1)
      const pair = isMap(parent)
        ? parent.items.find((item) => isScalar(item.key) && String(item.key.value) === String(last))
        : undefined
      return placeAt(isNode(pair?.key) ? pair.key : parent)
    }
  }
}

type Issue = z.core.$ZodIssue

/** Puts the legal keys into the message of an issue, because only the schema with the unknown key has them. */
const legalKeysAsMessage: z.core.$ZodErrorMap = (issue) =>
  issue.code === 'unrecognized_keys' && issue.inst instanceof z.ZodObject
    ? Object.keys(issue.inst.shape).join(' ')
    : undefined

const explain = (issue: Issue, written: unknown, places: Places): readonly Problem[] => {
  const path = issue.path
  const found = foundAt(written, path)
  const unexpected = (expected: Expected): Problem => ({
    code: 'unexpected',
    path: pathText(path),
    found: describe(found),
    expected,
    place: places.of(path)
  })
  if (issue.code === 'unrecognized_keys') {
    const legal = issue.message.split(' ')
    return issue.keys.slice(0, maxProblems).map((key): Problem => {
      const near = findNearest(key, legal)
      const detail: ProblemDetail = {
        code: 'unknown-key',
        key,
        legal,
        ...(near === undefined ? {} : { nearest: near })
      }
      return { ...detail, place: places.ofKey([...path, key]) }
    })
  }
  if (found === undefined && path.length > 0) {
    return [{ code: 'missing-key', key: String(path.at(-1)), place: places.of(path) }]
  }
  if (issue.code === 'invalid_key') {
    const last = String(path.at(-1))
    const form = formOf(issue.issues[0]?.message)
    if (form === undefined) return [unexpected({ kind: 'type', type: 'text' })]
    return [
      {
        code: 'unexpected',
        path: pathText(path.slice(0, -1)),
        found: { kind: 'text', text: bounded(last) },
        expected: { kind: 'form', form },
        place: places.ofKey(path)
      }
    ]
  }
  return [unexpected(expectedBy(issue))]
}

const expectedBy = (issue: Issue): Expected => {
  const form = formOf(issue.message)
  if (form !== undefined) return { kind: 'form', form }
  switch (issue.code) {
    case 'invalid_type':
      return { kind: 'type', type: typeWord[issue.expected] ?? 'text' }
    case 'invalid_value':
      return { kind: 'values', values: issue.values.map(String) }
    case 'too_small':
      return { kind: 'at-least', limit: Number(issue.minimum), of: measureOf(issue.origin) }
    case 'too_big':
      return { kind: 'at-most', limit: Number(issue.maximum), of: measureOf(issue.origin) }
    default:
      return { kind: 'type', type: 'text' }
  }
}

const typeWord: Readonly<Record<string, YamlType>> = {
  string: 'text',
  number: 'number',
  int: 'whole-number',
  boolean: 'boolean',
  array: 'list',
  object: 'mapping',
  record: 'mapping'
}

const measureOf = (origin: string): 'value' | 'entries' | 'characters' =>
  origin === 'string' ? 'characters' : origin === 'array' ? 'entries' : 'value'

const formOf = (message: string | undefined): Form | undefined => forms.find((form) => form === message)

const foundAt = (value: unknown, path: Path): unknown =>
  path.reduce<unknown>(
    (inner, step) =>
      typeof inner === 'object' && inner !== null && Object.hasOwn(inner, step) ? Reflect.get(inner, step) : undefined,
    value
  )

const bounded = (text: string): string => (text.length > excerptLength ? `${text.slice(0, excerptLength)}…` : text)

const describe = (value: unknown): FoundValue => {
  if (value === undefined || value === null || value === '') return { kind: 'nothing' }
  if (Array.isArray(value)) return { kind: 'list' }
  if (typeof value === 'object') return { kind: 'mapping' }
  // A number in quotation marks is a text, and would look right without them.
  if (typeof value === 'string' && /^(?:[\d.]+|true|false)$/.test(value))
    return { kind: 'text', text: bounded(`"${value}"`) }
  return { kind: 'text', text: bounded(String(value)) }
}

/** Formats a path as in `checks[2].expect`. */
const pathText = (path: Path): string =>
  path
    .map((step, index) => (typeof step === 'number' ? `[${step + 1}]` : `${index === 0 ? '' : '.'}${String(step)}`))
    .join('')
