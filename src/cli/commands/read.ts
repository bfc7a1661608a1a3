import { existsSync } from 'node:fs'
import { classFile } from '../../class/store.ts'
import { asShown } from '../../course/gaps.ts'
import { readLesson } from '../../course/lesson.ts'
import { Localization } from '../../course/localization.ts'
import { fill, withPlaceholders } from '../../course/variables.ts'
import { deskPrefix, isInDesk } from '../../desk.ts'
import { labToWorkOn, requireCourseLab } from '../../lab/study/study.ts'
import { loadHighlight } from '../../markdown/code-colors.ts'
import type { CommandHandler } from '../context.ts'
import { writeOut } from '../out.ts'
import { openStudyToRead } from '../study.ts'

/** `quorate read [LAB]`: prints the lesson, laid out for a terminal, or as Markdown for a file or a pipe. */
export const run: CommandHandler<[string | undefined, { readonly html?: string; readonly handout?: true }?]> = async (
  context,
  labId,
  { html, handout } = {}
) => {
  const { locale, columns, paint } = context
  const study = await openStudyToRead(context)
  // An instructor prepares a handout before the lab opens.
  const lab =
    handout && !isInDesk()
      ? requireCourseLab(study.course, labId ?? study.current.id)
      : labToWorkOn(study, labId ?? study.current.id)
  const isForOthers = handout || html !== undefined
  const values = isForOthers
    ? withPlaceholders(study.values, study.course.file.variables, handout ? 'all' : 'secrets')
    : study.values
  const hints = isForOthers ? {} : study.progress.get(lab.id)?.hints
  if (!handout && existsSync(classFile(context.home))) context.remark(context.messages.class.ownValues(deskPrefix))
  const sections = (await readLesson(lab, locale)).map((section) => ({
    ...section,
    heading: fill(section.heading, values),
    markdown: fill(asShown(section, lab.tasks, hints).markdown, values)
  }))
  const markdown = sections.map((section) => section.markdown).join('\n')
  const title = new Localization({ ...context, values }).text(lab.title)
  if (html !== undefined)
    await writeOut(html, (await import('../lesson-page.ts')).lessonPage({ id: lab.id, title }, markdown, context))
  if (context.json) {
    context.printJson({ lab: lab.id, title, sections })
  } else if (html !== undefined) {
    context.print(context.messages.grade.written({ file: html }))
  } else if (process.stdout.isTTY) {
    const [{ renderMarkdown }, highlight] = await Promise.all([
      import('../../markdown/render.ts'),
      loadHighlight(paint)
    ])
    context.print(renderMarkdown(markdown, { columns, paint, highlight }).join('\n'))
  } else {
    context.print(markdown.trimEnd())
  }
  return 0
}
