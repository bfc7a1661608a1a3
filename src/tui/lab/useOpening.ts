import { useEffect } from 'react'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import { noteLabOpened, openStudy } from '../../lab/study/study.ts'
import { useUi } from '../frame/ui.ts'

/** Marks a lab of questions as the current lab. For other labs, the first run of their checks does that. */
export const useOpening = (lab: CourseLab): void => {
  const { home, courseFolder } = useUi()
  useEffect(() => {
    if (!isOfQuestions(lab)) return
    openStudy(home, courseFolder)
      .then((study) => noteLabOpened(home, study, lab))
      // The note only decides which lab is chosen at the next start.
      .catch(() => undefined)
  }, [home, courseFolder, lab])
}
