// The memory of `gradebook` for a large class, from the ZIP of a platform to the feedback.

import { mkdir, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { execa } from 'execa'
import { rootFolder } from '../../../src/base/root.ts'
import { packSubmission } from '../../../src/grading/submission/seal.ts'
import { submissionSchema } from '../../../src/grading/submission/submission.ts'
import { journalOf, newKey, regraded } from '../../grading/handed-in.ts'
import { writeZip } from '../../grading/zip.ts'
import { makeToolEnvironment, programFile } from '../program.ts'
import type { BenchRow } from './measure.ts'

const students = 2000
const folder = join(rootFolder, '.cache', 'bench-gradebook')

/** Copies of a real hand-in of a whole course. With other seeds, some checks fail and need a cause. */
const writeClass = async (): Promise<void> => {
  const [, body = ''] = gunzipSync(
    await readFile(join(rootFolder, 'test/fixtures/released/submission-1-solved.quorate'))
  )
    .toString()
    .split('\n')
  const real = submissionSchema.parse(JSON.parse(body))
  const machines = new RegExp((await regraded(real)).fingerprints.machines.join('|'), 'g')
  const looks = JSON.stringify(real.looks)
  const events = real.journal
    .trim()
    .split('\n')
    .map((line) => {
      const { previous: _, ...event } = JSON.parse(line)
      return event
    })
  const entries = Array.from({ length: students }, (_, number) => {
    const id = String(number).padStart(8, '0')
    const journal = journalOf([
      { at: events[0].at, event: 'lab-destroyed', id },
      ...events.map((event) => (event.id === real.lab.id ? { ...event, id } : event))
    ])
    const own = {
      student: id,
      seed: id,
      lab: { ...real.lab, id },
      journal,
      looks: JSON.parse(looks.replace(machines, (machine) => id + machine.slice(8)))
    }
    return [`sample_${number}_${number}_all.quorate`, packSubmission({ ...real, ...own }, newKey())] as const
  })
  await mkdir(folder, { recursive: true })
  await writeZip(join(folder, 'all.zip'), entries)
}

/** The peak of `resourceUsage` would include this process, from which the program is forked. */
const reportPeak =
  "data:text/javascript,import fs from 'node:fs'; process.on('exit', () => console.error(fs.readFileSync('/proc/self/status', 'utf8')))"

const measurePeak = async (): Promise<number> => {
  const command = ['gradebook', 'all.zip', '--out', 'class.csv', '--html', 'class.html', '--feedback', 'feedback.zip']
  const { stderr, exitCode = 2 } = await execa(process.execPath, ['--import', reportPeak, programFile, ...command], {
    cwd: folder,
    reject: false,
    env: makeToolEnvironment('bench-home')
  })
  if (exitCode > 1 || !stderr.includes(`${students} submissions graded`)) throw new Error(stderr.slice(-1000))
  return (Number([...stderr.matchAll(/VmHWM:\s*(\d+)/g)].at(-1)?.[1]) * 1024) / 1e6
}

export const gradebookRow: BenchRow = {
  what: `memory of gradebook for a ZIP of ${students} submissions, with feedback`,
  unit: 'MB',
  budget: 400,
  runs: 1,
  isLong: true,
  isOnlyByName: true,
  before: writeClass,
  run: measurePeak,
  after: () => rm(folder, { recursive: true }),
  needsLab: false
}
