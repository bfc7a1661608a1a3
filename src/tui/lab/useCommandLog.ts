import { useSyncExternalStore } from 'react'
import type { CommandLog } from '../../course/lesson/shell-runs.ts'
import { useUi } from '../frame/ui.ts'

const nothing: CommandLog = {}
const unconnected = { subscribe: () => () => undefined, getSnapshot: () => nothing }

/** Returns the command log of the controllers, which also has commands from before the UI was opened. */
export const useCommandLog = (): CommandLog => {
  const { machines } = useUi()
  const { subscribe, getSnapshot } =
    useSyncExternalStore(machines.subscribe, machines.getSnapshot)?.commandLog ?? unconnected
  return useSyncExternalStore(subscribe, getSnapshot)
}
