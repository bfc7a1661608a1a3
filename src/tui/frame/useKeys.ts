import { useInput, usePaste } from 'ink'
import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { type CommandHandlers, decodeKeys, encodeKeys, findCommand, type KeyScope } from './keys.ts'
import { type KeyTarget, type UiServices, useUi } from './ui.ts'

const ignore = (): void => undefined

const pasteStart = '\u001b[200~'

/**
 * Reads keys one at a time. Fast typing sends several keys at once, and each has to find the UI as the key before left
 * it. Keys behind the key that opens a shell belong to the shell. @param onAny is called before each key
 */
export const useKeys = (
  { keyboard }: Pick<UiServices, 'keyboard'>,
  shared: CommandHandlers,
  onAny: () => void
): RefObject<KeyTarget> => {
  const target = useRef<KeyTarget>({ onKey: ignore, shared })
  target.current.shared = shared
  const waiting = useRef<string[]>([])
  // React applies all changes of state together that were requested together. Once this count has been applied, so has
  // everything that the key changed.
  const [count, setCount] = useState(0)
  const onApplied = useRef<() => void>(undefined)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once for each key
  useLayoutEffect(() => onApplied.current?.(), [count])
  const handleAll = async (): Promise<void> => {
    for (let key = waiting.current[0]; key !== undefined; key = waiting.current[0]) {
      while (target.current.loading !== undefined) await target.current.loading
      if (keyboard.pass(encodeKeys(waiting.current))) {
        waiting.current = []
        return
      }
      onAny()
      if (!key.startsWith(pasteStart)) target.current.onKey(key)
      const { promise, resolve } = Promise.withResolvers<void>()
      onApplied.current = resolve
      setCount((before) => before + 1)
      await promise
      waiting.current.shift()
    }
  }
  useInput((input, key) => {
    const isIdle = waiting.current.length === 0
    waiting.current.push(...decodeKeys(input, key))
    if (isIdle) void handleAll()
  })
  // Pasted text is no series of keys, and is only kept for a shell that a waiting key may open.
  usePaste((text) => {
    if (waiting.current.length > 0) waiting.current.push(`${pasteStart}${text}\u001b[201~`)
  })
  return target
}

/** Lets keys wait while a screen loads what it needs to answer them. */
export const useHeldKeys = (isLoading: boolean): void => {
  const target = useUi().keyTarget
  useLayoutEffect(() => {
    if (!isLoading) return
    const { current } = target
    const { promise, resolve } = Promise.withResolvers<void>()
    current.loading = promise
    return () => {
      if (current.loading === promise) current.loading = undefined
      resolve()
    }
  }, [target, isLoading])
}

/** Takes every key while the component shows. Without a handler, the keys are left to another component. */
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
 * Runs the commands of keys while the component shows. Without commands, the keys are left to another component.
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
