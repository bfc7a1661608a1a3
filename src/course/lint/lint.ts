import { findNearest } from '../../base/text/nearest.ts'
import type { Problem, Referent, SourceLocation } from '../../i18n/subjects/course-problem.ts'
import { isExperiment, isOfQuestions, listFactChecks } from '../course.ts'
import { readDrills } from '../drills/read.ts'
import type { ParsedCourse, ParsedLab } from '../load/parse.ts'
import { describeUnknown, type ReportProblem } from '../load/report-problem.ts'
import { locateValues } from '../load/yaml.ts'
import { lintCalendar } from './lint-calendar.ts'
import { lintFiles } from './lint-files.ts'
import { lintTexts } from './lint-texts.ts'

/** Finds the problems of a course whose shape is right: wrong references, files and texts. */
export const lintContent = async (parsed: ParsedCourse): Promise<readonly Problem[]> => {
  const problems: Problem[] = []
  const report: ReportProblem = (place, detail) => problems.push({ ...detail, place })
  lintCourseFile(parsed, report)
  lintDiagnoses(parsed, report)
  for (const lab of parsed.labs) lintLab(parsed, lab, report)
  lintExperimentOrder(parsed, report)
  lintTexts(parsed, report)
  await lintFiles(parsed, report)
  if (parsed.file !== undefined) {
    const labs = parsed.labs.map(({ lab }) => lab)
    problems.push(...(await readDrills({ folder: parsed.folder, file: parsed.file.content, labs })).problems)
  }
  return problems
}

const lintCourseFile = ({ file, course }: ParsedCourse, report: ReportProblem): void => {
  if (file === undefined) return
  const places = locateValues(file.source)
  const { labs, drills = [] } = file.content
  lintDuplicates('drill', drills, (index) => places.of(['drills', index]), report)
  lintDuplicates('lab', labs, (index) => places.of(['labs', index]), report)
  if (course) lintCalendar(course, places, report)
}

const lintDiagnoses = ({ diagnoses }: ParsedCourse, report: ReportProblem): void => {
  const all = diagnoses.flatMap(({ definitions, source }) =>
    definitions.map(({ code }, index) => ({ code, source, index }))
  )
  const codes = all.map(({ code }) => code)
  for (const [at, { code, source, index }] of all.entries()) {
    if (codes.indexOf(code) < at)
      report(locateValues(source).of([index, 'code']), { code: 'duplicate', of: 'diagnosis', id: code })
  }
}

/** A course may leave out a lab that these keys name, so only a name that resembles a known name is reported. */
const lintExperimentOrder = ({ labs }: ParsedCourse, report: ReportProblem): void => {
  const known = {
    disturbs: labs.map(({ lab }) => lab.id),
    runsAfter: labs.flatMap(({ lab }) => lab.checks.filter(isExperiment).map(({ id }) => `${lab.id}.${id}`))
  }
  for (const { lab, source } of labs) {
    for (const [index, check] of lab.checks.entries()) {
      if (!isExperiment(check)) continue
      for (const key of ['disturbs', 'runsAfter'] as const) {
        for (const [at, id] of (check[key] ?? []).entries()) {
          const meant = findNearest(id, known[key]) ?? id
          if (meant !== id)
            report(locateValues(source).of(['checks', index, key, at]), { code: 'misspelt', id, nearest: meant })
        }
      }
    }
  }
}

const lintDuplicates = (
  of: Referent,
  ids: readonly string[],
  placeOf: (index: number) => SourceLocation,
  report: ReportProblem
): void => {
  for (const [index, id] of ids.entries()) {
    if (ids.indexOf(id) < index) report(placeOf(index), { code: 'duplicate', of, id })
  }
}

const lintLab = (parsed: ParsedCourse, { lab, source }: ParsedLab, report: ReportProblem): void => {
  const places = locateValues(source)
  const ids = <T extends { readonly id: string }>(all: readonly T[]): readonly string[] => all.map(({ id }) => id)
  const names = <T extends { readonly name: string }>(all: readonly T[]): readonly string[] =>
    all.map(({ name }) => name)
  const tasks = ids(lab.tasks)
  const checks = ids(lab.checks)
  const codes = parsed.diagnoses.flatMap(({ definitions }) => definitions.map(({ code }) => code))
  const refer = (of: Referent, id: string, known: readonly string[], path: readonly (string | number)[]): void => {
    if (!known.includes(id)) report(places.of(path), describeUnknown(of, id, known))
  }

  lintDuplicates('task', tasks, (index) => places.of(['tasks', index, 'id']), report)
  lintDuplicates('check', checks, (index) => places.of(['checks', index, 'id']), report)
  lintDuplicates('question', ids(lab.quiz), (index) => places.of(['quiz', index, 'id']), report)
  lintDuplicates('mistake', names(lab.mistakes), (index) => places.of(['mistakes', index, 'name']), report)
  lintDuplicates('route', names(lab.routes), (index) => places.of(['routes', index, 'name']), report)
  const rows = (lab.live ?? []).map(({ title }) => title.en)
  lintDuplicates('row', rows, (index) => places.of(['live', index, 'title']), report)

  const order = parsed.file?.content.labs ?? []
  for (const [index, needed] of lab.needs.entries()) {
    const path = ['needs', index]
    refer('lab', needed, order, path)
    if (order.indexOf(needed) >= order.indexOf(lab.id)) report(places.of(path), { code: 'later-lab', lab: needed })
  }
  for (const [index, check] of lab.checks.entries()) {
    refer('task', check.task, tasks, ['checks', index, 'task'])
    for (const [at, needed] of check.needs.entries()) refer('check', needed, checks, ['checks', index, 'needs', at])
    if (isExperiment(check)) {
      for (const [at, { on, client }] of check.experiment.entries()) {
        const running = check.experiment.slice(0, at).findLast((step) => step.client !== undefined)?.client ?? 'stop'
        if (client === 'stop' ? running === 'stop' : client !== undefined && Object.keys(client).length === 0)
          report(places.of(['checks', index, 'experiment', at, 'client']), { code: 'no-client' })
        if (on === 'each' || !('kept' in on || 'others' in on)) continue
        const name = 'kept' in on ? on.kept : on.others
        const kept = check.experiment.slice(0, at).flatMap(({ keep }) => keep ?? [])
        refer('kept', name, kept, ['checks', index, 'experiment', at, 'on'])
      }
    }
    if (!isExperiment(check) && check.run !== undefined && check.finds === undefined) {
      report(places.of(['checks', index, 'id']), { code: 'unnamed-script', check: check.id })
    }
    const circle = findNeedsCycle(check.id, lab.checks)
    if (circle !== undefined) report(places.of(['checks', index, 'needs']), { code: 'circular', ids: circle })
    if (!lab.mistakes.some(({ fails }) => fails.includes(check.id))) {
      report(places.of(['checks', index, 'id']), { code: 'unproved-check', check: check.id })
    }
  }
  for (const [index, task] of lab.tasks.entries()) {
    if (task.hints.length < 3) report(places.of(['tasks', index, 'id']), { code: 'few-hints', task: task.id })
    const proofs = isOfQuestions(lab) ? lab.quiz : lab.checks
    const isChecked = proofs.some((proof) => proof.task === task.id)
    if (!isChecked) report(places.of(['tasks', index, 'id']), { code: 'unchecked-task', task: task.id })
  }
  for (const [index, { task }] of lab.quiz.entries()) {
    if (task !== undefined) refer('task', task, tasks, ['quiz', index, 'task'])
  }
  for (const [index, mistake] of lab.mistakes.entries()) {
    for (const [at, failed] of mistake.fails.entries()) refer('check', failed, checks, ['mistakes', index, 'fails', at])
    if (mistake.diagnosis !== undefined) refer('diagnosis', mistake.diagnosis, codes, ['mistakes', index, 'diagnosis'])
    else if (
      mistake.shows === undefined &&
      lab.checks.some((check) => mistake.fails.includes(check.id) && !isExperiment(check))
    ) {
      report(places.of(['mistakes', index, 'name']), { code: 'missing-key', key: 'diagnosis' })
    }
  }
  for (const [index, group] of (lab.defects?.groups ?? []).entries()) {
    for (const [at, name] of group.entries())
      refer('mistake', name, names(lab.mistakes), ['defects', 'groups', index, at])
  }
  const repairs = (lab.repairs ?? []).flatMap((entry, index) =>
    typeof entry === 'string'
      ? { name: entry, path: ['repairs', index] }
      : (['mistakes', 'everywhere'] as const).flatMap((key) =>
          entry[key].map((name, at) => ({ name, path: ['repairs', index, key, at] }))
        )
  )
  lintDuplicates('mistake', names(repairs), (index) => places.of(repairs[index]?.path ?? []), report)
  for (const { name, path } of repairs) {
    refer('mistake', name, names(lab.mistakes), path)
    const fails = lab.mistakes.find((mistake) => mistake.name === name)?.fails
    if (fails && !listFactChecks(lab).some(({ id }) => fails.includes(id)))
      report(places.of(path), { code: 'repair-unseen', name })
  }
  if (!isOfQuestions(lab) && lab.routes.length === 0) report(places.of(['checks']), { code: 'no-route', lab: lab.id })
  const sum = [...lab.checks, ...lab.quiz].reduce((all, { points }) => all + points, 0)
  if (sum !== lab.points) report(places.of(['points']), { code: 'points', found: lab.points, expected: sum })
}

/** Finds a path from a check back to itself through `needs`. Only the first check of a cycle gets a result. */
const findNeedsCycle = (
  start: string,
  checks: readonly { readonly id: string; readonly needs: readonly string[] }[]
): readonly string[] | undefined => {
  const follow = (path: readonly string[]): readonly string[] | undefined => {
    const last = checks.find(({ id }) => id === path.at(-1))
    for (const needed of last?.needs ?? []) {
      if (needed === start) return [...path, start]
      const found = path.includes(needed) ? undefined : follow([...path, needed])
      if (found !== undefined) return found
    }
    return undefined
  }
  const circle = follow([start])
  const order = checks.map(({ id }) => id)
  const isFirst = circle?.every((id) => order.indexOf(id) >= order.indexOf(start))
  return isFirst ? circle : undefined
}
