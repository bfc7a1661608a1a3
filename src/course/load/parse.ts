import type { Problem } from '../../i18n/subjects/course-problem.ts'
import type { Course, CourseLab } from '../course.ts'
import { expandExperiments } from '../experiments/expand.ts'
import { findUnknownNames, findUnknownPromises } from '../experiments/names.ts'
import { addDateOffsets } from '../grading/due.ts'
import { planParts } from '../grading/exam.ts'
import { type DrillOutline, getWeight } from '../grading/parts.ts'
import { findPointProblems, multiplyPoints } from '../grading/weights.ts'
import type { CourseFile } from '../schema/course.ts'
import { type DiagnosisDefinition, diagnosesSchema } from '../schema/diagnosis.ts'
import { experimentsSchema, type SharedExperiments } from '../schema/experiments.ts'
import { labSchema } from '../schema/lab.ts'
import { addClusterServices } from '../used-services.ts'
import { assembleLab } from './assemble-lab.ts'
import { expandChecks, expandDiagnosis } from './check-scripts.ts'
import { outlineDrill, readCourseFile } from './course-file.ts'
import { describeUnknown } from './report-problem.ts'
import { findScheduleProblems } from './schedule-problems.ts'
import type { CourseSources, LabSource, SourceGroup } from './sources.ts'
import { upgradeLab } from './upgrade-course.ts'
import { locateValues, readYaml, type SourceFile, validateYaml } from './yaml.ts'

export interface ParsedLab {
  readonly lab: CourseLab
  readonly source: LabSource
  /** The lab names these script files. */
  readonly scripts: readonly string[]
}

/** A parsed course has the valid parts of a course, and the problems of the other parts. */
export interface ParsedCourse {
  readonly folder: string
  readonly file: { readonly content: CourseFile; readonly source: SourceFile } | undefined
  /** The labs are in the order of the course. */
  readonly labs: readonly ParsedLab[]
  readonly diagnoses: readonly { readonly definitions: readonly DiagnosisDefinition[]; readonly source: SourceFile }[]
  readonly experiments: ParsedExperiments | undefined
  readonly problems: readonly Problem[]
  /** The course is undefined if it has any problem. */
  readonly course?: Course | undefined
}

export interface ParsedExperiments {
  readonly content: SharedExperiments
  readonly source: SourceGroup
  /** The shared experiments name these script files. */
  readonly scripts: readonly string[]
}

/** A lab that is chosen without the labs that it needs would stay locked. */
const findUnmetNeeds = (source: SourceFile, order: readonly string[], labs: readonly ParsedLab[]): readonly Problem[] =>
  labs.flatMap(({ lab: { id, needs } }) => {
    const index = order.indexOf(id)
    const unmet = needs.filter((need) => !order.slice(0, index).includes(need))
    return unmet.length === 0
      ? []
      : { code: 'needs-unlisted', id, needs: unmet, place: locateValues(source).of(['labs', index]) }
  })

/** Parses a course. Parsing continues after a problem, in order to report all problems. */
export const parseCourse = (sources: CourseSources): ParsedCourse => {
  const problems: Problem[] = [...sources.problems]
  const accept = <T>(reading: ReturnType<typeof readYaml<T>>): T | undefined => {
    if (reading.ok) return reading.value
    problems.push(...reading.problems)
    return undefined
  }

  const joined = accept(assembleLab(sources.experiments))
  const shared = joined && accept(validateYaml(sources.experiments, joined.written, experimentsSchema))
  const experiments = joined && shared && { content: shared, source: sources.experiments, scripts: joined.scripts }
  if (shared) problems.push(...findUnknownPromises(shared, locateValues(sources.experiments)))

  const labs = sources.labs.flatMap((source, index): readonly ParsedLab[] => {
    const assembled = accept(assembleLab(source))
    const lab = assembled && accept(validateYaml(source, upgradeLab(assembled.written), labSchema))
    if (assembled === undefined || lab === undefined) return []
    if (sources.labs.slice(0, index).some(({ id }) => id === source.id)) {
      problems.push({ code: 'duplicate', of: 'lab', id: source.id, place: { file: source.file } })
    }
    if (lab.id !== source.id) {
      problems.push({ code: 'id-differs', found: lab.id, folder: source.id, place: locateValues(source).of(['id']) })
    }
    if (shared) problems.push(...findUnknownNames(lab, shared, locateValues(source)))
    const expanded = expandChecks(shared ? expandExperiments(lab, shared) : lab)
    const { folder, hasSheet } = source
    return [{ lab: { ...expanded, folder, ...(hasSheet && { hasSheet }) }, source, scripts: assembled.scripts }]
  })

  const diagnoses = sources.diagnoses.flatMap((source) => {
    const definitions = accept(readYaml(source, diagnosesSchema))?.map((one) =>
      expandDiagnosis(
        one,
        labs.map(({ lab }) => lab)
      )
    )
    return definitions === undefined ? [] : [{ definitions, source }]
  })

  const outlines = [...sources.drills].map(([id, source]) => outlineDrill(id, source))
  const upgradeWith = { labs: labs.map(({ lab }) => lab), drills: outlines }
  const written = sources.course && accept(readCourseFile(sources.course, upgradeWith))
  const base = sources.base && accept(readCourseFile(sources.base, upgradeWith))
  const content = written && base ? { ...written, variables: { ...base.variables, ...written.variables } } : written
  const file = sources.course && content && { content, source: sources.course }

  for (const [index, id] of (content?.labs ?? []).entries()) {
    if (sources.folders.includes(id) || sources.course === undefined) continue
    const problem = base ? describeUnknown('lab', id, base.labs) : ({ code: 'folder-missing', lab: id } as const)
    problems.push({ ...problem, place: locateValues(sources.course).of(['labs', index]) })
  }

  const order = content?.labs ?? []
  const inOrder = order.flatMap((id) => labs.filter(({ source }) => source.id === id))
  if (file !== undefined && base !== undefined) problems.push(...findUnmetNeeds(file.source, order, inOrder))
  const parsed = { folder: sources.folder, file, labs: inOrder, diagnoses, experiments, problems }
  if (file === undefined || problems.length > 0) return parsed
  const [course, places] = [assembleCourse(parsed, file.content, outlines), locateValues(file.source)]
  problems.push(...findScheduleProblems(course, places), ...findPointProblems(course.labs, places, course.file.grading))
  return { ...parsed, course: problems.length === 0 ? course : undefined }
}

const assembleCourse = (parsed: ParsedCourse, content: CourseFile, outlines: readonly DrillOutline[]): Course => {
  const { grading, assumedZone } = content.grading ? addDateOffsets(content.grading) : {}
  const file = { ...content, ...(grading && { grading }) }
  const weighted = parsed.labs.map(({ lab }) =>
    multiplyPoints(lab, getWeight({ file }, { id: lab.id, kind: 'lab' }), grading?.points)
  )
  const labs = weighted.map((lab) => addClusterServices(lab, weighted))
  const drills = (file.drills ?? []).map((id) => outlines.find((drill) => drill.id === id) ?? outlineDrill(id))
  return {
    folder: parsed.folder,
    file,
    labs,
    parts: planParts({ file, labs }, drills),
    diagnoses: parsed.diagnoses.flatMap(({ definitions }) => definitions),
    menuFaults: parsed.experiments?.content.faults.filter(({ menu }) => menu !== undefined) ?? [],
    ...(assumedZone && { assumedZone })
  }
}
