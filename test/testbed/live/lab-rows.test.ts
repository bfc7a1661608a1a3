import { execa } from 'execa'
import { describe, expect, it, vi } from 'vitest'
import { loadMessages } from '../../../src/i18n/locale.ts'
import type { LabCell } from '../../../src/probes/live/lab-rows.ts'
import { bad, good, warning } from '../../../src/probes/live/live-system.ts'
import { buildSampleScript, readSample } from '../../../src/probes/live/sample.ts'
import { describeLiveEvent } from '../../../src/testbed/live/event-words.ts'
import { listEventsBetween } from '../../../src/testbed/live/live-events.ts'
import {
  keepEarlierAnswers,
  type LiveState,
  makeFingerprint,
  noLiveState
} from '../../../src/testbed/live/live-state.ts'
import { buildTable } from '../../../src/tui/cluster/cluster-table.ts'
import { outputOf, recordedQueries, sampleFor } from '../../probes/live/recorded.ts'
import { nonce, topology } from '../../probes/recorded.ts'

const language = { locale: 'en', messages: await loadMessages('en') } as const

describe.runIf(process.platform === 'linux')("the scripts of a lab's rows", () => {
  /** Runs them in a real shell, beside all daemons' queries. The rest of the answer is a recorded one. */
  const cellsOf = async (scripts: readonly string[], args: readonly string[] = []) => {
    const rows = scripts.map((run) => ({ title: run, run, args }))
    const daemons = recordedQueries.map((query) => ({ ...query, script: 'echo a daemon' }))
    const script = buildSampleScript(daemons, undefined, { node: 'controller1', topology }, nonce, rows)
    const { stdout } = await execa('sh', ['-c', script.text])
    expect(stdout.match(/^a daemon$/gm)).toHaveLength(daemons.length)
    const ofLab = stdout.slice(stdout.indexOf(`${nonce} begin lab`))
    return [...readSample(script, outputOf('controller1') + ofLab)!.labCells.values()]
  }
  // On a busy machine, even a quick script may miss its time limit.
  const expectCells = (ask: () => Promise<unknown>, cells: readonly LabCell[]) =>
    vi.waitFor(async () => expect(await ask()).toEqual(cells), 60_000)

  it('give their last line and their exit code, and one that hangs delays no other', () =>
    expectCells(
      () => cellsOf(['seq 99999', 'sleep 600', 'echo a; exit 1', 'echo b >&2; exit 3', 'cat', 'sleep 600 &']),
      [good('99999'), 'silent', warning('a'), bad('b'), undefined, 'silent']
    ))

  it('get their arguments as text, and cannot control the terminal', () =>
    expectCells(
      () => cellsOf(['echo "$2"', String.raw`printf '\e[2Ja\tb\n\n'`], ['', "it's $(id)"]),
      [good("it's $(id)"), good('a b')]
    ))
})

describe("a lab's row in the live view", () => {
  const sampleWith = (...cells: LabCell[]) => ({
    ...sampleFor('controller1'),
    labCells: new Map(cells.map((cell) => ['Raft', cell]))
  })
  const viewWith = (...cells: LabCell[]): LiveState => ({
    ...noLiveState,
    nodes: {
      ...noLiveState.nodes,
      controller1: { kind: 'answering', sample: sampleWith(...cells), askedAt: new Map() }
    }
  })
  const shown = (cell: LabCell) => buildTable(viewWith(cell), 0, language).find(({ title }) => title === 'Raft')

  it('is hidden until a controller prints something, or hangs', () => {
    expect(shown(undefined)).toBeUndefined()
    expect(shown(good('leader'))?.cells).toMatchObject({ controller1: good('leader'), controller2: { text: '' } })
    expect(shown('silent')?.cells.controller1).toEqual(bad('hangs'))
  })

  it('reports a new text, and lets the checks run again', () => {
    const [before, after] = [viewWith(good('follower')), viewWith(good('leader'))]
    const events = listEventsBetween(before, after).map((event) => describeLiveEvent(event, language, String))
    expect(events).toEqual(['controller1: Raft leader'])
    expect(makeFingerprint(after)).not.toBe(makeFingerprint(before))
  })

  it('reports nothing when the lab is opened, or after a late answer', () => {
    for (const before of [viewWith(), viewWith('silent'), viewWith(good('leader'))])
      expect(listEventsBetween(before, viewWith(good('leader')))).toEqual([])
  })

  it('keeps its text if an overloaded host answers late', () => {
    const { labCells } = keepEarlierAnswers(sampleWith(good('leader')), sampleWith('silent'))
    expect(labCells.get('Raft')).toEqual(good('leader'))
  })
})
