// A class starts these commands in its own containers.

import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { environmentError } from '../../../base/errors.ts'
import { gateSchema, runGate } from '../../../class/gate/server.ts'
import { inside } from '../../../class/names.ts'
import { listNewExamLines } from '../../../progress/journal/attempts.ts'
import { appendJournal, parseJournal, readAllLines } from '../../../progress/journal/journal.ts'
import { readJson } from '../../../progress/store/files.ts'
import { withTestbed } from '../../../testbed/machines/session.ts'
import type { CommandHandler } from '../../context.ts'

/** Runs `quorate class gate`, the process of a gate. */
export const gate: CommandHandler<[]> = async ({ job }) => {
  const settings = await readJson(inside.gateSettings, gateSchema)
  if (settings === undefined) throw environmentError('file-unreadable', { path: inside.gateSettings, detail: 'ENOENT' })
  await runGate(settings, inside.gateSocket, job.signal)
  return 0
}

/** Runs `quorate class hold`, which locks the testbed of a desk, says so, and keeps the lock until its input ends. */
export const hold: CommandHandler<[]> = ({ lab, job, print }) =>
  withTestbed({ ...lab, command: 'quorate class grade' }, 'exclusively', job, async () => {
    print('held')
    await once(process.stdin.resume(), 'end', { signal: job.signal })
    return 0
  })

/** Runs `quorate class note-exam` on a learner's own desk. The journal of the exam to add is on standard input. */
export const noteExam: CommandHandler<[]> = async ({ home }) => {
  const lines = listNewExamLines(await readAllLines(home), parseJournal(await text(process.stdin)).lines)
  await appendJournal(home, ...lines.map(({ previous: _, ...event }) => event))
  return 0
}
