import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { type Visit, visitLearner } from '../../src/class/visit.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'

const visitFrom = (folder: string) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const visiting = {
    seat: { run: async () => '' },
    learner: { id: 'ada', seat: {} },
    context: { home: locateHome({ QUORATE_HOME: folder }) },
    announcement: 'Your instructor is here.'
  }
  return visitLearner(visiting as unknown as Visit, async () => 'visited')
}

describe('a visit to a learner’s lab that fails', () => {
  it('leaves no timer that would keep the program running, where its folder cannot be made', async () => {
    await expect(visitFrom(folderWith({ class: 'a file in place of the folder' }))).rejects.toThrow('ENOTDIR')
    expect(vi.getTimerCount()).toBe(0)
  })

  it('leaves neither a timer nor its copy of the home, where the learner has no lab', async () => {
    const folder = folderWith({ 'class/class.json': '' })
    await expect(visitFrom(folder)).rejects.toThrow('class-no-lab')
    expect(vi.getTimerCount()).toBe(0)
    expect(readdirSync(join(folder, 'class')).filter((name) => name.startsWith('visit-'))).toEqual([])
  })
})
