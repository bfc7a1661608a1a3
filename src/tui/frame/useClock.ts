import { useEffect, useState } from 'react'

/**
 * Returns the ms until the next tick. Each tick draws a frame, which takes half a second on an emulated processor.
 * There, the clock would slow down the work that it times. @param used this program's CPU ms since the last tick
 */
export const chooseTickPause = (used: number): number => Math.min(10_000, Math.max(1000, 10 * used))

/** Returns the time in milliseconds since 1970, which is updated about every second while the clock is ticking. */
export const useClock = (isTicking: boolean): number => {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    if (!isTicking) return
    let timer: NodeJS.Timeout
    const tick = (before = process.cpuUsage()): void => {
      const { user, system } = process.cpuUsage(before)
      timer = setTimeout(tick, chooseTickPause((user + system) / 1000), process.cpuUsage())
      setNow(Date.now())
    }
    tick()
    return () => clearTimeout(timer)
  }, [isTicking])
  return now
}
