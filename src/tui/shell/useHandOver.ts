import { useApp } from 'ink'
import { useCallback, useEffect, useRef, useState } from 'react'
import type { Suspend } from '../frame/ui.ts'

/** An interrupted program has the exit code 128 + SIGINT, as in shells. */
export const interruptedCode = 130

export interface HandOver {
  /** The value is true while another program has the terminal. */
  readonly isHandedOver: boolean
  /** Hands the terminal over for the duration of the call. Does nothing while the terminal is handed over already. */
  readonly handOver: (use: (suspend: Suspend) => Promise<void>) => Promise<void>
}

/** Lends the terminal to another program. If the signal aborts meanwhile, the UI ends after that program. */
export const useHandOver = (signal: AbortSignal, onProblem: (error: unknown) => void): HandOver => {
  const { exit, suspendTerminal } = useApp()
  const [isHandedOver, setIsHandedOver] = useState(false)
  const isLent = useRef(false)
  useEffect(() => {
    const onAbort = (): void => {
      if (!isLent.current) exit(interruptedCode)
    }
    if (signal.aborted) onAbort()
    signal.addEventListener('abort', onAbort)
    return () => signal.removeEventListener('abort', onAbort)
  }, [signal, exit])
  const handOver = useCallback<HandOver['handOver']>(
    async (use) => {
      if (isLent.current) return
      isLent.current = true
      setIsHandedOver(true)
      try {
        await use(suspendTerminal)
      } catch (error) {
        onProblem(error)
      } finally {
        isLent.current = false
        if (signal.aborted) exit(interruptedCode)
        else setIsHandedOver(false)
      }
    },
    [signal, exit, suspendTerminal, onProblem]
  )
  return { isHandedOver, handOver }
}
