// The commands that a class starts in its own containers.

import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { gateSchema, runGate } from '../../../class/gate/server.ts'
import { inside } from '../../../class/names.ts'
import { environmentError } from '../../../common/errors.ts'
import { withTestbed } from '../../../lab/machines/session.ts'
import { listNewExamLines } from '../../../lab/store/attempts.ts'
import { readJson } from '../../../lab/store/files.ts'
import { appendJournal, parseJournal, readAllLines } from '../../../lab/store/journal.ts'
import type { CommandHandler } from '../../context.ts'

/** `quorate class gate`: the process of a gate. */
export const gate: CommandHandler<[]> = async ({ job }) => {
  const settings = await readJson(inside.gateSettings, gateSchema)
  if (settings === undefined) throw environmentError('file-unreadable', { path: inside.gateSettings, detail: 'ENOENT' })
  await runGate(settings, inside.gateSocket, job.signal)
  return 0
}

/** `quorate class hold`: takes the lock of the lab in a desk, says so, and keeps it until its input ends. */
export const hold: CommandHandler<[]> = ({ lab, job, print }) =>
  withTestbed({ ...lab, command: 'quorate class grade' }, 'exclusively', job, async () => {
    print('held')
    await once(process.stdin.resume(), 'end', { signal: job.signal })
    return 0
  })

/** `quorate class note-exam`: on a learner's own desk, adds the exam whose journal is on standard input. */
export const noteExam: CommandHandler<[]> = async ({ home }) => {
  const lines = listNewExamLines(await readAllLines(home), parseJournal(await text(process.stdin)).lines)
  await appendJournal(home, ...lines.map(({ previous: _, ...event }) => event))
  return 0
}
