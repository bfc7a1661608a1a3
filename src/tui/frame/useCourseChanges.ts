import { realpath } from 'node:fs/promises'
import { isDeepStrictEqual } from 'node:util'
import { type Dispatch, type SetStateAction, useEffect, useRef } from 'react'
import { findClosedParts } from '../../progress/study/schedule.ts'
import { openStudy, type Study } from '../../progress/study/study.ts'
import type { UiServices } from './ui.ts'

/** The period is in milliseconds. */
const period = 2000

const keep = <T>(before: T | undefined, now: T): T => (before && isDeepStrictEqual(before, now) ? before : now)

/** Screens start again when they get another object, so each part that has not changed stays the same object. */
const keepUnchanged = (before: Study, now: Study): Study => {
  const labs = now.course.labs.map((lab) =>
    keep(
      before.course.labs.find(({ id }) => id === lab.id),
      lab
    )
  )
  const course = keep(before.course, { ...now.course, labs })
  const current = course.labs.find(({ id }) => id === now.current.id) ?? now.current
  return keep(before, { ...now, course, current, values: keep(before.values, now.values) })
}

/** Reads the course again when the instructor has replaced it, and when a part opens or closes. */
export const useCourseChanges = (
  { home, courseFolder }: Pick<UiServices, 'home' | 'courseFolder'>,
  { whole: { course }, briefing }: Study,
  setStudy: Dispatch<SetStateAction<Study>>
): void => {
  const known = useRef<string>(undefined)
  const canChange = briefing !== undefined || course.parts.some(({ opens }) => opens)
  useEffect(() => {
    if (!canChange) return undefined
    const update = async (): Promise<void> => {
      // In a desk, the folder is a link that leads to another place for each version of the course.
      const version = JSON.stringify([await realpath(courseFolder), [...findClosedParts(course, Date.now()).keys()]])
      if (version === known.current) return
      const now = await openStudy(home, courseFolder)
      known.current = version
      setStudy((before) => (before.workspace.id === now.workspace.id ? keepUnchanged(before, now) : before))
    }
    // A course that is just being replaced is read the next time.
    const timer = setInterval(() => update().catch(() => undefined), period)
    return () => clearInterval(timer)
  }, [home, courseFolder, course, canChange, setStudy])
}
