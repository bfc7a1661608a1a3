import { useEffect, useMemo, useState } from 'react'
import type { CourseLab, Lesson } from '../../course/course.ts'
import { prepareShownSection } from '../../course/lesson/gaps.ts'
import { readLesson } from '../../course/lesson/lesson.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { useUi } from '../frame/ui.ts'
import { applyPredictions } from './predictions.ts'
import { type Passage, splitPassages } from './search.ts'

export interface LessonPassage extends Passage {
  readonly lab: CourseLab
  /** The passage is in the part of the lesson with this index and this heading. */
  readonly section: number
  readonly heading: string
}

const passagesIn = (lab: CourseLab, lesson: Lesson): readonly LessonPassage[] =>
  lesson.flatMap(({ markdown, heading }, section) =>
    splitPassages(markdown).map((passage) => ({ ...passage, lab, section, heading }))
  )

/** Returns the passages of a lesson as it shows, and then the definitions in the other readable lessons. */
export const usePassages = (lab: CourseLab, sections: Lesson): readonly LessonPassage[] => {
  const { language, study } = useUi()
  const { course, closed, exam, values } = study
  const [others, setOthers] = useState<readonly LessonPassage[]>([])
  useEffect(() => {
    const definitionsIn = async (other: CourseLab): Promise<readonly LessonPassage[]> => {
      // A lesson that cannot be read is reported when its lab is opened.
      const lesson = await readLesson(other, language.locale).catch(() => [])
      const shown = lesson
        .map((section) =>
          applyPredictions(prepareShownSection(section, []), { lab: other, study, blocks: [] }, language)
        )
        .map((section) => ({ ...section, markdown: fillPlaceholders(section.markdown, values) }))
      return passagesIn(other, shown).filter(({ bold, italic }) => bold.length + italic.length > 0)
    }
    const labs = exam === undefined ? course.labs.filter(({ id }) => id !== lab.id && !closed.has(id)) : []
    void Promise.all(labs.map(definitionsIn)).then((all) => setOthers(all.flat()))
  }, [lab, course, closed, exam, values, study, language])
  return useMemo(() => [...passagesIn(lab, sections), ...others], [lab, sections, others])
}
