import { describe, expect, it } from 'vitest'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

describe('the help', () => {
  it.each([
    [['--help'], /\nLearning:\n {2}learn .*\nThe controllers:\n {2}up .*\nThis computer:\n/s],
    [['class', '--help'], /\nSetting up:\n {2}create .*\nIn a lesson:\n {2}open /s]
  ])('of %j has the commands in groups', async (args, groups) => {
    const { stdout } = await quorate(args)
    expect(stdout).toMatch(groups)
    expect(stdout).not.toContain('Commands:')
  })
})

describe('a command that names no lab', { timeout: 120_000 }, () => {
  it('is for the lab that was opened last', async () => {
    const home = { QUORATE_HOME: folderWith({}) }
    await appendJournal(locateHome(home), { event: 'opened', lab: 'ntp' })
    for (const command of ['read', 'quiz', 'hint'])
      expect(JSON.parse((await quorate([command, '--json'], home)).stdout), command).toMatchObject({ lab: 'ntp' })
  })
})
