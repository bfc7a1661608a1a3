import { useEffect, useSyncExternalStore } from 'react'
import type { CourseLab } from '../../course/course.ts'
import { fill } from '../../course/variables.ts'
import type { Ui } from '../frame/ui.ts'

/** Adds the rows of a lab to the live view while that lab is open. */
export const useLabRows = ({ machines, study: { values }, language: { locale } }: Ui, lab: CourseLab): void => {
  const live = useSyncExternalStore(machines.subscribe, machines.getSnapshot)?.live
  useEffect(() => {
    const filled = (text: string): string => fill(text, values)
    const rows = (lab.live ?? []).map(({ title, run, args }) => ({
      title: filled(title[locale]),
      run: filled(run),
      args: args.map(filled)
    }))
    live?.setLabRows(rows)
    return () => live?.setLabRows([])
  }, [live, lab, values, locale])
}
