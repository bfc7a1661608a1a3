import { existsSync } from 'node:fs'
import { moveOutcomesToEnd } from '../../authoring/site/handout.ts'
import { deskPrefix, isInDesk } from '../../base/desk.ts'
import { callError } from '../../base/errors.ts'
import { writeOut } from '../../base/files/out-file.ts'
import { getRegisterFile } from '../../class/store.ts'
import { readSheet } from '../../course/challenge/sheet.ts'
import type { CourseLab, Lesson } from '../../course/course.ts'
import { prepareShownSection } from '../../course/lesson/gaps.ts'
import { readLesson } from '../../course/lesson/lesson.ts'
import { showOptional } from '../../course/lesson/optional.ts'
import { formatQuotation } from '../../course/lesson/predictions.ts'
import { findVariantChoice, labelAllVariants, selectVariant } from '../../course/lesson/variants.ts'
import { Localization } from '../../course/localization.ts'
import { hasProductionPage, productionId, readProductionPage } from '../../course/production.ts'
import { showScenes } from '../../course/quorum-model/scene.ts'
import { fillPlaceholders, maskValues } from '../../course/variables.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import { addToReading, loadReading } from '../../progress/store/reading.ts'
import { requireCourseLab, requireLabToWorkOn, type Study } from '../../progress/study/study.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { offerHelp, requireHelp } from '../../testbed/actions/help.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { hideOpenOutcomes } from '../course/predictions.ts'
import { openStudyToRead } from '../course/study.ts'
import { tryProvidingPackages } from '../machines/lab-packages.ts'
import { printPaged } from '../output/paged.ts'

interface Options {
  readonly all?: true
  readonly answers?: true
  readonly html?: string
  readonly handout?: true
  readonly page?: string
  readonly lesson?: true
  readonly variant?: string
}

/** A reading is a text to show, which contains the learner's values or placeholders. */
interface Reading {
  readonly id: string
  readonly title: string
  readonly sections: Lesson
  readonly lab?: CourseLab
}

/** Runs `quorate read [LAB]`, which shows a lesson or a sheet in a pager, or prints Markdown to a file or a pipe. */
export const run: CommandHandler<[string | undefined, Options?]> = async (context, labId, options = {}) => {
  const { html, handout } = options
  const { columns, paint } = context
  const study = await openStudyToRead(context)
  if (options.all || options.answers) {
    if (!options.all || html === undefined || labId !== undefined) throw callError('site-call', {})
    return (await import('../course/write-site.ts')).writeSite(context, study, html, options.answers === true)
  }
  const { course } = study
  const isLastPage = labId === productionId && hasProductionPage(course) && !course.labs.some(({ id }) => id === labId)
  const { id, title, sections, lab } = isLastPage
    ? await readLastPage(context, study, options)
    : await readLab(context, study, labId ?? study.current.id, options)
  const markdown = sections.map((section) => section.markdown).join('\n')
  if (html !== undefined)
    await writeOut(
      html,
      (await import('../../authoring/site/lesson-page.ts')).renderLessonPage(
        { id: lab?.id, folder: lab?.folder, title },
        markdown,
        context
      ),
      'everybody'
    )
  // A learner without the UI runs the lesson's commands next.
  const isOnlyRead = lab === undefined || handout || html !== undefined || context.json
  const problem = isOnlyRead ? undefined : await tryProvidingPackages(context, lab)
  if (problem !== undefined && !process.stdout.isTTY) context.remark(problem)
  if (context.json) {
    context.printJson({ lab: id, title, sections })
  } else if (html !== undefined) {
    context.print(context.messages.grade.written({ file: html }))
  } else if (process.stdout.isTTY) {
    const { renderMarkdown } = await import('../../render/markdown/render.ts')
    // The pager would hide a message that was printed earlier.
    const warning = problem === undefined ? [] : [...wrapText(problem, columns).map((row) => paint('warning', row)), '']
    const rows = renderMarkdown(markdown, { columns, paint, longCode: 'whole' })
    await printPaged(context, [...warning, ...rows].join('\n'))
  } else {
    context.print((handout ? markdown : withOwnCommands(markdown)).trimEnd())
  }
  return 0
}

const readLastPage = async ({ locale }: CliContext, { course }: Study, { page }: Options): Promise<Reading> => {
  const sections = await readProductionPage(course, locale)
  return { id: productionId, title: sections[0]?.heading ?? '', sections: onPage(sections, page, productionId) }
}

const readLab = async (context: CliContext, study: Study, id: string, options: Options): Promise<Reading> => {
  const { html, handout, page } = options
  // An instructor prepares a handout before the lab opens.
  const lab = handout && !isInDesk() ? requireCourseLab(study.course, id) : requireLabToWorkOn(study, id)
  const isForOthers = handout || html !== undefined
  const values = isForOthers
    ? maskValues(study.values, study.course.file.variables, handout ? 'all' : 'secrets')
    : study.values
  const hints = isForOthers ? {} : study.progress.get(lab.id)?.hints
  if (!handout && existsSync(getRegisterFile(context.home)))
    context.remark(context.messages.class.ownValues(deskPrefix))
  const isSheet = lab.challenge !== undefined && !options.lesson
  const isHelp = lab.challenge !== undefined && !isSheet
  if (isHelp) requireHelp(study, lab)
  const whole = await (isSheet ? readSheet(lab, context) : readLesson(lab, context.locale))
  const written = onPage(await withVariants(context, whole, lab, options), page, lab.id)
  if (isHelp) await (await offerHelp(context.home, study, lab, { kind: 'lesson' }, context.messages)).take()
  const asked = isForOthers ? moveOutcomesToEnd(written, lab, context) : hideOpenOutcomes(written, lab, study, context)
  const sections = asked.map((section) => ({
    ...section,
    heading: fillPlaceholders(section.heading, values),
    markdown: showScenes(
      showOptional(
        fillPlaceholders(prepareShownSection(section, lab.tasks, hints).markdown, values),
        formatQuotation(context.messages.lessonParts.optional)
      ),
      context.messages,
      context.messages.quorumModel.howToPlay.elsewhere,
      context.paint.spoken
    )
  }))
  return { id, title: new Localization({ ...context, values }).text(lab.title), sections, lab }
}

/**
 * Chooses the learner's variant, or all variants in a text for others. `--variant` overrides both.
 * @throws call error `variant-unknown`
 */
const withVariants = async (
  { home, messages: { lessonParts: words } }: CliContext,
  lesson: Lesson,
  lab: CourseLab,
  { variant, html, handout }: Options
): Promise<Lesson> => {
  const choice = findVariantChoice(lesson, variant === undefined ? (await loadReading(home)).variants : [variant])
  if (variant !== undefined && variant !== choice.shown)
    throw callError('variant-unknown', { name: variant.slice(0, 80), names: choice.names.join(', ') })
  if (handout || html !== undefined)
    return variant ? selectVariant(lesson, variant) : labelAllVariants(lesson, words.variant, words.afterVariants)
  if (variant !== undefined) await addToReading(home, { variants: [variant] })
  return selectVariant(lesson, choice.shown, formatQuotation(words.variantInRead({ ...choice, lab: lab.id })))
}

/** Selects one page by its number in the UI or by its task, or else all pages. @throws call error `page-unknown` */
const onPage = (lesson: Lesson, page: string | undefined, lab: string): Lesson => {
  const found = lesson.filter(({ task }, index) => page === undefined || page === task || page === String(index + 1))
  if (page === undefined || found.length > 0) return found
  const tasks = lesson.flatMap(({ task }) => task ?? []).join(', ')
  throw callError('page-unknown', { lab, page: page.slice(0, 80), pages: lesson.length, tasks })
}
