import type { LocalizedText } from '../../i18n/messages.ts'
import type { ChallengeKind } from '../challenge/kinds.ts'

export type PartKind = 'lab' | ChallengeKind | 'drill' | 'exam'

/** A part is one thing that is graded. */
export interface Part {
  /** Keys and options name the part by this id, such as `galera`, `galera.build`, `stuck-messages` or `midterm`. */
  readonly id: string
  readonly kind: PartKind
  /** This id is the id of the lab, the drill or the exam. A challenge has the id of its lab here. */
  readonly source: string
  /** A challenge has the title of its lab. */
  readonly title: LocalizedText
  /** The learner does these labs before the part. The list includes the labs that these labs need. */
  readonly needs: readonly string[]
  readonly opens?: string | undefined
  readonly due?: string | undefined
  /** The points include the weight. */
  readonly points: number
  /** A part that is not graded still has dates, and an exam can still use its points. */
  readonly isGraded: boolean
}
