import { existsSync } from 'node:fs'
import { classFile } from '../../class/store.ts'
import { asShown } from '../../course/gaps.ts'
import { readLesson } from '../../course/lesson.ts'
import { Localization } from '../../course/localization.ts'
import { fill } from '../../course/variables.ts'
import { deskPrefix } from '../../desk.ts'
import { labToWorkOn } from '../../lab/study/study.ts'
import { loadHighlight } from '../../markdown/code-colors.ts'
import type { CommandHandler } from '../context.ts'
import { openStudyToRead } from '../study.ts'

/** `quorate read [LAB]`: prints the lesson, laid out for a terminal, or as Markdown for a file or a pipe. */
export const run: CommandHandler<[string | undefined]> = async (context, labId) => {
  const { locale, columns, paint } = context
  const study = await openStudyToRead(context)
  const [lab, { values }] = [labToWorkOn(study, labId ?? study.current.id), study]
  if (existsSync(classFile(context.home))) context.remark(context.messages.class.ownValues(deskPrefix))
  const sections = (await readLesson(lab, locale)).map((section) => ({
    ...section,
    heading: fill(section.heading, values),
    markdown: fill(asShown(section, lab.tasks, study.progress.get(lab.id)?.hints).markdown, values)
  }))
  const markdown = sections.map((section) => section.markdown).join('\n')
  if (context.json) {
    context.printJson({ lab: lab.id, title: new Localization({ ...context, values }).text(lab.title), sections })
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
