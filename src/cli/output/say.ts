import { wrapIndented } from '../../render/terminal/wrap.ts'
import type { CliContext } from '../context.ts'

/** Writes remarks. In a terminal, the lines break between words. */
export const sayWrapped = ({ remark, interactive, columns }: CliContext, ...lines: readonly string[]): void => {
  for (const line of lines) remark(interactive ? wrapIndented(line, columns).join('\n') : line)
}
