// This module plants the mistakes that a learner has to find: those of a repair, and the defects of a lab.

import { join } from 'node:path'
import { readText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { rootFolder } from '../../base/root.ts'
import { nodeNames } from '../../base/topology.ts'
import type { Repair } from '../../course/challenge/repairs.ts'
import type { CourseLab } from '../../course/course.ts'
import { drawDefects } from '../../course/defects.ts'
import { getMistakeScript } from '../../course/scripts.ts'
import type { Values } from '../../course/variables.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { runScript, runText } from './run-script.ts'

/** The mark is a file on the controllers, so that it comes and goes with snapshots. */
const markOfDefects = ({ id }: CourseLab): string => `/var/lib/quorate/defects-${id}`

/** Tells whether a lab has defects that these controllers have never had. */
export const lacksDefects = async ({ controllers }: Testbed, lab: CourseLab, signal: AbortSignal): Promise<boolean> =>
  lab.defects !== undefined &&
  (await controllers.exec(nodeNames[0], ['test', '-e', markOfDefects(lab)], { signal })).exitCode !== 0

/** Runs the scripts of mistakes. The learner has to find them, so an error message names only the lab. */
export const makeMistakes = async (
  open: Testbed,
  lab: CourseLab,
  mistakes: readonly Repair[],
  values: Values,
  { signal }: Job
): Promise<void> => {
  for (const { name, on, isMadeInTurn } of mistakes) {
    const script = await readText(getMistakeScript(lab, name))
    for (const nodes of isMadeInTurn ? on.map((node) => [node]) : [on])
      await runText(open, lab.id, script, nodes, values, signal)
  }
}

/** Makes mistakes for a learner, and leaves no time of a file that points to them. The services' logs stay. */
export const plantMistakes = async (
  open: Testbed,
  lab: CourseLab,
  mistakes: readonly Repair[],
  values: Values,
  job: Job
): Promise<void> => {
  await makeMistakes(open, lab, mistakes, values, job)
  await runScript(open, join(rootFolder, 'src/testbed/solving/renew-files.sh'), nodeNames, values, job.signal)
}

/** Plants the drawn defects of a lab, unless these controllers have had them. */
export const makeDefects = async (open: Testbed, lab: CourseLab, values: Values, job: Job): Promise<void> => {
  if (!(await lacksDefects(open, lab, job.signal))) return
  await plantMistakes(open, lab, drawDefects(lab, values), values, job)
  await runText(open, lab.id, `install -D -m 644 /dev/null ${markOfDefects(lab)}`, nodeNames, values, job.signal)
}
