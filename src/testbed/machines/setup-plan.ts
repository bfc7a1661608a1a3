import type { Cost } from '../../engines/definition.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import { type EngineKind, engines } from '../../engines/engines.ts'
import type { Damage } from '../../i18n/subjects/controllers.ts'
import type { LostTestbed } from './lost.ts'
import type { StatusDocument } from './status.ts'

/** The steps of the setup are done in the order of the plan. */
export type PlanItem =
  /** This step asks for root once: for the packages, the engine, and the user's right to use the engine. */
  | { readonly kind: 'root' }
  | { readonly kind: 'packages'; readonly names: string; readonly cost: Cost }
  /** This step starts the engine, and creates what testbeds need there. */
  | { readonly kind: 'engine' }
  /** This step builds or downloads the image. `from` is the host that the packages come from, if it is known. */
  | { readonly kind: 'image'; readonly cost: Cost; readonly from?: string }
  | { readonly kind: 'controllers'; readonly cost: Cost }
  | { readonly kind: 'start' }

/** A survey has the state of this machine, and the steps until its controllers run. */
export interface Survey {
  readonly engine: EngineKind
  readonly findings: readonly DoctorFinding[]
  readonly plan: readonly PlanItem[]
  readonly damage?: readonly Damage[]
  readonly lost?: readonly LostTestbed[]
  readonly isFirstStart?: boolean
}

/** Tells whether `doctor --fix` is to put a finding right. */
export const needsFix = ({ level, fixable }: DoctorFinding): boolean => level !== 'ok' && fixable

/** Finds the findings that forbid installing anything. An installed engine may still start, say to free its disk. */
export const findBlockers = (engine: EngineKind, findings: readonly DoctorFinding[]): readonly DoctorFinding[] => {
  const { requirements, packages } = engines[engine].findings
  const ofPackages = findings.filter(({ id }) => packages.includes(id))
  const isInstalled = ofPackages.length > 0 && ofPackages.every(({ level }) => level !== 'error')
  return isInstalled ? [] : findings.filter(({ id, level }) => level === 'error' && requirements.includes(id))
}

/** Plans the steps of the setup. An engine that does not answer yet counts as having no image. */
export const planSetup = (
  engine: EngineKind,
  findings: readonly DoctorFinding[],
  lab: StatusDocument['lab'],
  wasRestarted = false
): readonly PlanItem[] => {
  const { costs, findings: ids } = engines[engine]
  const toFix = findings.filter(needsFix)
  // The programs that build an image are not needed if an image exists. Their absence is then only a warning.
  const names = toFix.flatMap(({ id, level, detail }) =>
    ids.packages.includes(id) && level === 'error' && detail ? [detail] : []
  )
  const hasImage = findings.some(({ id, level }) => id === ids.image && level === 'ok')
  const from = findings.find(({ id }) => id === ids.mirror)?.detail
  const isAbsent = lab === 'absent'
  // A testbed that exists is started without a password, unless the engine itself needs root.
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
 * With `ready`, the controllers run. With `blocked`, the person has to put something right first. With `start`, the
 * controllers only have to be started. With `install`, there is more to do.
 */
export type NextStep = 'ready' | 'blocked' | 'start' | 'install'

/** Chooses the step that the setup offers. If the controllers run, no problem of the machine blocks anything. */
export const chooseNextStep = ({ findings, plan }: Survey): NextStep => {
  const has = (...kinds: readonly PlanItem['kind'][]): boolean => plan.some(({ kind }) => kinds.includes(kind))
  const isInstalling = has('root', 'packages', 'image', 'controllers')
  if (!isInstalling && !has('start')) return 'ready'
  if (findings.some(({ level, fixable }) => level === 'error' && !fixable)) return 'blocked'
  return isInstalling ? 'install' : 'start'
}
