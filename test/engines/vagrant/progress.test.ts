import { describe, expect, it } from 'vitest'
import { parseMessages } from '../../../src/engines/vagrant/machine-readable.ts'
import { parseDownloaded, trackBoot } from '../../../src/engines/vagrant/progress.ts'
import { recorded } from './recorded.ts'

describe('the progress of a machine', () => {
  it('increases in several steps, and is nearly complete when Vagrant has finished', () => {
    const seen = [0]
    let progress = trackBoot()
    for (const message of parseMessages(recorded('up').stdout)) {
      progress = progress.after(message)
      seen.push(progress.done)
    }
    expect(seen).toEqual([...seen].sort((a, b) => a - b))
    expect(new Set(seen).size).toBeGreaterThan(5)
    expect(progress.done).toBeGreaterThanOrEqual(0.9)
    expect(progress.done).toBeLessThan(1)
  })
})

describe('the download of a box', () => {
  it('has the progress that Vagrant reports, and ignores other messages', () => {
    const parts = parseMessages(recorded('disk-full-box-unpack').stdout).map(parseDownloaded)
    expect(parts.filter((part) => part !== undefined)).toEqual([0, 0.14, 0.77])
    expect(parts).toContain(undefined)
  })
})
