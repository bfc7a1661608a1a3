import { describe, expect, it } from 'vitest'
import { parseInstanceState } from '../../../src/engines/lxd/instance.ts'

describe('a controller', () => {
  it('is off only if the engine says that it is stopped', () => {
    expect(parseInstanceState('Stopped')).toBe('stopped')
  })

  it.each(['Running', 'Ready', 'Starting', 'Stopping', 'Aborting', 'Thawed'])(
    'runs if the engine says «%s»',
    (word) => {
      expect(parseInstanceState(word)).toBe('running')
    }
  )

  it.each(['Frozen', 'Freezing'])('is frozen if the engine says «%s»', (word) => {
    expect(parseInstanceState(word)).toBe('frozen')
  })

  it.each(['Error', 'Pending', 'a word of a later version', ''])('may run if the engine says «%s»', (word) => {
    expect(parseInstanceState(word)).toBe('unknown')
  })
})
