import { type CourseLab, listNeededLabs } from '../../course/course.ts'
import type { ProofPart } from '../../i18n/subjects/proofs.ts'
import { findSnapshot, untouched } from '../../progress/snapshots/snapshot-names.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { deleteSnapshot, requireAllServices, restoreSnapshot, saveSnapshot } from '../../testbed/snapshots/snapshots.ts'
import { solveSideBySide } from '../../testbed/solving/side-by-side.ts'
import { applySolution } from '../../testbed/solving/solve.ts'
import { type ProofContext, passesChecks } from './observe.ts'
import { hashValue } from './recording/digests.ts'
import { readSolutionInput } from './recording/inputs.ts'
import { stampInputs } from './recording/stamps.ts'

/** The snapshots of `verify` have this prefix, which learners cannot use in names. */
const ownPrefix = 'verify/'

const beforeProving = `${ownPrefix}before`

/** Points of solutions that have changed are never used again, and would fill the disk. */
const maxPoints = 24

export type OnPart = (lab: CourseLab, part: ProofPart) => void

/** Brings the controllers to points at which some labs are solved, and keeps a snapshot of each point. */
export class Checkpoints {
  readonly #context: Omit<ProofContext, 'onPart'>
  readonly #onPart: OnPart
  /** A rollback may create controllers anew. */
  #open: Testbed
  /** This time was spent on solving labs to reach points. */
  buildingMs = 0

  constructor(context: Omit<ProofContext, 'onPart'>, onPart: OnPart) {
    this.#context = context
    this.#onPart = onPart
    this.#open = context.open
  }

  /** Returns the context for a lab's proof, which is valid until the next rollback. */
  contextFor(lab: CourseLab): ProofContext {
    return { ...this.#context, open: this.#open, onPart: (part) => this.#onPart(lab, part) }
  }

  /** Saves the controllers, on which these labs are solved. */
  async save(solved: readonly CourseLab[]): Promise<void> {
    const name = await this.#nameOf(solved)
    await this.#delete(name)
    await this.#save(name)
    const points = this.#open.manifest.snapshots.filter(
      (point) => point.name.startsWith(ownPrefix) && point.name !== beforeProving
    )
    for (const oldest of points.slice(0, -maxPoints)) await this.#delete(oldest.name)
    // A cluster may have to form again after all its members were frozen for the snapshot.
    for (const lab of solved.slice(-1)) await passesChecks(this.contextFor(lab), lab)
  }

  /**
   * Rolls back to the nearest point, and solves the labs that are missing there.
   * @returns whether a rollback alone was enough
   */
  async reach(solved: readonly CourseLab[]): Promise<boolean> {
    const { study, job } = this.#context
    const candidates = solved.flatMap((lab, at) => [
      solved.slice(0, at + 1),
      [...listNeededLabs(study.course, lab), lab]
    ])
    let nearest: readonly CourseLab[] = []
    for (const labs of candidates) {
      if (labs.length > nearest.length && this.#has(await this.#nameOf(labs))) nearest = labs
    }
    await this.#restore(await this.#nameOf(nearest))
    const missing = solved.filter((lab) => !nearest.includes(lab))
    const began = performance.now()
    // With the point before the last lab, a change of that lab's solution does not build the other labs again.
    const groups = this.#context.records ? [missing.slice(0, -1), missing.slice(-1)] : [missing]
    let reached = nearest
    for (const group of groups.filter((labs) => labs.length > 0)) {
      await solveSideBySide(group, (lab, turns) => {
        const onTask = (name: string): void => this.#onPart(lab, { kind: 'solve', name })
        return applySolution(this.#open, lab, study.values, job, { onTask, turns, isForStart: true })
      })
      // A snapshot directly after the solution can lack a new queue, which RabbitMQ has not written to its disk yet.
      const needed = group.flatMap((lab) => listNeededLabs(study.course, lab))
      for (const lab of group.filter((last) => !needed.includes(last))) await passesChecks(this.contextFor(lab), lab)
      reached = solved.filter((lab) => reached.includes(lab) || group.includes(lab))
      await this.save(reached)
    }
    this.buildingMs += performance.now() - began
    return missing.length === 0
  }

  /**
   * Runs a proof on somebody's own controllers, and then restores them. `keeps` leaves the points for the next proof.
   */
  async borrow(prove: () => Promise<void>, { keeps }: { readonly keeps: boolean }): Promise<void> {
    // An interrupted proof may have left this snapshot.
    if (!this.#has(beforeProving)) await this.#save(beforeProving)
    await prove()
    await this.#restore(beforeProving)
    for (const { name } of this.#open.manifest.snapshots) {
      if (keeps ? name === beforeProving : name.startsWith(ownPrefix)) await this.#delete(name)
    }
  }

  /** The name has a digest of the solutions, so an earlier proof's snapshot is used only for unchanged solutions. */
  async #nameOf(solved: readonly CourseLab[]): Promise<string> {
    const last = solved.at(-1)
    if (last === undefined) return untouched
    const solutions = stampInputs(await Promise.all(solved.map(readSolutionInput)), this.#context.study.values)
    return `${ownPrefix}${last.id}-${hashValue(solutions).slice(0, 8)}`
  }

  #has(name: string): boolean {
    return this.#open.manifest.snapshots.some((snapshot) => snapshot.name === name)
  }

  async #save(name: string): Promise<void> {
    this.#open = { ...this.#open, manifest: await saveSnapshot(this.#open, name, this.#context.job) }
  }

  async #restore(name: string): Promise<void> {
    const snapshot = findSnapshot(this.#open.manifest, name)
    this.#open = requireAllServices(await restoreSnapshot(this.#open, snapshot, this.#context.job))
  }

  async #delete(name: string): Promise<void> {
    if (!this.#has(name)) return
    const snapshot = findSnapshot(this.#open.manifest, name)
    this.#open = { ...this.#open, manifest: await deleteSnapshot(this.#open, snapshot, this.#context.job) }
  }
}
