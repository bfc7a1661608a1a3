import { shuffleItems } from '../../base/draw.ts'
import type { LabFile, MistakeDefinition } from '../schema/lab.ts'
import { listRepairs, type Repair } from './repairs.ts'

/** After this number of passed repairs of a lab, the next repairs have two mistakes. */
const singleRepairs = 3

/** A drawn mistake may not work on the controllers, so there are further draws to try. */
const maxDraws = 3

export interface PastRepair {
  readonly mistakes: readonly string[]
  readonly passedAt?: string | undefined
}

/** Two mistakes that one check catches may change the same line, and the second would then replace the first. */
const fitTogether = (first: MistakeDefinition, second: MistakeDefinition): boolean =>
  !first.alone && !second.alone && !first.fails.some((check) => second.fails.includes(check))

const listPossibleRepairs = (lab: Pick<LabFile, 'mistakes' | 'repairs'>, release: number): readonly Repair[] =>
  listRepairs(lab).filter((mistake) => (mistake.release ?? release) === release)

/** Draws alternative sets of mistakes for the next repair. It prefers rarely met mistakes, then new complaints. */
export const drawRepairs = (
  lab: Pick<LabFile, 'mistakes' | 'repairs'>,
  earlier: readonly PastRepair[],
  { seed, release }: { readonly seed: string; readonly release: number }
): readonly (readonly Repair[])[] => {
  const timesMet = ({ name }: MistakeDefinition): number => earlier.filter((run) => run.mistakes.includes(name)).length
  const possible = listPossibleRepairs(lab, release)
  const timesHeard = ({ complaint }: Repair): number =>
    possible.reduce((sum, other) => sum + (complaint && other.complaint === complaint ? timesMet(other) : 0), 0)
  const order = shuffleItems(possible, seed, ({ name }) => name).toSorted(
    (a, b) => timesMet(a) - timesMet(b) || timesHeard(a) - timesHeard(b)
  )
  const hasTwo = earlier.filter(({ passedAt }) => passedAt !== undefined).length >= singleRepairs
  return order.slice(0, maxDraws).map((first, index) => {
    const isLastChoice = index === maxDraws - 1
    const second =
      hasTwo && !isLastChoice ? order.slice(index + 1).find((other) => fitTogether(first, other)) : undefined
    return possible.filter((mistake) => mistake === first || mistake === second)
  })
}

/**
 * Lists the mistakes of a lab that are of like difficulty: each has a complaint or none has, and each is on as many
 * controllers and fails as many checks as the others. Of these groups, the largest gives learners the most variety.
 */
const listLikeRepairs = (lab: Pick<LabFile, 'mistakes' | 'repairs'>, release: number): readonly Repair[] => {
  const groups = Map.groupBy(listPossibleRepairs(lab, release), ({ complaint, on, fails }) =>
    [!complaint, on.length, fails.length].join()
  )
  return [...groups.values()].toSorted((first, second) => second.length - first.length)[0] ?? []
}

/** Draws alternatives for the repairs of an exam. Each alternative has one mistake for each lab. */
export const drawExamRepairs = <Lab extends Pick<LabFile, 'id' | 'mistakes' | 'repairs'>>(
  labs: readonly Lab[],
  { seed, release }: { readonly seed: string; readonly release: number }
): readonly (readonly { readonly lab: Lab; readonly repair: Repair }[])[] =>
  Array.from({ length: maxDraws }, (_, index) =>
    labs.flatMap((lab) => {
      const order = shuffleItems(listLikeRepairs(lab, release), `${seed}\n${lab.id}`, ({ name }) => name)
      const repair = order[index % order.length]
      return repair ? { lab, repair } : []
    })
  )
