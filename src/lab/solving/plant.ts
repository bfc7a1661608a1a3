import type { Job } from '../../common/job.ts'
import { nodeNames } from '../../common/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import { drawDefects } from '../../course/defects.ts'
import type { MistakeDefinition } from '../../course/schema/lab.ts'
import { getMistakeScript } from '../../course/scripts.ts'
import type { Values } from '../../course/variables.ts'
import { readText } from '../../text/read-text.ts'
import type { Testbed } from '../store/testbed.ts'
import { runText } from './run-script.ts'

/** The mark is a file on the controllers, so that it comes and goes with snapshots. */
const markOfDefects = ({ id }: CourseLab): string => `/var/lib/quorate/defects-${id}`

/** Tells whether a lab has defects that these controllers have never had. */
export const lacksDefects = async ({ controllers }: Testbed, lab: CourseLab, signal: AbortSignal): Promise<boolean> =>
  lab.defects !== undefined &&
  (await controllers.exec(nodeNames[0], ['test', '-e', markOfDefects(lab)], { signal })).exitCode !== 0

/** Makes mistakes for the learner to find, so an error message names only the lab. */
export const makeMistakes = async (
  open: Testbed,
  lab: CourseLab,
  mistakes: readonly MistakeDefinition[],
  values: Values,
  { signal }: Job
): Promise<void> => {
  for (const { name, on } of mistakes)
    await runText(open, lab.id, await readText(getMistakeScript(lab, name)), on, values, signal)
}

/** Makes the drawn defects of a lab, unless these controllers have had them. */
export const makeDefects = async (open: Testbed, lab: CourseLab, values: Values, job: Job): Promise<void> => {
  if (!(await lacksDefects(open, lab, job.signal))) return
  await makeMistakes(open, lab, drawDefects(lab, values), values, job)
  await runText(open, lab.id, `install -D -m 644 /dev/null ${markOfDefects(lab)}`, nodeNames, values, job.signal)
}
