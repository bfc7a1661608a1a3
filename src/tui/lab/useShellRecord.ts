import { useSyncExternalStore } from 'react'
import type { ShellRecord } from '../../course/lesson/shell-runs.ts'
import { useUi } from '../frame/ui.ts'

const nothing: ShellRecord = {}
const unconnected = { subscribe: () => () => undefined, getSnapshot: () => nothing }

/** What the shells have seen on the controllers, also before the UI was opened. */
export const useShellRecord = (): ShellRecord => {
  const { machines } = useUi()
  const { subscribe, getSnapshot } =
    useSyncExternalStore(machines.subscribe, machines.getSnapshot)?.shellRecord ?? unconnected
  return useSyncExternalStore(subscribe, getSnapshot)
}
