import { useEffect, useState } from 'react'
import { readSheet } from '../../course/challenge/sheet.ts'
import type { CourseLab, Lesson } from '../../course/course.ts'
import { addBlockIds } from '../../course/lesson/block-ids.ts'
import { type LessonBlock, readBlocks } from '../../course/lesson/blocks.ts'
import { parseLesson, readLessonText } from '../../course/lesson/lesson.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { useUi } from '../frame/ui.ts'

/** A loaded lesson has the learner's values in it, or says why it cannot be read. */
export type LoadedLesson =
  | { readonly kind: 'loading' }
  | { readonly kind: 'lesson'; readonly lesson: Lesson; readonly blocks: readonly LessonBlock[] }
  | { readonly kind: 'problem'; readonly error: unknown }

const loading: LoadedLesson = { kind: 'loading' }

const readWithIds: typeof readSheet = async (lab, { locale }) =>
  parseLesson(addBlockIds(await readLessonText(lab, locale)))

/** Reads the lesson or the sheet of a lab. After a change of language, the old text stays until the new is read. */
export const useLesson = (lab: CourseLab, isSheet: boolean): LoadedLesson => {
  const { language, study } = useUi()
  const { course, values } = study
  const [last, setLast] = useState<{ readonly isSheet: boolean; readonly loaded: LoadedLesson }>()
  useEffect(() => {
    let isWanted = true
    const show = (loaded: LoadedLesson): void => {
      if (isWanted) setLast({ isSheet, loaded })
    }
    const read = isSheet ? readSheet : readWithIds
    const filled = read(lab, language).then((lesson) =>
      lesson.map((section) => ({ ...section, markdown: fillPlaceholders(section.markdown, values) }))
    )
    Promise.all([filled, isSheet ? [] : readBlocks(lab, { course, values })]).then(
      ([lesson, blocks]) => show({ kind: 'lesson', lesson, blocks }),
      (error: unknown) => show({ kind: 'problem', error })
    )
    return () => {
      isWanted = false
    }
  }, [lab, language, course, values, isSheet])
  return last?.isSheet === isSheet ? last.loaded : loading
}
