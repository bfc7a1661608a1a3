import { existsSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { callError } from '../../base/errors.ts'
import { rootFolder } from '../../base/root.ts'
import { lintCourse } from '../../checks/judge/lint.ts'
import { listEncodings } from '../../course/lint/encodings.ts'
import { adviseOnWords } from '../../course/lint/glossary.ts'
import { resolveCourseFolder } from '../../course/load/origin.ts'
import { isWarning } from '../../course/load/problem.ts'
import { loadMessages } from '../../i18n/locale.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { remarkOnEncodings } from '../output/encoding.ts'

interface Options {
  readonly new?: string
  readonly submissions?: readonly string[]
  readonly adjustments?: string
}

/**
 * Runs `quorate lint [DIR]`, which finds the mistakes in a course that show without controllers.
 * Warnings and advice on words do not change the exit code.
 */
export const run: CommandHandler<[string | undefined, Options?]> = async (context, named, options = {}) => {
  const folder = named === undefined ? context.courseFolder : resolveCourseFolder(named)
  if (options.new !== undefined) return begin(context, folder, options.new)
  const { messages, paint } = context
  const found = await lintCourse(folder)
  remarkOnEncodings(context, listEncodings(folder))
  const [problems, warnings] = [found.filter((one) => !isWarning(one)), found.filter(isWarning)]
  const advice = await adviseOnWords(folder)
  const lines = problems.map((problem) => messages.course.problem(problem))
  const grades =
    problems.length === 0 ? await tryOnSubmissions({ ...context, courseFolder: folder }, options) : undefined
  if (context.json) {
    context.printJson({
      problems: problems.map(({ place, code }, index) => ({ ...place, code, message: lines[index] ?? '' })),
      warnings: warnings.map((one) => ({ ...one.place, code: one.code, message: messages.course.problem(one) })),
      advice: advice.map((one) => ({ ...one.place, message: messages.course.advice(one) })),
      submissions: grades?.json,
      ok: problems.length === 0
    })
  } else {
    const count = (text: string): string =>
      problems.length === 0 ? messages.cli.sentences([text, messages.cli.lint.works]) : text
    if (advice.length > 0) {
      context.print([...advice.map(messages.course.advice), count(messages.cli.lint.advised(advice.length))].join('\n'))
    }
    if (warnings.length > 0) {
      context.print(
        [...warnings.map(messages.course.problem), count(messages.cli.lint.warned(warnings.length))].join('\n')
      )
    }
    const option = folder === join(rootFolder, 'labs') ? '' : ` --course ${relative('.', folder) || '.'}`
    if (problems.length === 0) context.print(paint('good', messages.cli.lint.clean + option))
    else context.print([...lines, messages.cli.lint.found(problems.length)].join('\n'))
    if (grades !== undefined) context.print(grades.text)
  }
  if (problems.length > 0) return 2
  return grades?.needsDecision ? 1 : 0
}

const tryOnSubmissions = async (context: CliContext, { submissions, adjustments }: Options) =>
  submissions && (await import('../grading/lint-submissions.ts')).lintSubmissions(context, submissions, adjustments)

/** The next update of an installed package would remove a new lab from the course of that package. */
const isReplacedByUpdates = (folder: string): boolean =>
  folder === join(rootFolder, 'labs') && !existsSync(join(rootFolder, 'src', 'bin.ts'))

/** Runs `quorate lint --new ID [DIR]`, which writes a small, complete lab to start from. */
const begin = async (context: CliContext, course: string, lab: string): Promise<number> => {
  if (isReplacedByUpdates(course)) throw callError('course-folder-needed', {})
  const { createLab } = await import('../../authoring/new/new-lab.ts')
  const { messages } = context
  const all = { en: await loadMessages('en'), 'zh-CN': await loadMessages('zh-CN') }
  const { folder, created, changed } = await createLab(course, lab, { all, own: messages })
  if (context.json) {
    context.printJson({ lab, folder, created, changed })
    return 0
  }
  const named = (files: readonly string[]): string => files.map((file) => relative(course, file)).join(', ')
  const beside = created.filter((file) => !file.startsWith(join(folder, sep)))
  const texts = messages.cli.lint
  const lines = [
    context.paint('good', texts.created({ lab, folder })),
    ...(beside.length > 0 ? [texts.createdBeside(named(beside))] : []),
    ...(changed.length > 0 ? [texts.changed(named(changed))] : []),
    texts.next({ lab, course })
  ]
  context.print(lines.join('\n'))
  return 0
}
