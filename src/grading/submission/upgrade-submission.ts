// This module upgrades old submissions in memory. A learner cannot hand in again, because the controllers are gone.

import { mapNodes } from '../../base/topology.ts'
import { isAtLeast } from '../../base/version.ts'
import { upgradeOutput } from '../../probes/upgrade-output.ts'
import { parseJournal, type SubmittedJournal } from '../../progress/journal/journal.ts'
import { upgradeJournal } from '../../progress/journal/upgrade-journal.ts'
import type { RecordedProbeRun } from '../../testbed/inspect/facts-reader.ts'
import type { Submission } from './submission.ts'

const addedIn04 = [
  'keystone.log',
  'keystone.connections',
  'keystone.validity',
  'placement.log',
  'placement.validity',
  'cinder.log',
  'cinder.connections'
]

const addedIn05 = ['prometheus.problems']

/** Checks need these sections today, but the listed version of Quorate did not have them. */
const waivedSections: ReadonlyMap<string, readonly string[]> = new Map([
  ['0.1.0', ['corosync.validation', 'haproxy.clients', 'pacemaker.addresses']],
  ['0.2.0', [...addedIn04, ...addedIn05]],
  ['0.3.0', [...addedIn04, ...addedIn05]],
  ['0.4.0', addedIn05]
])

const upgradeProbeRun = (run: Submission['looks'][number], quorate: string) => {
  const lacksServices = run.sections.includes('host.units') && !run.sections.includes('host.services')
  return {
    at: run.at,
    sections: lacksServices ? [...run.sections, 'host.services'] : run.sections,
    waivedSections: waivedSections.get(quorate) ?? [],
    nodes: mapNodes((node) => {
      const reply = run.nodes[node]
      return 'output' in reply ? { ...reply, output: upgradeOutput(reply.output, reply.nonce) } : reply
    })
  } satisfies RecordedProbeRun
}

/** The caller checks the signature first, because the signature covers the old form. */
export const upgradeSubmission = (submission: Submission): Submission =>
  isAtLeast(submission.quorate, '0.9.0')
    ? submission
    : { ...submission, looks: submission.looks.map((run) => upgradeProbeRun(run, submission.quorate)) }

/**
 * Checks the hashes of a submission's journal, and then upgrades its lines. Only grading needs this step, which is slow
 * for a long journal.
 * @throws if a line is not valid
 */
export const readSubmittedJournal = ({ journal }: Submission): SubmittedJournal => {
  const chained = parseJournal(journal)
  return { ...chained, lines: upgradeJournal(chained.lines) }
}
