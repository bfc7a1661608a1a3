import { environmentError, QuorateError } from '../../base/errors.ts'
import { nodeNames } from '../../base/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import type { CliContext } from '../context.ts'

/**
 * Gives the controllers the packages of a lab, as the UI does when it opens the lab. A failure does not end
 * the command, because a learner can read and check without the packages.
 * @returns the text for the learner after a failure
 */
export const tryProvidingPackages = async (context: CliContext, lab: CourseLab): Promise<string | undefined> => {
  const { job, messages } = context
  if (lab.packages.length === 0) return undefined
  // These modules are loaded late, because most labs have no packages of their own.
  const { withTestbed } = await import('../../testbed/machines/session.ts')
  const { findUnstockedNodes, providePackages } = await import('../../testbed/solving/packages.ts')
  try {
    const lacking = await withTestbed(context.lab, 'to-read', job, async ({ controllers }) => {
      const isOn = (await controllers.inspect()).some(({ state }) => state === 'running')
      if (!isOn) throw environmentError('controllers-not-running', { nodes: nodeNames.join(', ') })
      return findUnstockedNodes(controllers, lab)
    })
    if (lacking.length === 0) return undefined
    await withTestbed(context.lab, 'exclusively', job, (open) => providePackages(open, lab, job))
    context.remark(messages.cli.packages(lab.id))
    return undefined
  } catch (error) {
    if (!(error instanceof QuorateError) || job.signal.aborted) throw error
    const { message, fix } = error.render(messages)
    return `${messages.cli.sentences([message, fix])}\n${messages.cli.packagesLater(lab.id)}`
  }
}
