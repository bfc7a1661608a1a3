import { useEffect, useState } from 'react'
import type { CommandHandlers, UiCommand } from '../frame/keys.ts'
import { useUi } from '../frame/ui.ts'
import type { CheckState } from './useChecks.ts'

export interface CheckFirst {
  /** These handlers take the place of the commands that need a new result. */
  readonly commands: CommandHandlers
  /** Drops the command that waits, so that its question cannot come in the middle of other work. */
  readonly cancel: () => void
}

/** Lets some commands wait for a new run of the checks. They then act on the new result. */
export const useCheckFirst = (
  { result, outdatedRunAt, problem }: CheckState,
  commands: CommandHandlers,
  names: readonly UiCommand[]
): CheckFirst => {
  const { recheck } = useUi()
  const [waiting, setWaiting] = useState<UiCommand>()
  useEffect(() => {
    const isChecked = result !== undefined && outdatedRunAt === undefined
    if (waiting === undefined || (!isChecked && problem === undefined)) return
    setWaiting(undefined)
    if (isChecked) commands[waiting]?.(0)
  })
  const wait = (name: UiCommand): void => {
    recheck.outdate()
    setWaiting(name)
  }
  return {
    commands: Object.fromEntries(names.map((name) => [name, () => wait(name)])),
    cancel: () => setWaiting(undefined)
  }
}
