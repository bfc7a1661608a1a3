import { appendFile, open } from 'node:fs/promises'
import { type LogEntry, type MarkName, parseLogLine } from '../../checks/outages/log.ts'
import { Tally } from '../../checks/outages/tally.ts'
import { operationNames } from '../../course/drills/schema.ts'
import type { CurrentDrill } from '../../progress/store/drill.ts'
import { guardStateWrite, isMissing } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'

/** Appends whole lines in one write, so that several processes can share the log. */
export const appendLog = (home: Home, entries: readonly LogEntry[]): Promise<void> =>
  guardStateWrite(home.drillLog, () =>
    appendFile(home.drillLog, entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''), { mode: 0o600 })
  )

export const appendMark = (home: Home, name: MarkName, at = Date.now()): Promise<void> =>
  appendLog(home, [{ entry: 'mark', at, name }])

/** Reads what is new in the log, and returns the tally of the whole log. */
export type ReadLog = () => Promise<Tally>

export const followLog = (home: Home, { startedAt, operations }: CurrentDrill): ReadLog => {
  const tally = new Tally(
    startedAt,
    operationNames.filter((name) => operations.includes(name))
  )
  let position = 0
  const readOn = async (): Promise<Tally> => {
    await using file = await open(home.drillLog).catch((error: unknown) => {
      if (isMissing(error)) return undefined
      throw error
    })
    if (file === undefined) return tally
    const news = Buffer.alloc(Math.max(0, (await file.stat()).size - position))
    await file.read(news, 0, news.length, position)
    const whole = news.lastIndexOf('\n') + 1
    position += whole
    for (const entry of news.toString('utf8', 0, whole).split('\n').flatMap(parseLogLine)) tally.add(entry)
    return tally
  }
  let last = Promise.resolve(tally)
  return () => {
    last = last.then(readOn, readOn)
    return last
  }
}
