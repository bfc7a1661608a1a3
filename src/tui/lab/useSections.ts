import { useEffect, useMemo } from 'react'
import type { CourseLab, Lesson } from '../../course/course.ts'
import { type PlacedRun, placeRuns } from '../../course/lesson/failures.ts'
import { prepareShownSection } from '../../course/lesson/gaps.ts'
import { showOptional } from '../../course/lesson/optional.ts'
import { formatQuotation, listOutcomes } from '../../course/lesson/predictions.ts'
import type { CommandLog } from '../../course/lesson/shell-runs.ts'
import { findVariantChoice, selectVariant, type VariantChoice } from '../../course/lesson/variants.ts'
import { showScenes } from '../../course/quorum-model/scene.ts'
import { useUi } from '../frame/ui.ts'
import { applyPredictions, nameBlock, type Watched } from './predictions.ts'
import type { LoadedLesson } from './useLesson.ts'
import type { KeptReading } from './useReading.ts'

export interface Sections {
  readonly choice: VariantChoice
  /** These pages are in the chosen variant, with their markers and the answers to their gaps. */
  readonly written: Lesson
  /** The learner sees these pages. */
  readonly sections: Lesson
  readonly watched: Watched
  readonly runs: readonly PlacedRun[]
}

/** A block that names several controllers has run when the last of them has run it. */
const hasRun = (id: string, runs: readonly PlacedRun[]): boolean => {
  const own = runs.filter(({ block }) => block?.id === id)
  return own[0]?.block?.nodes.every((node) => own.some((run) => run.node === node)) ?? false
}

/** Works out what shows of a lesson, and keeps the blocks that its outcomes have waited for. */
export const useSections = (
  lab: CourseLab,
  lesson: LoadedLesson,
  log: CommandLog,
  { variants, blocks, add }: KeptReading
): Sections => {
  const { paint, language, study } = useUi()
  const { messages } = language
  const loaded = lesson.kind === 'lesson' ? lesson : undefined
  const choice = useMemo(() => findVariantChoice(loaded?.lesson ?? [], variants), [loaded, variants])
  const written = useMemo(
    () => selectVariant(loaded?.lesson ?? [], choice.shown, formatQuotation(messages.lessonParts.variantInUi(choice))),
    [loaded, choice, messages]
  )
  const runs = useMemo(() => placeRuns(log, lab.id, loaded?.blocks ?? []), [log, lab, loaded])
  const awaited = useMemo(() => written.flatMap(({ markdown }) => listOutcomes(markdown)), [written])
  useEffect(() => {
    const run = awaited.flatMap(({ after }) =>
      after !== undefined && hasRun(after, runs) ? nameBlock(lab, after) : []
    )
    if (run.some((name) => !blocks.includes(name))) add({ blocks: run })
  }, [awaited, runs, lab, blocks, add])
  const watched = useMemo(() => ({ lab, study, blocks }), [lab, study, blocks])
  const sections = useMemo(
    () =>
      written.map((section) => {
        // The predictions come first, because an outcome also waits for a block that only the last hint shows.
        const predicted = applyPredictions(section, watched, language)
        const { markdown } = prepareShownSection(predicted, lab.tasks, study.progress.get(lab.id)?.hints)
        const marked = showOptional(markdown, formatQuotation(messages.lessonParts.optional))
        return { ...section, markdown: showScenes(marked, messages, messages.quorumModel.howToPlay.inUi, paint.spoken) }
      }),
    [written, watched, lab, study, language, messages, paint]
  )
  return { choice, written, sections, watched, runs }
}
