import { stripControl } from '../../base/text/control.ts'
import { parseRoster, type Roster } from '../../grading/gradebook/roster.ts'
import { readTables } from '../../grading/table/table-file.ts'
import type { CliContext } from '../context.ts'
import { remarkOnEncodings } from '../output/encoding.ts'

interface RosterOptions {
  readonly roster?: string
  readonly studentColumn?: string
}

/** Reads the roster of `--roster`, if it is given. Remarks name a guessed encoding and the rows that are left out. */
export const loadRoster = async (context: CliContext, options: RosterOptions): Promise<Roster | undefined> => {
  if (options.roster === undefined) return undefined
  const tables = await readTables(options.roster, context.job.signal)
  remarkOnEncodings(context, tables)
  const roster = parseRoster(tables, options.studentColumn)
  if (roster.leftOut)
    context.remark(stripControl(context.messages.grade.leftOut({ file: roster.path, lines: roster.leftOut })))
  return roster
}
