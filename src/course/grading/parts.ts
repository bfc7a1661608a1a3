// This module works out the dates and points of all parts when a course is loaded, and finds parts by their names.

import type { Language, LocalizedText } from '../../i18n/messages.ts'
import { listLabChallenges } from '../challenge/challenge.ts'
import { getChallengeName } from '../challenge/kinds.ts'
import { type Course, listNeededLabs } from '../course.ts'
import type { Exam } from '../schema/course.ts'
import { findLatestDate } from './due.ts'
import type { Part, PartKind } from './part.ts'
import { roundToHundredths } from './weights.ts'

export type { Part }

/** The calendar needs this much of a drill. */
export interface DrillOutline extends Pick<Part, 'id' | 'title' | 'needs'> {}

/** The name of a group stands for all its parts, wherever a part can be named. */
export const partGroups = ['drills', 'challenges'] as const
export type PartGroup = (typeof partGroups)[number]

export const findGroup = ({ kind }: Pick<Part, 'kind'>): PartGroup | undefined =>
  kind === 'drill' ? 'drills' : kind === 'build' || kind === 'repair' ? 'challenges' : undefined

/** Lists the parts that ids or names of groups stand for, in the order of `parts`. */
export const selectParts = <T extends Pick<Part, 'id' | 'kind'>>(parts: readonly T[], names: readonly string[]): T[] =>
  parts.filter((part) => names.includes(part.id) || names.includes(findGroup(part) ?? part.id))

/** Names some parts briefly: a group of which no part is missing has one name. This function reverses `selectParts`. */
export const nameParts = <T extends Pick<Part, 'id' | 'kind'>>(some: readonly T[], all: readonly T[]): string[] => {
  const isWhole = (group: PartGroup): boolean =>
    selectParts(all, [group]).every(({ id }) => some.some((part) => part.id === id))
  const whole = partGroups.filter(isWhole)
  return [...new Set(some.map((part) => whole.find((group) => group === findGroup(part)) ?? part.id))]
}

/** Lists the ids of some parts, and the names of their groups. */
export const listPartNames = (parts: readonly Pick<Part, 'id' | 'kind'>[]): readonly string[] => [
  ...parts.map(({ id }) => id),
  ...partGroups.filter((group) => parts.some((part) => findGroup(part) === group))
]

export const listGradedParts = ({ parts }: Pick<Course, 'parts'>): readonly Part[] =>
  parts.filter(({ isGraded }) => isGraded)

export const listGradedLabs = (course: Pick<Course, 'labs' | 'parts'>): Course['labs'] =>
  course.labs.filter(({ id }) => findPart(course, 'lab', id)?.isGraded)

/** Lists the ids of the drills that count for the grade. */
export const listGradedDrills = (course: Pick<Course, 'parts'>): readonly string[] =>
  listGradedParts(course).flatMap(({ kind, source }) => (kind === 'drill' ? source : []))

export const findPart = ({ parts }: Pick<Course, 'parts'>, kind: PartKind, source: string): Part | undefined =>
  parts.find((part) => part.kind === kind && part.source === source)

/** Returns the id of the only item of a drill or a challenge, such as `challenges.galera.build`. */
export const getOnlyItemId = (part: Pick<Part, 'id' | 'kind' | 'source'>): string =>
  `${findGroup(part)}.${part.kind === 'drill' ? part.source : part.id}`

/** Returns the id of the part that has an item, such as `galera` for `galera.running`. */
export const getPartId = (item: string): string =>
  /^(?:drills|challenges)\.(.+)/s.exec(item)?.[1] ?? item.replace(/\..*/s, '')

export const getPartTitle = ({ kind, source, title }: Part, { locale, messages }: Language): string =>
  kind === 'build' || kind === 'repair' ? messages.challenge.name({ lab: source, kind }) : title[locale]

/** Reads a part's value in a key of `grading`. The part's own entry comes before the entry of its group. */
const readSetting = <T>(settings: Readonly<Record<string, T>> = {}, part: Pick<Part, 'id' | 'kind'>): T | undefined =>
  [part.id, findGroup(part) ?? part.id].filter((name) => Object.hasOwn(settings, name)).map((name) => settings[name])[0]

export const getWeight = ({ file }: Pick<Course, 'file'>, part: Pick<Part, 'id' | 'kind'>): number =>
  readSetting(file.grading?.weights, part) ?? 1

/**
 * Makes all parts of a course: the labs, the challenges, the drills and the exams.
 * @param course has labs whose points already include their weights
 * @param countExamPoints gets the parts of the homework
 */
export const buildParts = (
  course: Pick<Course, 'file' | 'labs'>,
  drills: readonly DrillOutline[],
  countExamPoints: (exam: Exam, homework: readonly Part[]) => number
): readonly Part[] => {
  const { file, labs } = course
  const { opens, late, exams = [], challenges, drillPoints = 10, withheldPoints = {} } = file.grading ?? {}
  const parts: Part[] = []
  const add = (part: Omit<Part, 'isGraded'>, isGraded = true): void => {
    const needed = parts.filter(({ id }) => part.needs.includes(id))
    // An old course may open a lab before the labs that it needs, so only challenges and drills follow an opening.
    const usualOpening = part.kind === 'lab' ? undefined : findLatestDate(needed.map((lab) => lab.opens))
    const usualDeadline =
      part.kind === 'exam' ? undefined : findLatestDate([late?.due, ...needed.map((lab) => lab.due)])
    parts.push({
      ...part,
      opens: part.opens ?? readSetting(opens, part) ?? usualOpening,
      due: part.due ?? readSetting(late?.labs, part) ?? usualDeadline,
      isGraded: isGraded && selectParts([part], file.ungraded ?? []).length === 0
    })
  }
  const weigh = (part: Pick<Part, 'id' | 'kind'>, points: number): number =>
    roundToHundredths(points * getWeight(course, part))
  const withNeeded = (ids: readonly string[]): readonly string[] => [
    ...new Set(
      labs.flatMap((lab) => (ids.includes(lab.id) ? [...listNeededLabs(course, lab), lab] : [])).map(({ id }) => id)
    )
  ]
  for (const { id, title, needs, points } of labs) {
    const isTaught = !exams.some((exam) => !exam.taught && exam.labs.includes(id))
    add({ id, kind: 'lab', source: id, title, needs: withNeeded(needs), points }, isTaught)
  }
  for (const lab of labs)
    for (const challenge of listLabChallenges(lab)) {
      const part = { id: getChallengeName(challenge), kind: challenge.kind }
      const points = challenges?.points[part.id] ?? 0
      add(
        { ...part, source: lab.id, title: lab.title, needs: withNeeded([lab.id]), points: weigh(part, points) },
        points > 0
      )
    }
  for (const { id: source, title, needs } of drills) {
    const isTaken = [...labs, ...exams].some(({ id }) => id === source)
    const part = { id: isTaken ? `drills.${source}` : source, kind: 'drill' } as const
    add({ ...part, source, title, needs: withNeeded(needs), points: weigh(part, drillPoints) })
  }
  const outlineExam = (id: string, title: LocalizedText = { en: id, 'zh-CN': id }) =>
    ({ id, kind: 'exam', source: id, title, needs: [] }) as const
  for (const exam of exams)
    add({
      ...outlineExam(exam.id, exam.title),
      opens: exam.opens,
      due: exam.closes,
      points: countExamPoints(exam, parts)
    })
  for (const [id, points] of Object.entries(withheldPoints)) add({ ...outlineExam(id), points })
  return parts
}

/** Orders parts for a reader: each lab with its challenges, then the drills that this lab completes, and then exams. */
export const sortByLab = (parts: readonly Part[], { labs }: Pick<Course, 'labs'>): readonly Part[] => {
  const findPlace = ({ kind, source, needs }: Part): number =>
    kind === 'exam'
      ? labs.length
      : labs.findLastIndex(({ id }) => (kind === 'drill' ? needs.includes(id) : id === source))
  return parts.toSorted((first, second) => findPlace(first) - findPlace(second))
}
