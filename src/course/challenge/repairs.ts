// This module lists the mistakes that a repair may begin with, and the complaints that the learner gets about them.

import { nodeNames } from '../../base/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Complaint, LabFile, MistakeDefinition } from '../schema/lab.ts'

export interface Repair extends MistakeDefinition {
  readonly complaint?: Complaint
  /** The script runs on one controller after the other, so that a cluster survives the restarts in it. */
  readonly isMadeInTurn?: boolean
}

/** Lists the mistakes for repairs, in the order in which they can be made together. */
export const listRepairs = ({ mistakes, repairs = [] }: Pick<LabFile, 'mistakes' | 'repairs'>): readonly Repair[] =>
  mistakes.flatMap((mistake) =>
    repairs.flatMap((entry): Repair | [] => {
      if (typeof entry === 'string') return entry === mistake.name ? mistake : []
      if (entry.everywhere.includes(mistake.name))
        return { ...mistake, on: [...nodeNames], isMadeInTurn: true, complaint: entry }
      return entry.mistakes.includes(mistake.name) ? { ...mistake, complaint: entry } : []
    })
  )

/** Mistakes with the same symptom give one complaint. */
export const listComplaints = (repairs: readonly Repair[]): readonly Complaint[] => [
  ...new Set(repairs.flatMap(({ complaint }) => complaint ?? []))
]

/** Returns Markdown that still has the placeholders of the learner's values. */
export const formatComplaints = (complaints: readonly Complaint[], { locale, messages }: Language): string =>
  complaints
    .map(
      ({ complaint, command }) =>
        `${complaint[locale].trim()}\n\n${messages.challenge.complaint.howToSee}\n\n\`\`\`sh controller1\n${command}\n\`\`\`\n`
    )
    .join('\n')
