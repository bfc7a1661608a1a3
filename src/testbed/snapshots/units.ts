// This module starts the services that ran when the controllers were saved, and that their boot does not start.

import type { Job } from '../../base/job.ts'
import type { NodeName } from '../../base/topology.ts'
import type { StartedAgain } from '../../i18n/subjects/controllers.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { parseWorkspaceId } from '../../progress/store/workspace-id.ts'

/** systemd says this about a service that does not run. */
interface Unit {
  readonly service: string
  /** Neither systemd nor Pacemaker is going to start the service. */
  readonly isLeft: boolean
  /** An agent of Pacemaker starts the service's program directly, so the unit stays inactive. */
  readonly isReplaced: boolean
  /** The state is a word such as `enabled`, `disabled` or `static`. */
  readonly fileState: string
}

/** The names come from a controller, and go into a script. */
const isUnitName = (service: string): boolean => /^\w[\w@:.\\-]{0,200}$/.test(service)

const quoted = (services: readonly string[]): string => services.map((service) => `'${service}.service'`).join(' ')

const question = (services: readonly string[]): string =>
  `systemctl show -p Id,ActiveState,SubState,UnitFileState,Job ${quoted(services)}
grep -Eso '<primitive [^>]*' /var/lib/pacemaker/cib/cib.xml || :`

/** @param hasPacemaker Pacemaker ran, and decides where its resources run */
export const parseUnits = (printed: string, hasPacemaker: boolean): readonly Unit[] => {
  const resources = hasPacemaker ? [...printed.matchAll(/^<primitive .*\btype="([^"]+?)(?:\.service)?"/gm)] : []
  return printed.split('\n\n').flatMap((block) => {
    const value = (key: string): string => new RegExp(`^${key}=(.*)$`, 'm').exec(block)?.[1] ?? ''
    const service = value('Id').replace(/\.service$/, '')
    const isOver = ['inactive', 'failed'].includes(value('ActiveState')) || value('SubState') === 'exited'
    const isReplaced = service === 'mariadb' && resources.some(([, type]) => type === 'galera')
    const isLeft = isOver && value('Job') === '' && !isReplaced && !resources.some(([, type]) => type === service)
    return isUnitName(service) ? { service, isLeft, isReplaced, fileState: value('UnitFileState') } : []
  })
}

const ask = async (testbed: Testbed, node: NodeName, script: string): Promise<string | undefined> => {
  using channel = await testbed.controllers.openChannel(node).catch(() => undefined)
  const answer = await channel?.ask(script, { milliseconds: 20_000 * getSlowness(testbed), bytes: 200_000 })
  return answer?.kind === 'output' ? answer.text : undefined
}

/** Other units, such as static units, are started on demand. So it is no news that they were down. */
const reasons: Readonly<Record<string, StartedAgain['why']>> = { disabled: 'not-enabled', enabled: 'stopped' }

/**
 * Makes a function that starts each missing service once, if nothing else will. That function returns the services that
 * it has started before and that have ended again, because it is no use waiting for them.
 * @param replaced gets the services whose units will not run, because Pacemaker runs their programs
 */
export const createStarter = (testbed: Testbed, hasPacemaker: boolean, job: Job, replaced: Set<string>) => {
  const tried = new Set<string>()
  return async (node: NodeName, missing: readonly string[]): Promise<readonly string[]> => {
    const names = missing.filter(isUnitName)
    const printed = names.length === 0 ? undefined : await ask(testbed, node, question(names))
    const units = parseUnits(printed ?? '', hasPacemaker)
    for (const { service, isReplaced } of units) if (isReplaced) replaced.add(service)
    const left = units.filter(({ isLeft }) => isLeft)
    const fresh = left.filter(({ service }) => !tried.has(`${node} ${service}`))
    // One call lets systemd keep the order. Members of a cluster wait for each other, so the call must not block.
    const start = `systemctl start --no-block ${quoted(fresh.map(({ service }) => service))} || :`
    if (fresh.length > 0 && (await ask(testbed, node, start)) !== undefined) {
      // In a challenge, the learner has to find out that a unit is not enabled.
      const isTold = job.onStartedAgain && parseWorkspaceId(testbed.manifest.workspace).kind !== 'challenge'
      for (const { service, fileState } of fresh) {
        tried.add(`${node} ${service}`)
        const why = reasons[fileState]
        if (isTold && why !== undefined) job.onStartedAgain?.({ node, service, why })
      }
    }
    return left.filter((unit) => !fresh.includes(unit)).map(({ service }) => service)
  }
}

const queuedStart = /<failure op_key="([\w.-]+)_start_0" node="([\w.-]+)"[^>]* exitreason="inactive"/g

/**
 * During a boot, systemd queues the start of a unit behind others, and Pacemaker 3.0.0 takes that for a failed start.
 * Pacemaker then bans the resource from that node, although the saved state had no ban. A unit that is really broken
 * fails again.
 */
export const clearQueuedStarts = async (testbed: Testbed, node: NodeName): Promise<void> => {
  const failures = (await ask(testbed, node, "crm_mon --output-as=xml | grep '<failure ' || :")) ?? ''
  for (const [, resource, where] of failures.matchAll(queuedStart))
    await ask(testbed, node, `crm_resource --cleanup --resource=${resource} --node=${where} --operation=start || :`)
}

/** Stops each of these services that only runs because it is enabled. */
export const stopEnabled = async (testbed: Testbed, node: NodeName, services: readonly string[]): Promise<void> => {
  const names = services.filter(isUnitName)
  if (names.length === 0) return
  const enabled = parseUnits((await ask(testbed, node, question(names))) ?? '', false)
    .filter(({ fileState }) => fileState === 'enabled')
    .map(({ service }) => service)
  if (enabled.length > 0) await ask(testbed, node, `systemctl stop ${quoted(enabled)} || :`)
}
