import type * as z from 'zod'
import { callError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import type { Problem } from '../../i18n/subjects/course-problem.ts'
import type { Course } from '../course.ts'
import { describeUnreadable } from '../load/files.ts'
import { prepareProblemsForDisplay } from '../load/problem.ts'
import { readYaml, type SourceFile } from '../load/yaml.ts'
import { type Drill, type Drills, getDrillFiles, offerRightAnswers } from './drills.ts'
import { lintCommon, lintDrill } from './lint.ts'
import { commonSchema, drillSchema } from './schema.ts'

type DrillCourse = Pick<Course, 'folder' | 'file' | 'labs' | 'allLabs'>

/** Reads the drills of a course. Reading continues after a problem, in order to report all problems. */
export const readDrills = async (course: DrillCourse): Promise<Drills & { readonly problems: readonly Problem[] }> => {
  const problems: Problem[] = []
  const { drills: ids = [] } = course.file
  if (ids.length === 0) return { all: [], common: undefined, problems }
  const read = async <T>(file: string, schema: z.ZodType<T>): Promise<{ value: T; source: SourceFile } | undefined> => {
    try {
      const source = { file, text: await readText(file) }
      const reading = readYaml(source, schema)
      if (reading.ok) return { value: reading.value, source }
      problems.push(...reading.problems)
    } catch (error) {
      problems.push(describeUnreadable(file, error))
    }
    return undefined
  }
  const files = getDrillFiles(course)
  const common = await read(files.common, commonSchema)
  if (common !== undefined) problems.push(...lintCommon(course, common.value, common.source))
  const all: Drill[] = []
  for (const id of ids) {
    const found = await read(files.drill(id), drillSchema)
    if (found === undefined || common === undefined) continue
    const drill = { ...found.value, common: common.value }
    problems.push(...lintDrill(course, id, drill, found.source))
    all.push(drill)
  }
  if (common === undefined) return { all, common, problems }
  const offered = offerRightAnswers(common.value, all)
  return { all: all.map((drill) => ({ ...drill, common: offered })), common: offered, problems }
}

/** @throws call error `course-broken` with every problem found */
export const loadDrills = async (course: DrillCourse): Promise<Drills> => {
  const { problems, ...drills } = await readDrills(course)
  if (problems.length > 0) throw callError('course-broken', { problems: prepareProblemsForDisplay(problems) })
  return drills
}
