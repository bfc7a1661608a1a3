import { cpSync, writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { describe, expect, it } from 'vitest'
import { courseWith, inMinutes, openExam } from '../course/with-grading.ts'
import { enterChallenge } from '../progress/journal/challenge-runs.ts'
import { answering, liveStateOf, oneVote, twoVotes } from '../testbed/live/clusters.ts'
import { key, Window } from './window.ts'

const split = liveStateOf({
  controller1: answering('controller1', oneVote),
  controller2: answering('controller2', twoVotes, { vip: true }),
  controller3: answering('controller3', twoVotes)
})

const openLab = async (options: Parameters<typeof Window.open>[0] = {}, snapshot = liveStateOf()): Promise<Window> => {
  const window = await Window.open({ lab: 'quorum', ...options })
  window.machines.live.become(snapshot)
  return window
}

describe('the live view', () => {
  it('draws the cluster, and has the events one key away', async () => {
    const window = await openLab({}, split)
    await window.shows('2 CONTROLLERS HOLD THE VIP', 'V events')
    window.press('V')
    await window.shows('No change since this was opened', 'V picture')
    expect(window.screen.text).not.toContain('2 CONTROLLERS')
  })

  it('has no picture in a challenge, and F names the reason', async () => {
    const window = await openLab(
      { course: 'experiments', lab: 'heals', prepare: (home) => enterChallenge(home, 'heals', 'build') },
      split
    )
    await window.shows('Machine')
    window.press('F')
    await window.shows('no menu of faults')
    expect(window.screen.text).not.toContain('votes')
  })
})

describe('the menu of faults', () => {
  it('names the roles of the victims, and its own keys', async () => {
    const window = await openLab({ size: { columns: 80, rows: 24 } })
    await window.shows('Quorum: who may decide')
    window.press('F')
    await window.shows('Faults on your real controllers', 'Hang a machine', 'saves an undo point first')
    window.press(key.enter)
    await window.shows('› controller1, holds the VIP, gets the writes')
    window.press('?')
    await window.shows('previous or next moment')
  })

  it('shows why a fault could not begin, and leads back to the lesson', async () => {
    const window = await openLab()
    await window.shows('hear each other')
    window.press(`F${key.enter}${key.enter}`)
    await window.shows('faults need real controllers', 'Hang a machine')
    window.press('q')
    await window.shows('Quorum: who may decide')
  })

  it('stays closed in an exam, which has the picture', async () => {
    const folder = courseWith(openExam('quorum'), (copy) =>
      cpSync('test/fixtures/courses/screens', copy, { recursive: true })
    )
    const begun = { at: inMinutes(-1), previous: '', event: 'exam-begun', exam: 'midterm' }
    const window = await openLab({
      course: relative('test/fixtures/courses', folder),
      prepare: async (home) => writeFileSync(home.journal, `${JSON.stringify(begun)}\n`)
    })
    await window.shows('3/3 votes')
    window.press('F')
    await window.shows('no menu of faults')
  })
})
