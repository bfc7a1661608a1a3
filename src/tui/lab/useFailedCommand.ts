import { useEffect } from 'react'
import type { CourseLab } from '../../course/course.ts'
import { listFailures, placeRuns } from '../../course/lesson/failures.ts'
import type { CommandLog } from '../../course/lesson/shell-runs.ts'
import { noteFailedCommand } from '../../lab/store/classroom.ts'
import { useUi } from '../frame/ui.ts'
import type { LoadedLesson } from './useLesson.ts'

/** Tells the room of a class about the last command that has failed, until a later command has replaced it. */
export const useFailedCommand = (lab: CourseLab, lesson: LoadedLesson, log: CommandLog): void => {
  const { home } = useUi()
  useEffect(() => {
    // An empty command log has not been read yet.
    if (lesson.kind !== 'lesson' || Object.keys(log).length === 0) return
    const run = listFailures(placeRuns(log, lab.id, lesson.blocks)).at(-1)
    void noteFailedCommand(
      home,
      run?.failure && {
        at: new Date(run.at).toISOString(),
        lab: lab.id,
        node: run.node,
        command: run.failure.command,
        // The room has one row for the error, and a program names its error last.
        error: run.failure.errorOutput.slice(-2).join(' ').slice(0, 400)
      }
    )
  }, [home, lab, lesson, log])
}
