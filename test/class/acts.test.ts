import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { closeSeat, fetchWork, recoverSeat } from '../../src/class/acts.ts'
import { deskHome } from '../../src/class/names.ts'
import { listUngradedWork, noteGrade } from '../../src/class/remove.ts'
import type { SeatOnMachine } from '../../src/class/seats/seat.ts'
import { type ClassMember, type ClassRegister, locateFetchedHome, OpenClass } from '../../src/class/store.ts'
import type { ClassWork } from '../../src/class/work.ts'
import { appendJournal, parseJournal, readJournal } from '../../src/progress/journal/journal.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { createManifest, readManifest, writeManifest } from '../../src/progress/store/manifest.ts'
import { readRecordings, writeRecording } from '../../src/testbed/drills/recordings.ts'
import { course, recorded } from '../checks/drills/recorded.ts'
import { folderWith } from '../support/folder.ts'

const recording = recorded('no-primary.newest-first')
const newLab = createManifest('lxd', '10.77')

/** A learner with work on a desk. The desk is a folder, in which the real scripts run; its controllers are gone. */
const classOfOne = async () => {
  const desk = locateHome({ QUORATE_HOME: folderWith({}) })
  await writeManifest(desk, createManifest('lxd', '10.77'))
  await appendJournal(
    desk,
    { event: 'answered', lab: 'lab-tour', question: 'one', answer: 'a', right: true },
    { event: 'passed', lab: 'lab-tour' }
  )
  await writeRecording(desk, recording)
  const calls: string[] = []
  // In place of the program: `up` and `goto` write into the journal.
  const write = (event: object): string =>
    `echo '${JSON.stringify({ at: '2027-01-01T00:00:00.000Z', previous: '', ...event })}' >>${deskHome.journal}`
  const program = `quorate() { case $1 in
  up) printf %s '${JSON.stringify(newLab)}' >${deskHome.manifest}
    ${write({ event: 'lab-created', id: newLab.id, engine: 'lxd', prefix: '10.77' })} ;;
  goto) ${write({ event: 'solved', lab: 'lab-tour', task: 'one', controllers: newLab.id })}
    ${write({ event: 'passed', lab: 'ntp' })} ;;
esac; }
sync() { :; }`
  const here = (text: string): string => text.replaceAll(deskHome.folder, desk.folder)
  const seat = {
    run: async (script: string, { stdin = '' } = {}) =>
      execFileSync('sh', ['-c', here(`${program}\n${script}`)], { input: here(stdin), encoding: 'utf8' }),
    deskState: async () => 'running',
    controllers: async () => [],
    build: async () => ({ hostKey: 'host key' }),
    removeDesk: async () => rmSync(desk.folder, { recursive: true }),
    removeControllers: async () => undefined,
    stop: async () => void calls.push('stop')
  } as unknown as SeatOnMachine
  const register: ClassRegister = JSON.parse(readFileSync('test/fixtures/released/class-1/class.json', 'utf8'))
  const learner = {
    ...register.learners[0],
    seed: 'her seed',
    fetchedAt: undefined,
    gradedAt: undefined
  } as ClassMember
  const open = new OpenClass(locateHome({ QUORATE_HOME: folderWith({}) }), { ...register, learners: [learner] })
  return {
    desk,
    seat,
    learner,
    calls,
    work: { open, job: { signal: new AbortController().signal } } as ClassWork,
    copy: locateFetchedHome(open.home, learner)
  }
}

describe.runIf(process.platform === 'linux')('the work of a learner', () => {
  it('is fetched when the seat is closed, and is ungraded until a later grade', async () => {
    const { desk, seat, learner, work, copy, calls } = await classOfOne()
    await closeSeat(work, seat, learner)
    expect(await readJournal(copy)).toEqual(await readJournal(desk))
    expect(await readRecordings(copy)).toEqual([recording])
    expect(calls).toEqual(['stop'])
    const ungradedAfter = (labs: readonly string[], at = new Date().toISOString()) =>
      listUngradedWork(work.open, { ...learner, ...noteGrade(learner, labs, at) })
    expect(await ungradedAfter([], '2020-01-01T00:00:00.000Z')).toEqual(['lab-tour'])
    expect(await ungradedAfter(['ntp'])).toEqual(['lab-tour'])
    expect([await ungradedAfter([]), await ungradedAfter(['lab-tour'])]).toEqual([[], []])
  })

  it('stays in the copy, and the power goes off, where the desk has lost its journal', async () => {
    const { desk, seat, learner, work, copy, calls } = await classOfOne()
    await fetchWork(work, seat, learner)
    rmSync(desk.folder, { recursive: true })
    await expect(closeSeat(work, seat, learner)).rejects.toThrow('class-journal-lost')
    expect(await readJournal(copy)).toHaveLength(2)
    expect(existsSync(copy.manifest)).toBe(true)
    expect(calls).toEqual(['stop'])
  })

  it('comes back on a new seat with seed and drills, and the solutions that lead to the next lab cost no credit', async () => {
    const { desk, seat, learner, work } = await classOfOne()
    await fetchWork(work, seat, learner)
    expect(await recoverSeat(work, seat, learner, { hash: '', lowLevel: 'block', course })).toEqual({
      isKept: false,
      lab: 'ntp'
    })
    const { lines, brokenAt } = parseJournal(readFileSync(desk.journal, 'utf8'))
    expect(lines.map(({ event }) => event)).toEqual(['answered', 'passed', 'lab-created', 'rebuilt'])
    expect(brokenAt).toBeUndefined()
    expect(await readManifest(desk)).toEqual(newLab)
    expect(await readRecordings(desk)).toEqual([recording])
    expect(JSON.parse(readFileSync(desk.learner, 'utf8'))).toMatchObject({ seed: 'her seed' })
  })
})
