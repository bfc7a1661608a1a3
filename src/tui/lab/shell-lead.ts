import { rankFindings } from '../../checks/causes/rank.ts'
import { isOfShell, type ShellFinding } from '../../checks/judge/finding.ts'
import type { LabModel } from './useLabModel.ts'

/** Finds the refused command or the missing block on the page of a check, to which a key leads. */
export const findLead = ({ state, entries }: LabModel): ShellFinding | undefined => {
  const result = state.page === 'check' ? entries[state.check]?.result : undefined
  return result && rankFindings(result).find(isOfShell)
}
