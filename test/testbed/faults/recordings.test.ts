import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { quoteGaleraStatus } from '../../../src/render/picture/evidence.ts'
import { Chronicle, loadLanguages } from '../../../src/testbed/faults/chronicle.ts'
import { listStatements } from '../../../src/testbed/live/cluster-words.ts'
import { galeraText } from '../../probes/live/recorded.ts'
import { listViolations } from '../../render/picture/invariants.ts'
import { listRecordings, preparePlay } from './recordings.ts'

const languages = await loadLanguages()
const recordings = listRecordings()

describe.each(recordings)('the recorded fault $name', (recording) => {
  const play = preparePlay(recording)
  const findViolations = (frames: ReturnType<typeof play>) =>
    frames.flatMap(({ at, state }) => {
      const sentences = listStatements(state, languages.en).map(({ text }) => text)
      return listViolations(state.picture, sentences.join(' '), recording.truth).map((rule) => `${at}: ${rule}`)
    })

  it('keeps the invariants in every frame', () => {
    const frames = play()
    expect(frames.length).toBeGreaterThan(30)
    expect(findViolations(frames)).toEqual([])
  })

  it('keeps the invariants if answers come up to four seconds late, and overtake each other', () =>
    fc.assert(
      fc.property(fc.array(fc.constantFrom(0, 0, 0, 300, 1500, 4000), { minLength: 23, maxLength: 47 }), (delays) => {
        expect(findViolations(play((index) => delays[index % delays.length] ?? 0))).toEqual([])
      }),
      { numRuns: 4 }
    ))

  it('is told in steps of which none repeats the step before it', () => {
    const chronicle = new Chronicle(languages)
    const texts = play().flatMap(({ at, state }) => chronicle.note(at, state)?.text.en ?? [])
    expect(texts.filter((text, index) => text === texts[index - 1])).toEqual([])
  })
})

it('each kind of evidence is a line that its command has printed on a real controller', () => {
  const squeeze = (text: string) => text.replace(/\s+/g, ' ').trim()
  const ofMinority = {
    ...quoteGaleraStatus(3, 'wsrep_cluster_status', 'non-Primary'),
    output: galeraText('partition-minority.controller3')
  }
  const kinds = Map.groupBy([...recordings.flatMap(({ quotes }) => quotes), ofMinority], ({ command }) =>
    command.replace(/--resource .*|-[Cx] .*|grep [\d.]+/, '')
  )
  expect(kinds.size).toBeGreaterThan(7)
  // The cluster may have moved on between a step and the command, so not every single quote has to match.
  const unproven = [...kinds].filter(
    ([, quotes]) => !quotes.some(({ line, output }) => squeeze(output).includes(squeeze(line)))
  )
  expect(unproven).toEqual([])
})
