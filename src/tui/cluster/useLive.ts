import { useEffect, useSyncExternalStore } from 'react'
import { type LiveState, makeFingerprint, noLiveState } from '../../testbed/live/live-state.ts'
import type { Ui } from '../frame/ui.ts'

const noChange = (): (() => void) => () => undefined
const nothing = (): LiveState => noLiveState

/** Returns the live view, once the machines are reached. A change that checks may see runs the checks again. */
export const useLive = ({ machines, recheck }: Ui): LiveState => {
  const live = useSyncExternalStore(machines.subscribe, machines.getState)?.live
  const liveState = useSyncExternalStore(live?.subscribe ?? noChange, live?.getState ?? nothing)
  const fingerprint = makeFingerprint(liveState)
  const { activeAt } = liveState
  useEffect(() => {
    if (activeAt !== undefined) recheck.outdate()
  }, [recheck, activeAt])
  useEffect(() => {
    if (fingerprint !== makeFingerprint(noLiveState)) recheck.fire()
  }, [recheck, fingerprint])
  return liveState
}

/** After this many milliseconds without input and without a change, nobody is assumed to look. */
const idleAfter = 5 * 60_000

const updateEvery = 1000

/** Keeps the live view fresh, at the controllers' cost, while its pane is open and somebody seems to look. */
export const useWatching = ({ machines, keyboard, recheck }: Ui): void => {
  const live = useSyncExternalStore(machines.subscribe, machines.getState)?.live
  useEffect(() => {
    if (live === undefined) return undefined
    const update = (): void => {
      const changedAt = live.getState().events.at(-1)?.at ?? 0
      const idle = keyboard.idleTime()
      live.setShown(Math.min(idle, Date.now() - changedAt) < idleAfter, idle < 2 * updateEvery)
    }
    update()
    const timer = setInterval(update, updateEvery)
    return () => {
      clearInterval(timer)
      live.setShown(false)
    }
  }, [live, keyboard])
  // A command that has just ended may have changed a daemon, which is otherwise asked only every few seconds.
  useEffect(() => recheck.subscribe(() => live?.askNow()), [live, recheck])
}
