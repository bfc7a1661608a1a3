import { stripControl } from '../../base/text/control.ts'
import type { ReadFile } from '../../base/text/decode.ts'
import type { CliContext } from '../context.ts'

/** A file that is not Unicode may be misread. The remark quotes some words, so that the user can see such a mistake. */
export const remarkOnEncodings = ({ messages, remark }: CliContext, files: readonly (ReadFile | undefined)[]): void => {
  for (const file of files)
    if (file?.guessed !== undefined) remark(stripControl(messages.grade.encoding({ file: file.path, ...file.guessed })))
}
