import { useEffect, useState } from 'react'
import type { CourseLab } from '../../course/course.ts'
import { fill } from '../../course/variables.ts'
import { useUi } from '../frame/ui.ts'
import type { LabState } from '../lab/lab-state.ts'
import type { PageOfLesson } from './go-on.ts'

/** Returns the page that a lab was left at. The page is read after the first frame. */
export const usePage = (lab: CourseLab | undefined, left: LabState | undefined): PageOfLesson | undefined => {
  const { language, study } = useUi()
  const { locale } = language
  const { values } = study
  const section = left?.section
  const [found, setFound] = useState<{ readonly key: string; readonly page: PageOfLesson }>()
  const key = `${lab?.id} ${locale} ${section}`
  useEffect(() => {
    if (lab === undefined || lab.challenge || section === undefined) return
    let isWanted = true
    const read = async (): Promise<void> => {
      const { readLesson } = await import('../../course/lesson/lesson.ts')
      const lesson = await readLesson(lab, locale)
      const at = Math.min(section, lesson.length - 1)
      const heading = fill(lesson[at]?.heading ?? '', values)
      if (isWanted) setFound({ key, page: { page: at + 1, of: lesson.length, heading } })
    }
    // A lesson that cannot be read is reported when it is opened.
    read().catch(() => undefined)
    return () => {
      isWanted = false
    }
  }, [lab, locale, section, values, key])
  return found?.key === key ? found.page : undefined
}
