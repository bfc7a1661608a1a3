import { describe, expect, it } from 'vitest'
import { mapNodes } from '../../../src/base/topology.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { JournalLine } from '../../../src/progress/journal/journal-line.ts'
import { createManifest, type SavedSnapshot, type TestbedManifest } from '../../../src/progress/store/manifest.ts'
import { dropFinishedSnapshots, dropSolvedStarts, listDeletableSnapshots } from '../../../src/testbed/snapshots/room.ts'

const machines = mapNodes((hostName) => ({ machineId: '', hostName, services: [], health: {} }))

/** A snapshot in which these checks of the lab `cache` pass. */
const snapshot = (name: string, passing: string[] = [], key = name): SavedSnapshot => ({
  name,
  key,
  createdAt: '',
  machines,
  ...(name.startsWith('cache/') && { lab: 'cache' }),
  holds: { labs: passing.length > 0 ? { cache: { reached: {}, passing, solved: [] } } : {} }
})

const challenge = (id: string, kind: 'build' | 'repair', isPassed: boolean) => {
  const head = { at: '2027-01-01T00:00:00Z', previous: '', workspace: `challenge/${id}` }
  const lines: JournalLine[] = [{ ...head, event: 'challenge-begun', lab: 'cache', kind, mistakes: [] }]
  if (isPassed) lines.push({ ...head, event: 'challenge-passed' })
  return {
    lines,
    id: head.workspace,
    snapshots: [snapshot('untouched', [], `${id}-start`), snapshot('workspace/left', [], `${id}-left`)]
  }
}

const [paused, passed] = [challenge('paused', 'build', false), challenge('passed', 'repair', true)]
const lines = [...paused.lines, ...passed.lines]

const manifest: TestbedManifest = {
  ...createManifest('lxd', '10.77'),
  snapshots: [
    snapshot('untouched'),
    snapshot('cache/start'),
    snapshot('cache/done', ['a', 'b']),
    snapshot('mine', ['a']),
    snapshot('undo/1', ['a']),
    snapshot('undo/2', ['a', 'b', 'c']),
    snapshot('undo/3', ['a', 'b', 'c']),
    snapshot('undo/4')
  ],
  parked: [
    paused,
    passed,
    { id: 'lab/power', snapshots: [snapshot('power/start'), snapshot('workspace/left', [], 'power-left')] }
  ],
  solvedStarts: [{ stamps: ['a'], isOfChallenge: true, snapshot: snapshot('challenge/solved') }]
}

describe('when room runs short', () => {
  const smaller = dropFinishedSnapshots(manifest, lines)

  it('the solved starts can go without any snapshot of the learner', () => {
    expect(dropSolvedStarts(manifest)).toEqual({ ...manifest, solvedStarts: [], dropped: ['challenge/solved'] })
  })

  it('what is finished goes', () => {
    const finished = ['cache/start', 'passed-left', 'passed-start', 'undo/1', 'undo/2']
    expect(smaller.dropped?.toSorted()).toEqual(finished)
  })

  it('one snapshot with the best result stays, and so does each workspace with unfinished work', () => {
    expect(smaller.snapshots.map(({ name }) => name)).toEqual(['untouched', 'cache/done', 'mine', 'undo/3', 'undo/4'])
    expect(smaller.parked.map(({ id, snapshots }) => [id, snapshots.length])).toEqual([
      ['challenge/paused', 2],
      ['lab/power', 2]
    ])
  })

  it('the error names the commands for what only the learner may delete', () => {
    const { fix } = en.errors['engine-full']({ deletable: listDeletableSnapshots(smaller, lines) })
    expect(fix.match(/snapshot delete .*/g)).toEqual([
      'snapshot delete mine',
      'snapshot delete --workspace cache.build',
      'snapshot delete --workspace power'
    ])
  })
})
