import type { Home } from '../../lab/store/home.ts'
import { type Places, writePlaces } from '../../lab/store/places.ts'

/** How long to wait for further changes before the places are written, in milliseconds. */
const rest = 2000

/** Keeps the places where the learner reads, so that the next start goes on there. */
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
    // Without it only the next start is poorer.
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
