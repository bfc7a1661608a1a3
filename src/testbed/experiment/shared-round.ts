import type { StepResult } from '../../checks/judge/experiment.ts'
import type { ExperimentPart } from '../../checks/judge/plan/parts.ts'
import type { ExperimentStep } from '../../course/schema/check.ts'

type Results = Promise<readonly StepResult[]>

interface WaitingStep {
  /** Only a step that all parts have is shared. */
  readonly sharedAs: string | undefined
  readonly run: () => Results
  readonly resolve: (results: Results) => void
}

/**
 * A shared round lets the parts of several labs go through the same faults. A step that all parts have runs once, when
 * all have reached it. The other steps overlap, but after a boot a lab waits for the labs on which it builds.
 */
export class SharedRound {
  readonly #all: readonly ExperimentPart[]
  readonly #members: Set<ExperimentPart>
  readonly #waiting = new Map<ExperimentPart, WaitingStep>()

  constructor(parts: readonly ExperimentPart[]) {
    this.#all = parts
    this.#members = new Set(parts)
  }

  runStep(part: ExperimentPart, { sharedAs, phase }: ExperimentStep, run: () => Results): Results {
    const isCommon =
      sharedAs !== undefined && this.#all.every(({ steps }) => steps.some((step) => step.sharedAs === sharedAs))
    if (!isCommon && phase !== 'after') return run()
    return new Promise((resolve) => {
      this.#waiting.set(part, { sharedAs: isCommon ? sharedAs : undefined, run, resolve })
      this.#startDueSteps()
    })
  }

  /** The other parts go on without this part. */
  leave(part: ExperimentPart): void {
    this.#members.delete(part)
    this.#startDueSteps()
  }

  #startDueSteps(): void {
    const behind = [...this.#members].filter((part) => this.#waiting.get(part)?.sharedAs === undefined)
    const started = new Map<string | ExperimentPart, Results>()
    for (const [part, { sharedAs, run, resolve }] of this.#waiting) {
      const isAwaited = ({ experiment }: ExperimentPart): boolean =>
        sharedAs !== undefined || part.experiment.neededLabs.includes(experiment.lab.id)
      if (behind.some(isAwaited)) continue
      this.#waiting.delete(part)
      const results = started.getOrInsertComputed(sharedAs ?? part, () => run())
      resolve(results)
    }
  }
}
