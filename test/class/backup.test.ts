import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { isCopyTooOld } from '../../src/class/backup/fetch.ts'
import { formatCronLine, formatUnits, replaceCronLine } from '../../src/class/backup/schedule-text.ts'
import { copyExamGrades, findLearnerFiles } from '../../src/class/exam/grades.ts'
import type { ClassMember } from '../../src/class/store.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'

describe("the line of a class in the instructor's crontab", () => {
  const name = 'quorate-class-0a0a0a0a'
  const line = formatCronLine({ name, words: ['true'], log: '/tmp/log' })

  it('is added once and removed again, and all other lines stay', async () => {
    const others = fc.array(fc.stringMatching(/^[ -~]{0,30}$/), { maxLength: 6 })
    await fc.assert(
      fc.property(others, (lines) => {
        const crontab = [...lines, '0 * * * * x # quorate-class-1b1b1b1b'].map((other) => `${other}\n`).join('')
        const added = replaceCronLine(replaceCronLine(crontab, name, `old # ${name}`), name, line)
        expect([added, replaceCronLine(added, name)]).toEqual([`${crontab}${line}\n`, crontab])
      })
    )
  })

  it('stands on a line of its own after a last line without a line break', () => {
    expect(replaceCronLine('MAILTO=', name, line)).toBe(`MAILTO=\n${line}\n`)
  })

  it('passes a folder with spaces, quotes and percent signs as one word', () => {
    const [log, folder] = [join(folderWith({}), 'a log'), `/home/Li's "50%" $HOME #1`]
    const [, command = ''] = formatCronLine({ name, words: ['printf', '[%s]', folder], log }).split('* * * * ')
    expect(command).not.toMatch(/(?<!\\)%/)
    execFileSync('sh', ['-c', command.replaceAll('\\%', '%')])
    expect(readFileSync(log, 'utf8')).toBe(`[${folder}]`)
  })
})

it('the timer of systemd catches up, and its service expands no variable and no specifier of a path', () => {
  const units = formatUnits({ name: 'q', words: ['node', '/a "b"/$c/%h'], log: '/log' })
  expect(units['q.timer']).toContain('OnCalendar=*:0/5\nPersistent=true')
  expect(units['q.service']).toContain(`ExecStart=/bin/sh -c "node '/a \\"b\\"/$$c/%%h' >/log 2>&1"`)
})

it.each([
  ['of 14 minutes', false, { fetchedAt: '2027-03-01T09:46:00Z' }],
  ['of 16 minutes', true, { fetchedAt: '2027-03-01T09:44:00Z' }],
  ['of a desk that was closed last week', false, { fetchedAt: '2027-02-22T09:00:00Z', isCopyFinal: true }]
])('a copy %s is too old: %s', (_, isTooOld, learner) => {
  expect(isCopyTooOld(learner as ClassMember, Date.parse('2027-03-01T10:00:00Z'))).toBe(isTooOld)
})

it("the kept grade of an exam reaches the instructor's folder once, beside the files that are there", async () => {
  const learner = { student: 'ada', id: '0a0a0a0a' } as ClassMember
  const home = locateHome({ QUORATE_HOME: folderWith({ 'class/exams/midterm/ada-0a0a0a0a.quorate': 'exam' }) })
  const out = folderWith({ 'ada-0a0a0a0a.quorate': 'homework' })
  for (const _ of [1, 2]) await copyExamGrades(home, learner, 'midterm', out)
  const { earlier } = await findLearnerFiles(out, learner)
  expect(earlier.map((file) => readFileSync(file, 'utf8')).sort()).toEqual(['exam', 'homework'])
})
