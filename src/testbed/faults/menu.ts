// This module lists the faults that a learner can cause on the real controllers, and their victims.

import { callError, environmentError } from '../../base/errors.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Course } from '../../course/course.ts'
import { requireDrillItem } from '../../course/drills/drills.ts'
import type { ExperimentStep } from '../../course/schema/check.ts'
import { faults as en } from '../../i18n/en/faults.ts'
import type { Locale } from '../../i18n/messages.ts'
import { faults as zhCN } from '../../i18n/zh-CN/faults.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { type ClusterState, listHolders } from '../live/cluster-state.ts'
import type { LiveState } from '../live/live-state.ts'

/** The engine causes these faults, so every course has them. Other faults are scripts of the course's experiments. */
const machineFaults = ['hang', 'switch-off', 'break-bmc', 'power-cut'] as const

export interface MenuFault {
  readonly id: string
  readonly title: Readonly<Record<Locale, string>>
  readonly hasVictim: boolean
  readonly cause: (typeof machineFaults)[number] | readonly ExperimentStep[]
}

/** @param liveState hides the faults of services that are installed nowhere */
export const listFaults = ({ menuFaults = [] }: Course, liveState?: LiveState): readonly MenuFault[] => {
  const ofCourse = menuFaults.flatMap(({ id, menu, inject: ofExperiments }) => {
    const inject = menu?.inject ?? ofExperiments
    const needs = menu?.needs
    const isInstalled =
      needs === undefined ||
      liveState === undefined ||
      Object.values(liveState.nodes).some(
        (node) =>
          node.kind !== 'unseen' && node.sample !== undefined && node.sample.machine.services[needs].kind !== 'absent'
      )
    const hasVictim = inject.some(({ on }) => typeof on === 'object' && 'kept' in on)
    return menu && isInstalled ? { id, title: menu.title, hasVictim, cause: inject, needs } : []
  })
  const ofMachines = machineFaults.map((id) => ({
    id,
    title: { en: en.machineFaults[id], 'zh-CN': zhCN.machineFaults[id] },
    hasVictim: id !== 'power-cut',
    cause: id
  }))
  return [...ofCourse.filter(({ needs }) => !needs), ...ofMachines, ...ofCourse.filter(({ needs }) => needs)]
}

const victimNames = [...nodeNames, 'holder', 'writer'] as const

/** A victim is a controller, the holder of the VIP, or the controller whose database gets the writes. */
export type VictimName = (typeof victimNames)[number]

export interface FaultOrder {
  readonly fault: MenuFault
  readonly victim: VictimName | undefined
}

/** @throws call errors for an unknown name, and for a victim that is missing or needless */
export const parseFaultOrder = (faults: readonly MenuFault[], id: string, victim: string | undefined): FaultOrder => {
  const fault = requireDrillItem('fault', faults, id)
  const found = victimNames.find((name) => name === victim)
  if (fault.hasVictim ? found === undefined : victim !== undefined)
    throw callError('fault-victim', { fault: id, known: fault.hasVictim ? victimNames.join(', ') : undefined })
  return { fault, victim: found }
}

/** Finds the controller that has a role now. */
export const findVictim = (name: VictimName, state: ClusterState): NodeName | undefined =>
  name === 'holder' ? listHolders(state)[0] : name === 'writer' ? state.writers[0] : name

/** @throws environment error `fault-no-role` */
export const requireVictim = (name: VictimName, state: ClusterState): NodeName => {
  const victim = findVictim(name, state)
  if (victim === undefined) throw environmentError('fault-no-role', { isWriter: name === 'writer' })
  return victim
}

/** Names a fault with the role of its victim, because the outage depends on that role, and not on the controller. */
export const nameMeasurement = (id: string, victim: NodeName | undefined, state: ClusterState): string =>
  [id, ...(['holder', 'writer'] as const).filter((role) => victim && findVictim(role, state) === victim)].join('.')

/** Faults are a help, so an exam and a challenge have none. @throws call error `fault-refused` */
export const requireFreeHelp = (study: Study): void => {
  if (study.workspace.rules.help !== 'free') throw callError('fault-refused', {})
}
