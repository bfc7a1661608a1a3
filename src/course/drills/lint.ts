import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { drawnNodes } from '../../base/draw.ts'
import { getMessage } from '../../base/errors.ts'
import { decodeText } from '../../base/text/decode.ts'
import { buildTopology, defaultPrefix } from '../../base/topology.ts'
import type { Problem, Referent } from '../../i18n/subjects/course-problem.ts'
import type { Course } from '../course.ts'
import { listCourseLanguages } from '../course.ts'
import { listExamGaps, listExams } from '../grading/exam.ts'
import { parseLesson } from '../lesson/lesson.ts'
import { isInherited } from '../load/built-in.ts'
import { readCourseFileBytes } from '../load/files.ts'
import { describeUnknown } from '../load/report-problem.ts'
import { locateValues, type Path, type SourceFile } from '../load/yaml.ts'
import { findPlaceholders, listBuiltInVariables } from '../variables.ts'
import { type Drill, getDrillFiles } from './drills.ts'
import { type DrillCause, type DrillCommon, type DrillStep, otherCause } from './schema.ts'

type DrillCourse = Pick<Course, 'folder' | 'file' | 'labs' | 'allLabs'>

const ids = (all: readonly { readonly id: string }[]): readonly string[] => all.map(({ id }) => id)

/** Collects the problems of one YAML file of the drills. */
const linterFor = (course: DrillCourse, source: SourceFile) => {
  const problems: Problem[] = []
  const places = locateValues(source)
  const variables = [...Object.keys(course.file.variables), ...listBuiltInVariables(buildTopology(defaultPrefix))]
  const refer = (of: Referent, id: string, known: readonly string[], path: Path): void => {
    if (!known.includes(id)) problems.push({ ...describeUnknown(of, id, known), place: places.of(path) })
  }
  const unique = (of: Referent, all: readonly { readonly id: string }[], path: Path): void => {
    for (const [index, id] of ids(all).entries()) {
      if (ids(all).indexOf(id) < index) problems.push({ code: 'duplicate', of, id, place: places.of([...path, index]) })
    }
  }
  const withVariables = ({ file, text }: SourceFile): string => {
    for (const [index, line] of text.split('\n').entries()) {
      for (const name of findPlaceholders(line).filter((one) => !variables.includes(one))) {
        problems.push({ ...describeUnknown('variable', name, variables), place: { file, line: index + 1, column: 1 } })
      }
    }
    return text
  }
  /** Reads a further file, and reports a problem if the file is missing. */
  const textOf = (file: string, path: Path): string | undefined => {
    if (existsSync(file)) return withVariables({ file, text: decodeText(readCourseFileBytes(file)).text })
    problems.push({ code: 'missing-file', name: basename(file), place: places.of(path) })
    return undefined
  }
  /** @returns the names of the values that are kept after the steps */
  const steps = (all: readonly DrillStep[], before: readonly string[], path: Path): readonly string[] =>
    all.reduce((kept, step, index) => {
      const { on } = step
      if (on !== 'each' && !Array.isArray(on)) refer('kept', 'kept' in on ? on.kept : on.others, kept, [...path, index])
      if ('script' in step) textOf(getDrillFiles(course).script(step.script), [...path, index])
      return 'keep' in step && step.keep !== undefined ? kept.concat(step.keep) : kept
    }, before)
  withVariables(source)
  return { problems, places, refer, unique, textOf, steps }
}

/** Finds what is wrong in `common.yaml` although its shape is right. */
export const lintCommon = (course: DrillCourse, common: DrillCommon, source: SourceFile): readonly Problem[] => {
  const { problems, refer, unique } = linterFor(course, source)
  const checks = (course.allLabs ?? course.labs).flatMap((lab) => ids(lab.checks).map((id) => `${lab.id}.${id}`))
  // A course that extends the built-in one may lack their labs.
  for (const [index, check] of isInherited(course, source.file) ? [] : common.safeguards.entries())
    refer('check', check, checks, ['safeguards', index])
  unique('system', common.systems, ['systems'])
  for (const [index, { causes }] of common.systems.entries()) unique('cause', causes, ['systems', index, 'causes'])
  return problems
}

const lintCause = (
  { problems, places, refer, steps }: ReturnType<typeof linterFor>,
  { common }: Drill,
  cause: DrillCause,
  before: readonly string[],
  at: Path
): void => {
  let kept = cause.kind === 'none' ? before : steps(cause.prepare, before, [...at, 'prepare'])
  if (cause.kind === 'work') steps(cause.done, kept, [...at, 'done'])
  else {
    try {
      new RegExp(cause.evidence)
    } catch (error) {
      const place = places.of([...at, 'evidence'])
      problems.push({ code: 'pattern', pattern: cause.evidence, reason: getMessage(error), place })
    }
  }
  if (cause.kind === 'fault') {
    kept = steps(cause.inject, kept, [...at, 'inject'])
    steps(cause.after, kept, [...at, 'after'])
    steps(cause.again?.steps ?? [], kept, [...at, 'again', 'steps'])
    const { systems } = common
    const { system, near, nodes } = cause.answer
    const path = [...at, 'answer']
    for (const one of [system, ...near]) refer('system', one, ids(systems), path)
    const causesOf = (name: string): readonly string[] => ids(systems.find(({ id }) => id === name)?.causes ?? [])
    if (ids(systems).includes(system))
      refer('cause', cause.answer.cause, [...causesOf(system), otherCause], [...path, 'cause'])
    if (cause.alsoRight !== undefined)
      refer('cause', cause.alsoRight.cause, causesOf(cause.alsoRight.system), [...at, 'alsoRight'])
    for (const other of cause.answer.or)
      refer('cause', other.cause, [...causesOf(other.system), otherCause], [...path, 'or'])
    for (const name of Array.isArray(nodes) ? nodes : []) refer('kept', name, kept, [...path, 'nodes'])
  }
  for (const [key, repairs] of Object.entries({
    right: cause.kind === 'none' ? [] : cause.right,
    wrong: cause.wrong
  })) {
    for (const [index, repair] of repairs.entries()) steps(repair.steps, kept, [...at, key, index, 'steps'])
  }
}

/** Finds what is wrong in a drill although its shape is right. `folder` is the name of the drill's folder. */
export const lintDrill = (
  course: DrillCourse,
  folder: string,
  drill: Drill,
  source: SourceFile
): readonly Problem[] => {
  const linter = linterFor(course, source)
  const { problems, places, refer, unique, textOf, steps } = linter
  if (drill.id !== folder) problems.push({ code: 'id-differs', found: drill.id, folder, place: places.of(['id']) })
  const unmet = drill.needs.filter((lab) => !course.file.labs.includes(lab))
  if (unmet.length > 0 && isInherited(course, source.file))
    return [{ code: 'needs-unlisted', id: drill.id, needs: unmet, place: { file: join(course.folder, 'course.yaml') } }]
  for (const [index, lab] of drill.needs.entries()) refer('lab', lab, course.file.labs, ['needs', index])
  for (const exam of listExams(course).filter(({ drills }) => drills?.includes(drill.id)))
    for (const lab of listExamGaps({ labs: course.allLabs ?? course.labs }, exam, [drill]))
      problems.push({ code: 'exam-gap', lab: lab.id, place: places.of(['needs']) })
  unique('cause', drill.causes, ['causes'])
  const kept = steps(drill.prepare, drawnNodes, ['prepare'])
  for (const [index, cause] of drill.causes.entries()) lintCause(linter, drill, cause, kept, ['causes', index])
  for (const file of listCourseLanguages(course.file).map((locale) => getDrillFiles(course).review(folder, locale))) {
    const review = textOf(file, ['id'])
    if (review === undefined) continue
    const sections = parseLesson(review).map(({ task }) => task)
    for (const id of ids(drill.causes)) {
      if (!sections.includes(id)) problems.push({ code: 'review-missing', cause: id, place: { file } })
    }
  }
  return problems
}
