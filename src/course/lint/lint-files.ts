import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { readText } from '../../base/files/read-text.ts'
import { buildTopology, defaultPrefix } from '../../base/topology.ts'
import { type Locale, locales } from '../../i18n/messages.ts'
import { getSheetFile, suppliesFolder } from '../challenge/sheet.ts'
import { isOfQuestions, type Lesson, listCourseLanguages } from '../course.ts'
import { findCodeBlocks, getLessonFile, parseLesson } from '../lesson/lesson.ts'
import { builtInFolder, isInherited } from '../load/built-in.ts'
import { listFolderNames } from '../load/files.ts'
import type { ParsedCourse, ParsedLab } from '../load/parse.ts'
import { describeUnknown, type ReportProblem } from '../load/report-problem.ts'
import { experimentsFolder, experimentsParts, labParts, scriptsFolder } from '../load/sources.ts'
import { coursePartNames } from '../parts-of-folder.ts'
import type { CourseFile } from '../schema/course.ts'
import { getMistakeScript, parseScriptTask, scriptFolders } from '../scripts.ts'
import { findPlaceholders, listBuiltInVariables } from '../variables.ts'
import { lintCode, lintInstructions, lintSameCode, readKnownCommands } from './lint-code.ts'
import { lintGaps, lintPredictions, lintScenes, lintSideTexts, outlinePredictions } from './lint-markers.ts'
import { lintSheet } from './lint-sheet.ts'
import { lintPlaceholders } from './lint-texts.ts'

/** Checks lessons and scripts, and finds files that nothing uses. */
export const lintFiles = async (parsed: ParsedCourse, report: ReportProblem): Promise<void> => {
  const listed = parsed.file?.content.labs ?? []
  const file = parsed.file?.content ?? {}
  const isExtending = parsed.file?.content.extends !== undefined
  for (const name of listFolderNames(parsed.folder)) {
    const lab = /^\d\d-(?<id>.+)$/.exec(name)?.groups?.['id']
    if (isExtending && lab === undefined && !isIgnored(name) && existsSync(join(parsed.folder, name, 'lab.yaml')))
      report({ file: join(parsed.folder, name) }, { code: 'lab-unread', name, id: name.replace(/^\d+[-_ ]*/, '') })
    // Rosters and grades may lie beside the one file of such a course. These files are never copied with the course.
    if (isExtending && lab === undefined) continue
    const belongs = coursePartNames.includes(name) || isIgnored(name)
    if (!belongs && (lab === undefined || !listed.includes(lab))) stray(join(parsed.folder, name), report)
  }
  for (const name of listFolderNames(join(parsed.folder, 'diagnoses'))) {
    if (!name.endsWith('.yaml') && !isIgnored(name)) stray(join(parsed.folder, 'diagnoses', name), report)
  }
  const drills = ['common.yaml', 'scripts', ...(parsed.file?.content.drills ?? [])]
  for (const name of listFolderNames(join(parsed.folder, 'drills'))) {
    if (!drills.includes(name) && !isIgnored(name)) stray(join(parsed.folder, 'drills', name), report)
  }
  if (isExtending && listFolderNames(parsed.folder).includes(experimentsFolder))
    stray(join(parsed.folder, experimentsFolder), report)
  lintExperimentsFiles(parsed, report)
  const variables = [
    ...listBuiltInVariables(buildTopology(defaultPrefix)),
    ...Object.keys(parsed.file?.content.variables ?? {})
  ]
  const commands = [
    ...(isExtending ? await readKnownCommands(builtInFolder, report) : []),
    ...(await readKnownCommands(parsed.folder, report))
  ]
  for (const lab of parsed.labs.filter(({ source }) => !isInherited({ file }, source.folder))) {
    // Problems show the path that the user gave, not the absolute path.
    const shown: Shown = (file) =>
      join(parsed.folder, file.slice(lab.lab.folder.length - basename(lab.lab.folder).length))
    const [languages, definitions] = [listCourseLanguages(parsed.file?.content), parsed.file?.content.variables ?? {}]
    await lintLabFiles(lab, { variables, definitions, commands, languages }, shown, report)
  }
}

type Shown = (file: string) => string

/** The vocabulary has the names that lessons and scripts may use, and the languages of the lessons. */
interface Vocabulary {
  readonly languages: readonly Locale[]
  readonly variables: readonly string[]
  readonly definitions: CourseFile['variables']
  readonly commands: readonly string[]
}

/** A README is no part of the course. */
const isIgnored = (name: string): boolean => /^README.*\.md$/.test(name)

const stray = (file: string, report: ReportProblem): void => report({ file }, { code: 'stray', name: basename(file) })

const textOf = (file: string): Promise<string | undefined> => readText(file).catch(() => undefined)

const lintExperimentsFiles = ({ folder, experiments }: ParsedCourse, report: ReportProblem): void => {
  if (experiments === undefined) return
  const shared = join(folder, experimentsFolder)
  const expected = [scriptsFolder, ...experimentsParts.map((key) => `${key}.yaml`), ...experiments.scripts]
  const scripts = listFolderNames(join(shared, scriptsFolder)).map((name) => `${scriptsFolder}/${name}`)
  for (const path of [...listFolderNames(shared), ...scripts]) {
    if (!expected.includes(path) && !isIgnored(basename(path))) stray(join(shared, path), report)
  }
}

const lintLabFiles = async (
  parsed: ParsedLab,
  vocabulary: Vocabulary,
  shown: Shown,
  report: ReportProblem
): Promise<void> => {
  const { lab } = parsed
  const expected = [
    'lab.yaml',
    ...labParts.map((key) => `${key}.yaml`),
    scriptsFolder,
    'solution',
    'mistakes',
    'routes',
    'images',
    suppliesFolder,
    ...locales.flatMap((locale) =>
      [getLessonFile(lab, locale), getSheetFile(lab, locale)].map((file) => basename(file))
    )
  ]
  for (const name of listFolderNames(lab.folder)) {
    if (!expected.includes(name) && !isIgnored(name)) stray(shown(join(lab.folder, name)), report)
  }
  for (const name of listFolderNames(join(lab.folder, scriptsFolder))) {
    const path = `${scriptsFolder}/${name}`
    if (!parsed.scripts.includes(path) && !isIgnored(name)) stray(shown(join(lab.folder, path)), report)
  }
  await lintLessons(parsed, vocabulary, shown, report)

  const lintFile = async (file: string): Promise<string | undefined> => {
    const text = await textOf(file)
    if (text === undefined) report({ file: shown(file) }, { code: 'missing-file', name: basename(file) })
    else lintLines(text, vocabulary.variables, shown(file), report)
    return text
  }
  for (const locale of lab.hasSheet || lab.repairs ? vocabulary.languages : []) {
    const text = await lintFile(getSheetFile(lab, locale))
    if (text !== undefined)
      lintSheet(lab, vocabulary.definitions, { file: shown(getSheetFile(lab, locale)), text }, report)
  }
  for (const name of listFolderNames(join(lab.folder, suppliesFolder)))
    await lintFile(join(lab.folder, suppliesFolder, name))
  const tasks = lab.tasks.map(({ id }) => id)
  const taskScripts = async (folder: string): Promise<readonly string[]> => {
    const done: string[] = []
    for (const name of listFolderNames(folder)) {
      const task = parseScriptTask(name)
      if (task === undefined) stray(shown(join(folder, name)), report)
      else if (!tasks.includes(task)) report({ file: shown(join(folder, name)) }, describeUnknown('task', task, tasks))
      else if (done.includes(task))
        report({ file: shown(join(folder, name)) }, { code: 'duplicate', of: 'task', id: task })
      else done.push(task)
      if (task !== undefined) await lintFile(join(folder, name))
    }
    return done
  }

  const solved = await taskScripts(scriptFolders.solution(lab))
  for (const task of isOfQuestions(lab) ? [] : tasks) {
    const name = `NN-${task}.sh`
    if (!solved.includes(task)) report({ file: shown(scriptFolders.solution(lab)) }, { code: 'missing-file', name })
  }
  for (const { name } of lab.mistakes) await lintFile(getMistakeScript(lab, name))
  const mistakes = lab.mistakes.map(({ name }) => `${name}.sh`)
  for (const name of listFolderNames(scriptFolders.mistakes(lab))) {
    if (!mistakes.includes(name)) stray(shown(join(scriptFolders.mistakes(lab), name)), report)
  }
  const routes = lab.routes.map(({ name }) => name)
  for (const name of listFolderNames(scriptFolders.routes(lab))) {
    if (!routes.includes(name)) stray(shown(join(scriptFolders.routes(lab), name)), report)
  }
  for (const name of routes) {
    const folder = scriptFolders.route(lab, name)
    if ((await taskScripts(folder)).length === 0)
      report({ file: shown(folder) }, { code: 'missing-file', name: 'NN-<task>.sh' })
  }
}

/** Reports unknown variables, with their lines. */
const lintLines = (text: string, variables: readonly string[], file: string, report: ReportProblem): void => {
  for (const [index, line] of text.split('\n').entries()) {
    const column = line.indexOf('{{') + 1
    if (column > 0) lintPlaceholders(line, variables, { file, line: index + 1, column }, report)
  }
}

interface ReadLesson {
  readonly locale: Locale
  readonly file: string
  readonly text: string
  readonly sections: Lesson
}

const lintLessons = async (
  { lab }: ParsedLab,
  { variables, commands, languages }: Vocabulary,
  shown: Shown,
  report: ReportProblem
): Promise<void> => {
  const tasks = lab.tasks.map(({ id }) => id)
  const lessons: ReadLesson[] = []
  for (const locale of languages) {
    const path = getLessonFile(lab, locale)
    const file = shown(path)
    const text = await textOf(path)
    if (text === undefined) {
      report({ file }, { code: 'missing-file', name: basename(path) })
      continue
    }
    const sections = parseLesson(text)
    const lineOf = (heading: string): number =>
      text.split('\n').findIndex((line) => line.startsWith(`## ${heading}`)) + 1
    const taught = sections.flatMap(({ task, heading }) => (task === undefined ? [] : [{ task, heading }]))
    for (const [index, { task, heading }] of taught.entries()) {
      const place = { file, line: lineOf(heading), column: 1 }
      if (!tasks.includes(task)) report(place, describeUnknown('task', task, tasks))
      if (taught.findIndex((other) => other.task === task) < index)
        report(place, { code: 'duplicate', of: 'task', id: task })
    }
    for (const task of tasks) {
      if (!taught.some((section) => section.task === task)) report({ file }, { code: 'section-missing', task })
    }
    lintLines(text, variables, file, report)
    lintCode(text, commands, file, report)
    lintGaps(text, file, report)
    lintScenes(text, file, report)
    lintSideTexts(text, file, report)
    lintPredictions({ file, text }, lab.quiz, report)
    lintInstructions({ file, text }, basename(getLessonFile(lab, languages.includes('en') ? 'en' : locale)), report)
    lessons.push({ locale, file, text, sections })
  }
  const [first, second] = lessons
  if (first !== undefined && second !== undefined) compareLessons(first, second, report)
}

const compareLessons = (first: ReadLesson, second: ReadLesson, report: ReportProblem): void => {
  const outline = ({ sections }: ReadLesson): string => sections.map(({ task }) => task ?? '').join()
  if (outline(first) !== outline(second)) {
    report({ file: second.file }, { code: 'sections-differ', other: basename(first.file) })
    return
  }
  if (outlinePredictions(first.text) !== outlinePredictions(second.text))
    report({ file: second.file }, { code: 'predictions-differ', other: basename(first.file) })
  let sameCount = true
  for (const [index, section] of second.sections.entries()) {
    const model = first.sections[index]
    if (model === undefined) continue
    const expected = findCodeBlocks(model.markdown).length
    const found = findCodeBlocks(section.markdown).length
    if (found !== expected) {
      sameCount = false
      const detail = { heading: section.heading, found, expected, other: basename(first.file) }
      report({ file: second.file }, { code: 'code-blocks-differ', ...detail })
    }
    for (const [one, other, lesson] of [
      [model, section, first],
      [section, model, second]
    ] as const) {
      const others = findPlaceholders(other.markdown)
      for (const name of findPlaceholders(one.markdown).filter((used) => !others.includes(used))) {
        report({ file: lesson.file }, { code: 'one-language-variable', name, locale: lesson.locale })
      }
    }
  }
  if (sameCount) lintSameCode(first, second, report)
}
