import { useEffect, useRef } from 'react'
import type { LabModel } from './useLabModel.ts'

/** This object knows how far the learner has read each page of the lesson since the lab was opened. */
export interface Unread {
  /** Notes that the learner turns to the next page. @returns how many rows of this page were never in view */
  readonly leave: () => number
  /** Returns, only once, the row at which a page was left with unread text. */
  readonly takeRow: (section: number) => number | undefined
}

export const useUnread = ({ state, rows, scroll, limit, areas }: LabModel): Unread => {
  /** Each page has a share and not a row, because the number of rows changes with the window. */
  const read = useRef(new Map<number, number>())
  const leftAt = useRef(new Map<number, number>())
  const { section } = state
  const isLesson = state.page === 'lesson'
  const isInView = isLesson && rows.length > 0 && areas.some(({ pane }) => pane === 'lesson')
  const share = isInView ? 1 - (limit - scroll) / rows.length : 0
  useEffect(() => {
    read.current.set(section, Math.max(share, read.current.get(section) ?? 0))
  }, [section, share])
  return {
    leave: () => {
      const unread = isLesson ? Math.round((1 - Math.max(share, read.current.get(section) ?? 0)) * rows.length) : 0
      if (unread > 0) leftAt.current.set(section, scroll)
      return unread
    },
    takeRow: (wanted) => {
      const row = leftAt.current.get(wanted)
      leftAt.current.delete(wanted)
      return row
    }
  }
}
