import { existsSync } from 'node:fs'
import { relative } from 'node:path'
import { doLesson, type LessonRun } from '../../../authoring/proofs/lesson/do-lesson.ts'
import type { LessonFault } from '../../../authoring/proofs/lesson/fault.ts'
import { judgeLab } from '../../../authoring/proofs/proofs.ts'
import { withOwnTestbed } from '../../../authoring/proofs/recording/own-testbed.ts'
import { getMainRelease } from '../../../authoring/proofs/states.ts'
import type { Selection } from '../../../authoring/proofs/targets.ts'
import type { Course, CourseLab } from '../../../course/course.ts'
import { getLessonFile } from '../../../course/lesson/lesson.ts'
import { readPages, type Step } from '../../../course/lesson/lesson-steps.ts'
import { locales } from '../../../i18n/locales.ts'
import type { Study } from '../../../progress/study/study.ts'
import type { TestbedContext } from '../../../testbed/machines/session.ts'
import { formatProof, formatProofMark } from '../../check/proof-text.ts'
import type { CliContext } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'

const readSteps = async (lab: CourseLab): Promise<readonly Step[]> =>
  (await readPages(lab)).flatMap(({ steps }) => steps)

/** Selects the labs whose lessons have blocks for controllers, and names the other labs in a remark. */
export const selectLessons = async (context: CliContext, all: readonly Selection[]): Promise<readonly Selection[]> => {
  const selected: Selection[] = []
  for (const { lab } of all) {
    if ((await readSteps(lab)).some(({ kind }) => kind === 'block')) selected.push({ lab, named: ['lesson'] })
    else context.remark(context.messages.lessonRun.noBlocks(lab.id))
  }
  return selected
}

export const createLessonRun = (
  cli: CliContext,
  context: TestbedContext,
  study: Study,
  records: boolean
): LessonRun => ({
  context,
  study,
  records,
  locale: cli.locale,
  job: cli.job,
  onPart: ({ id }, part) => cli.remark(cli.messages.cli.verify.part(id, part))
})

export const formatLessonFault = (context: CliContext, lab: CourseLab, fault: LessonFault): string => {
  const texts = context.messages.lessonRun
  const file = relative('.', locales.map((locale) => getLessonFile(lab, locale)).find(existsSync) ?? '')
  const title =
    'line' in fault
      ? `${[`${file}:${fault.line}`, fault.node].filter(Boolean).join(' ')}: ${texts.step[fault.kind]}`
      : texts.page[fault.kind](fault)
  const lines = fault.output === '' ? [] : fault.output.split('\n')
  return [`  ${formatProofMark(context, false)}${title}`, ...lines.map((line) => `      ${line}`)].join('\n')
}

/** Runs `quorate verify --lesson`, which does lessons on new controllers and stores nothing. */
export const verifyLessons = async (
  context: CliContext,
  course: Course,
  selections: readonly Selection[],
  { keeps }: { readonly keeps: boolean }
): Promise<number> => {
  const texts = context.messages.lessonRun
  if (!(await confirm(context, texts.question))) return 1
  const labs: { readonly ok: boolean }[] = []
  await withOwnTestbed(context.lab, { release: getMainRelease(course), keeps }, context.job, async (own, ownStudy) => {
    const run = createLessonRun(context, own, { ...ownStudy, course }, false)
    for (const { lab } of selections) {
      const began = performance.now()
      const faults: LessonFault[] = []
      const pages = await readPages(lab)
      const observed = await doLesson(run, lab, pages, (fault) => {
        faults.push(fault)
        if (!context.json) context.print(formatLessonFault(context, lab, fault))
      })
      const proof = judgeLab(lab, ['lesson'], observed ? [observed] : [], performance.now() - began)
      const count = (...kinds: readonly Step['kind'][]): number =>
        pages.flatMap(({ steps }) => steps).filter(({ kind }) => kinds.includes(kind)).length
      const document = { ...proof, blocks: count('block', 'host'), skipped: count('skip'), faults }
      labs.push(document)
      if (!context.json)
        context.print(`${formatProof(context, proof)}\n  ${texts.counts({ ...document, faults: faults.length })}`)
    }
  })
  const ok = labs.every((lab) => lab.ok)
  if (context.json) context.printJson({ labs, ok })
  return ok ? 0 : 1
}
