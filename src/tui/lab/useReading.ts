import { useCallback, useEffect, useRef, useState } from 'react'
import { addToReading, loadReading, mergeReading, noReading, type Reading } from '../../progress/store/reading.ts'
import { useUi } from '../frame/ui.ts'

export interface KeptReading extends Reading {
  readonly add: (added: Partial<Reading>) => void
}

/** Returns the learner's variants, and the blocks that count as run. An addition shows while it is being stored. */
export const useReading = (): KeptReading => {
  const { home, sayProblem } = useUi()
  const [reading, setReading] = useState(noReading)
  // Each write reads the file first, so two writes must not overlap.
  const writing = useRef(Promise.resolve())
  useEffect(() => {
    void loadReading(home).then((stored) => setReading((added) => mergeReading(stored, added)))
  }, [home])
  const add = useCallback(
    (added: Partial<Reading>): void => {
      setReading((before) => mergeReading(before, added))
      writing.current = writing.current.then(() => addToReading(home, added)).catch(sayProblem)
    },
    [home, sayProblem]
  )
  return { ...reading, add }
}
