import type { Cost } from '../../engine/definition.ts'
import type { DoctorFinding } from '../../engine/engine.ts'
import { type EngineKind, engines } from '../../engine/engines.ts'
import type { Damage } from '../../probe/live/damage.ts'
import type { LostTestbed } from './lost.ts'
import type { StatusDocument } from './status.ts'

/** A step of the setup; steps are done in the order of the plan. */
export type PlanItem =
  /** Ask for root, once: for the packages, the engine, and the user's right to use it. */
  | { readonly kind: 'root' }
  | { readonly kind: 'packages'; readonly names: string; readonly cost: Cost }
  /** Start the engine, and create what labs need there. */
  | { readonly kind: 'engine' }
  /** Build or download what controllers are made from. `from` is the host that the packages come from, where it is known. */
  | { readonly kind: 'image'; readonly cost: Cost; readonly from?: string }
  | { readonly kind: 'controllers'; readonly cost: Cost }
  | { readonly kind: 'start' }

/** The state of this machine, and the steps until its controllers run. */
export interface Survey {
  readonly engine: EngineKind
  readonly findings: readonly DoctorFinding[]
  readonly plan: readonly PlanItem[]
  readonly damage?: readonly Damage[]
  readonly lost?: readonly LostTestbed[]
  readonly isFirstStart?: boolean
}

/** Whether `doctor --fix` is to put it right. */
export const needsFix = ({ level, fixable }: DoctorFinding): boolean => level !== 'ok' && fixable

/** The findings that forbid installing anything. An engine that is installed may still be started, for example to free its disk. */
export const findBlockers = (engine: EngineKind, findings: readonly DoctorFinding[]): readonly DoctorFinding[] => {
  const { requirements, packages } = engines[engine].findings
  const ofPackages = findings.filter(({ id }) => packages.includes(id))
  const isInstalled = ofPackages.length > 0 && ofPackages.every(({ level }) => level !== 'error')
  return isInstalled ? [] : findings.filter(({ id, level }) => level === 'error' && requirements.includes(id))
}

/**
 * The steps of the setup. An engine that does not answer yet cannot say whether it has an image: then it has none.
 * @param wasRestarted this machine was restarted while the controllers ran
 */
export const planSetup = (
  engine: EngineKind,
  findings: readonly DoctorFinding[],
  lab: StatusDocument['lab'],
  wasRestarted = false
): readonly PlanItem[] => {
  const { costs, findings: ids } = engines[engine]
  const toFix = findings.filter(needsFix)
  // The programs that build an image are not needed where there is one: then they are missing with a warning only.
  const names = toFix.flatMap(({ id, level, detail }) =>
    ids.packages.includes(id) && level === 'error' && detail ? [detail] : []
  )
  const hasImage = findings.some(({ id, level }) => id === ids.image && level === 'ok')
  const from = findings.find(({ id }) => id === ids.mirror)?.detail
  const isAbsent = lab === 'absent'
  // A lab that exists is started without a password, unless the engine itself needs root.
  const needsRoot = toFix.some((one) => one.needsRoot && (isAbsent || one.level === 'error'))
  return [
    ...(needsRoot ? [{ kind: 'root' } as const] : []),
    ...(names.length > 0 ? [{ kind: 'packages', names: names.join(' '), cost: costs.packages } as const] : []),
    ...(toFix.some(({ id }) => ids.engine.includes(id)) ? [{ kind: 'engine' } as const] : []),
    ...(isAbsent && !hasImage
      ? [{ kind: 'image', cost: costs.image, ...(from === undefined ? {} : { from }) } as const]
      : []),
    ...(isAbsent ? [{ kind: 'controllers', cost: costs.controllers } as const] : []),
    ...(lab === 'stopped' || lab === 'partial' || wasRestarted ? [{ kind: 'start' } as const] : [])
  ]
}

/**
 * The next step that the setup offers. `ready`: the controllers run; `blocked`: the person has to put something right first;
 * `start`: the controllers only have to be started; `install`: there is more to do.
 */
export type NextStep = 'ready' | 'blocked' | 'start' | 'install'

/** The next step that the setup offers. Where the controllers run, no problem of the machine blocks anything. */
export const chooseNextStep = ({ findings, plan }: Survey): NextStep => {
  const has = (...kinds: readonly PlanItem['kind'][]): boolean => plan.some(({ kind }) => kinds.includes(kind))
  const isInstalling = has('root', 'packages', 'image', 'controllers')
  if (!isInstalling && !has('start')) return 'ready'
  if (findings.some(({ level, fixable }) => level === 'error' && !fixable)) return 'blocked'
  return isInstalling ? 'install' : 'start'
}
