// What a learner should know about this machine before a grade begins, while there is time to mend it.

import { hostServices } from '../../common/topology.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import { servicesOfCheck, servicesOfSteps } from '../../course/used-services.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Testbed } from '../../lab/store/testbed.ts'

/** Names the programs that overload this machine, and the taken ports that these labs need. */
export const findHostWarnings = async (
  { host }: Testbed,
  labs: readonly CourseLab[],
  { handIn, check }: Messages
): Promise<{ readonly isBusy: boolean; readonly lines: readonly string[] }> => {
  const [programs, services] = await Promise.all([host?.findBusyPrograms?.(), host?.readServices()])
  const used = labs
    .flatMap(({ checks }) => checks)
    .flatMap((definition) =>
      isExperiment(definition) ? servicesOfSteps(definition, definition.experiment) : servicesOfCheck(definition)
    )
  const ports = hostServices
    .filter((service) => used.includes(service) && services?.blocked?.includes(service))
    .map((service) => handIn.portTaken(check.experiment.troubles[`${service}-port`]))
  const busy = programs === undefined ? [] : [handIn.busy(check.list(programs.map(handIn.busyProgram)))]
  return { isBusy: programs !== undefined, lines: [...ports, ...busy] }
}
