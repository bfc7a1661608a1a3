import { type CourseLab, neededFor } from '../course/course.ts'
import { findSnapshot, untouched } from '../lab/snapshots/snapshot-names.ts'
import { deleteSnapshot, requireAllServices, restoreSnapshot, saveSnapshot } from '../lab/snapshots/snapshots.ts'
import type { OpenLab } from '../lab/store/open-lab.ts'
import { applySolution } from '../lab/study/solve.ts'
import { type ProofContext, passes } from './observe.ts'
import type { ProofPart } from './part.ts'
import { digest, digestOfSolution } from './recording/digests.ts'

/** Prefix for snapshots of `verify`, which learners cannot use in names. */
const ownPrefix = 'verify/'

const beforeProving = `${ownPrefix}before`

export type OnPart = (lab: CourseLab, part: ProofPart) => void

/** Brings the controllers to points at which some labs are solved, and keeps a snapshot of each. */
export class Checkpoints {
  readonly #context: Omit<ProofContext, 'onPart'>
  readonly #onPart: OnPart
  /** A rollback may create controllers anew. */
  #open: OpenLab

  constructor(context: Omit<ProofContext, 'onPart'>, onPart: OnPart) {
    this.#context = context
    this.#onPart = onPart
    this.#open = context.open
  }

  /** The context for a lab's proof, valid until the next rollback. */
  contextFor(lab: CourseLab): ProofContext {
    return { ...this.#context, open: this.#open, onPart: (part) => this.#onPart(lab, part) }
  }

  /** Saves the controllers, on which these labs are solved. */
  async save(solved: readonly CourseLab[]): Promise<void> {
    const name = await this.#nameOf(solved)
    await this.#delete(name)
    await this.#save(name)
    // A cluster may have to form again after all its members were frozen for the snapshot.
    for (const lab of solved.slice(-1)) await passes(this.contextFor(lab), lab)
  }

  /**
   * Rolls back to the nearest point, and solves the labs that are missing there.
   * @returns whether a rollback alone was enough
   */
  async reach(solved: readonly CourseLab[]): Promise<boolean> {
    const { study, job } = this.#context
    const candidates = [solved, ...solved.map((lab) => [...neededFor(study.course, lab), lab])]
    let nearest: readonly CourseLab[] = []
    for (const labs of candidates) {
      if (labs.length > nearest.length && this.#has(await this.#nameOf(labs))) nearest = labs
    }
    await this.#restore(await this.#nameOf(nearest))
    const missing = solved.filter((lab) => !nearest.includes(lab))
    for (const lab of missing) {
      const onTask = (name: string): void => this.#onPart(lab, { kind: 'solve', name })
      await applySolution(this.#open, lab, study.values, job, { onTask })
    }
    if (missing.length > 0) await this.save(solved)
    return missing.length === 0
  }

  /** Runs a proof on somebody's own controllers, and puts back what they held. `keeps` leaves the points for the next one. */
  async borrow(prove: () => Promise<void>, { keeps }: { readonly keeps: boolean }): Promise<void> {
    // An interrupted proof has left this snapshot.
    if (!this.#has(beforeProving)) await this.#save(beforeProving)
    await prove()
    await this.#restore(beforeProving)
    for (const { name } of this.#open.record.snapshots) {
      if (keeps ? name === beforeProving : name.startsWith(ownPrefix)) await this.#delete(name)
    }
  }

  /** The name has a digest of the solutions, so a snapshot of an earlier proof is used only while they are unchanged. */
  async #nameOf(solved: readonly CourseLab[]): Promise<string> {
    const last = solved.at(-1)
    if (last === undefined) return untouched
    const solutions = await Promise.all(solved.map((lab) => digestOfSolution(lab, this.#context.study.values)))
    return `${ownPrefix}${last.id}-${digest(solutions).slice(0, 8)}`
  }

  #has(name: string): boolean {
    return this.#open.record.snapshots.some((snapshot) => snapshot.name === name)
  }

  async #save(name: string): Promise<void> {
    this.#open = { ...this.#open, record: await saveSnapshot(this.#open, name, this.#context.job) }
  }

  async #restore(name: string): Promise<void> {
    const snapshot = findSnapshot(this.#open.record, name)
    this.#open = requireAllServices(await restoreSnapshot(this.#open, snapshot, this.#context.job))
  }

  async #delete(name: string): Promise<void> {
    if (!this.#has(name)) return
    const snapshot = findSnapshot(this.#open.record, name)
    this.#open = { ...this.#open, record: await deleteSnapshot(this.#open, snapshot, this.#context.job) }
  }
}
