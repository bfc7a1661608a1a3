import { extname } from 'node:path'
import { callError } from '../../base/errors.ts'
import type { Locale, Messages } from '../../i18n/messages.ts'
import { toCheck50 } from './check50.ts'
import { formatGradeCsv } from './csv.ts'
import type { GradeDocument } from './document.ts'
import { toGradescope } from './gradescope.ts'
import { toHtml } from './html.ts'
import { formatGradeJunit } from './junit.ts'

type Writer = (document: GradeDocument, messages: Messages, locale: Locale) => string

/** JSON allows DEL and the C1 controls, which a terminal would obey. */
const jsonText = (value: object): string =>
  `${JSON.stringify(value, undefined, 2).replace(/[\x7f-\x9f]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`)}\n`

const writers = {
  json: (document) => jsonText(document),
  html: toHtml,
  junit: formatGradeJunit,
  csv: formatGradeCsv,
  check50: (document, messages) => jsonText(toCheck50(document, messages)),
  gradescope: (document, messages) => jsonText(toGradescope(document, messages))
} as const satisfies Record<string, Writer>

export type Format = keyof typeof writers

const isFormat = (name: string): name is Format => Object.hasOwn(writers, name)

export const formats: readonly Format[] = Object.keys(writers).filter(isFormat)

const byEnding: Readonly<Record<string, Format>> = { '.json': 'json', '.html': 'html', '.xml': 'junit', '.csv': 'csv' }

/** Returns the requested format, or else the format of the file's extension. @throws call error `format-unknown` */
export const chooseFormat = (file: string, asked: Format | undefined): Format => {
  const format = asked ?? byEnding[extname(file).toLowerCase()]
  if (format === undefined) throw callError('format-unknown', { file, known: formats.join(', ') })
  return format
}

export const writeGrade: (format: Format, ...of: Parameters<Writer>) => string = (format, document, messages, locale) =>
  writers[format](document, messages, locale)
