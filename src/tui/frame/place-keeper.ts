import type { Home } from '../../progress/store/home.ts'
import { type Places, writePlaces } from '../../progress/store/places.ts'

/** The places are written after this many milliseconds, so that further changes can join the write. */
const rest = 2000

/** The keeper stores the places where the learner reads, so that the next start goes on there. */
export interface PlaceKeeper {
  keep(places: Places): void
  /** Writes what is not written yet. */
  close(): Promise<void>
}

export const createKeeper = (home: Home): PlaceKeeper => {
  let waiting: Places | undefined
  let timer: NodeJS.Timeout | undefined
  const write = async (): Promise<void> => {
    clearTimeout(timer)
    timer = undefined
    const places = waiting
    waiting = undefined
    // A failed write only makes the next start poorer.
    if (places !== undefined) await writePlaces(home, places).catch(() => undefined)
  }
  return {
    keep: (places) => {
      waiting = places
      timer ??= setTimeout(() => void write(), rest)
    },
    close: write
  }
}
