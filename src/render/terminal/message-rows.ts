import { stripControl } from '../../base/text/control.ts'
import type { Locale } from '../../i18n/messages.ts'
import type { Paint } from './paint.ts'
import { wrapText } from './wrap.ts'

/** Lays out each message below its time. Lines keep their indentation. */
export const layOutMessages = (
  messages: readonly { readonly at: string; readonly text: string }[],
  { locale, paint, columns }: { readonly locale: Locale; readonly paint: Paint; readonly columns: number },
  timeZone: string | undefined
): readonly string[] =>
  messages.flatMap(({ at, text }) => [
    paint('accent', new Date(at).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'long', timeZone })),
    ...stripControl(text)
      .split('\n')
      .flatMap((line) => {
        const indent = ' '.repeat(Math.min(line.length - line.trimStart().length, columns >> 1))
        return line.trim() === ''
          ? ['']
          : wrapText(line.trimStart(), columns - indent.length).map((row) => indent + row)
      }),
    ''
  ])
