import { useInput, usePaste } from 'ink'
import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { type CommandHandlers, encodeKeys, findCommand, type KeyScope, keysIn } from './keys.ts'
import { type KeyTarget, type UiServices, useUi } from './ui.ts'

const ignore = (): void => undefined

/**
 * Reads keys one at a time. Fast typing sends several at once, and each has to find the UI as the one before left it. Keys
 * behind the one that opens a shell belong to the shell.
 * @param onAny called before each key
 */
export const useKeys = (
  { keyboard }: Pick<UiServices, 'keyboard'>,
  shared: CommandHandlers,
  onAny: () => void
): RefObject<KeyTarget> => {
  const target = useRef<KeyTarget>({ onKey: ignore, shared })
  target.current.shared = shared
  const waiting = useRef<string[]>([])
  // React applies all changes of state together that were requested together. Once this one has been applied, so has
  // everything that the key changed.
  const [count, setCount] = useState(0)
  const onApplied = useRef<() => void>(undefined)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once for each key
  useLayoutEffect(() => onApplied.current?.(), [count])
  const handleAll = async (): Promise<void> => {
    for (let key = waiting.current[0]; key !== undefined; key = waiting.current[0]) {
      if (keyboard.pass(encodeKeys(waiting.current))) {
        waiting.current = []
        return
      }
      onAny()
      target.current.onKey(key)
      const { promise, resolve } = Promise.withResolvers<void>()
      onApplied.current = resolve
      setCount((before) => before + 1)
      await promise
      waiting.current.shift()
    }
  }
  useInput((input, key) => {
    const isIdle = waiting.current.length === 0
    waiting.current.push(...keysIn(input, key))
    if (isIdle) void handleAll()
  })
  // Pasted text is no series of keys.
  usePaste(ignore)
  return target
}

/** Takes every key while the component shows; without a handler, the keys are left to another component. */
export const useEveryKey = (onKey: KeyTarget['onKey'] | undefined): void => {
  const target = useUi().keyTarget
  useLayoutEffect(() => {
    if (onKey === undefined) return
    const { current } = target
    current.onKey = onKey
    return () => {
      if (current.onKey === onKey) current.onKey = ignore
    }
  })
}

/**
 * Runs the commands of keys while the component shows; without commands, the keys are left to another component.
 * @param takeFirst returns whether it took the key, which then is no command
 */
export const useCommands = (
  scope: KeyScope,
  commands: CommandHandlers | undefined,
  takeFirst: (key: string) => boolean = () => false
): void => {
  const target = useUi().keyTarget
  useEveryKey(
    commands &&
      ((key) => {
        const found = takeFirst(key) ? undefined : findCommand(scope, key)
        if (found === undefined) return
        const handler = commands[found.command] ?? target.current.shared[found.command]
        handler?.(found.argument)
      })
  )
}
