import { splitLines } from '../../probe.ts'
import { configurationFile } from './configuration.ts'
import type { LogLine } from './log.ts'

/** Corosync also reads its key when it tests its file. A missing or short key is no fault of the file. */
export const isAboutKey = (text: string): boolean => /^Could (?:not open|not read|only read) /.test(text)

/** Finds the first error since the last start. Later errors are often its consequences. */
export const findFirstError = (log: readonly LogLine[]): string | undefined => {
  const start = log.findLastIndex(({ text }) => / starting up$/.test(text.trimEnd()))
  return listCorosyncErrors(
    log
      .slice(start + 1)
      .map(({ text }) => text)
      .join('\n')
  )[0]
}

/** Lists the errors in the output or log of corosync, without time and process. */
export const listCorosyncErrors = (output: string): readonly string[] =>
  splitLines(output).flatMap((line) => {
    // The parser of the file says where an error is, and not how serious it is.
    const parsed = /parser error: (.{1,300})$/.exec(line)?.[1]?.replace('/dev/stdin', configurationFile)
    const text = parsed ?? / (?:error|emerg|alert|crit) +\[[A-Z]+ *\] +(.{1,300})$/.exec(line)?.[1]
    return text === undefined || text.includes('exiting with status') ? [] : [text]
  })
