import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { hashRecording } from '../../../src/checks/drills/recording.ts'
import type { CurrentDrill } from '../../../src/progress/store/drill.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { noteAnswer } from '../../../src/testbed/drills/live.ts'
import { followLog } from '../../../src/testbed/drills/log-file.ts'
import {
  findRecording,
  isOfDrill,
  readRecordings,
  saveNotes,
  writeRecording
} from '../../../src/testbed/drills/recordings.ts'
import { recorded } from '../../checks/drills/recorded.ts'
import { folderWith } from '../../support/folder.ts'

const newHome = () => locateHome({ QUORATE_HOME: folderWith({ 'drills/log.jsonl': '' }) })

describe('the log of a running drill', () => {
  it('loses no command that is read while it is written, and counts none twice', async () => {
    const home = newHome()
    const read = followLog(home, { startedAt: 0, operations: ['api'] } as CurrentDrill)
    const line = Buffer.from(`${JSON.stringify({ entry: 'command', at: 5, node: 'controller1', text: 'grep 错误' })}\n`)
    // In the middle of a character.
    appendFileSync(home.drillLog, line.subarray(0, -4))
    expect((await read()).timeline.commands).toEqual([])
    appendFileSync(home.drillLog, line.subarray(-4))
    await noteAnswer(home, { isWrong: true })
    const [, { timeline, answer }] = await Promise.all([read(), read()])
    expect(timeline.commands).toEqual([{ at: 5, node: 'controller1', text: 'grep 错误' }])
    expect(answer).toEqual({ isWrong: true })
  })
})

describe('the recordings of a learner', () => {
  const recording = recorded('no-primary.newest-first')

  it('are read although one of them is damaged', async () => {
    const home = newHome()
    await writeRecording(home, recording)
    writeFileSync(join(home.recordings, '00000000.json'), '{"version":')
    expect(await readRecordings(home)).toEqual([recording])
  })

  it('still fit their line in the journal after notes were added', async () => {
    const home = newHome()
    await saveNotes(home, recording, ` ${'x'.repeat(5000)}`)
    const noted = await findRecording(home, recording.drill, isOfDrill)
    expect(noted.notes).toBe('x'.repeat(2000))
    expect(hashRecording(noted)).toBe(hashRecording(recording))
  })
})
