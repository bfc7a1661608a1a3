import { describe, expect, it } from 'vitest'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import { sumPresentTotal } from '../../src/progress/score/total.ts'
import { type Home, locateHome } from '../../src/progress/store/home.ts'
import { ensureLearner } from '../../src/progress/store/learner.ts'
import { openStudy, requireCourseLab } from '../../src/progress/study/study.ts'
import { planToday } from '../../src/testbed/challenge/today.ts'
import { enterChallenge, passed, wholeRun } from '../progress/journal/challenge-runs.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'
import { loadSharedCourse } from '../support/shared-course.ts'
import { key, Window } from './window.ts'

const course = await loadSharedCourse('labs')
const day = 24 * 60 * 60_000
const daysAgo = (days: number): string => new Date(Date.now() - days * day).toISOString()
const scoredIn = (lab: string) => requireCourseLab(course, lab).quiz.filter(({ points }) => points > 0)

/** All questions get a right answer, except the last question. */
const passLab = (home: Home, lab: string, days: number): Promise<void> =>
  appendJournal(
    home,
    ...scoredIn(lab).map(({ id }, index, all) => {
      const right = index < all.length - 1
      return { event: 'answered', lab, question: id, answer: 'a', right, at: daysAgo(days) } as const
    }),
    { event: 'passed', lab, at: daysAgo(days) }
  )

const newHome = async (): Promise<Home> => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  await ensureLearner(home)
  return home
}

const planIn = async (home: Home, days = 0) => planToday(await openStudy(home, 'labs'), Date.now() + days * day)

describe('what is due today', () => {
  it('is nothing on the day of the lesson, its questions a day later, and its build after three days', async () => {
    const home = await newHome()
    await passLab(home, 'memcached', 0)
    const plans = [await planIn(home), await planIn(home, 1.1), await planIn(home, 3)]
    expect(plans.map(({ questions, challenge }) => [questions.length, challenge?.kind])).toEqual([
      [0, undefined],
      [3, undefined],
      [3, 'build']
    ])
  })

  it('is the repair three days after the build, and no challenge after the repair', async () => {
    const home = await newHome()
    await passLab(home, 'memcached', 9)
    await appendJournal(home, ...wholeRun('a', 'memcached', 'build', passed))
    expect((await planIn(home)).challenge).toBeUndefined()
    expect((await planIn(home, 3)).challenge).toEqual({ lab: 'memcached', kind: 'repair' })
    await appendJournal(home, ...wholeRun('b', 'memcached', 'repair', passed))
    expect((await planIn(home, 9)).challenge).toBeUndefined()
  })

  it('has the wrong answers of all passed labs first, and the challenge of the newest lab', async () => {
    const home = await newHome()
    await passLab(home, 'ntp', 9)
    await passLab(home, 'memcached', 5)
    const { questions, challenge } = await planIn(home)
    expect(questions.map(({ question }) => question)).toEqual([
      scoredIn('ntp').at(-1),
      scoredIn('memcached').at(-1),
      scoredIn('ntp')[0]
    ])
    expect(challenge).toEqual({ lab: 'memcached', kind: 'build' })
  })

  it('has no question whose first answer could still earn points', async () => {
    const home = await newHome()
    await appendJournal(home, { event: 'passed', lab: 'memcached', at: daysAgo(9) })
    expect((await planIn(home)).questions).toEqual([])
  })

  it('is nothing during a challenge', async () => {
    const home = await newHome()
    await passLab(home, 'memcached', 9)
    await enterChallenge(home, 'memcached', 'build')
    expect(await planIn(home)).toEqual({ questions: [], challenge: undefined })
  })

  it('stands at the top of `labs`, with its command', async () => {
    const home = await newHome()
    await passLab(home, 'memcached', 9)
    const lines = (await quorate(['labs'], { QUORATE_HOME: home.folder })).stdout.split('\n')
    expect(lines.slice(1, 3)).toEqual([
      expect.stringContaining('3 questions from earlier labs'),
      expect.stringMatching(/Build memcached without its lesson.* challenge memcached$/)
    ])
  })
})

it('one key asks the three questions, which change no points, and then offers the due build', async () => {
  const window = await Window.open({ course: 'shipped', prepare: (home) => passLab(home, 'memcached', 4) })
  const pointsNow = async () => sumPresentTotal((await openStudy(window.home, 'labs')).whole)
  const before = await pointsNow()
  await window.shows(/Today +3 questions from earlier labs.* w/, /Today +Build memcached/)
  window.press('w')
  for (const at of [1, 2, 3]) {
    await window.shows(`Today's question ${at} of 3`)
    window.press(window.screen.text.includes('[ ]') ? 'a' : '1', key.enter)
    await window.shows('Enter goes on')
    window.press(key.enter)
  }
  await window.shows(/Today +Build memcached.* w/)
  expect(await pointsNow()).toEqual(before)
  window.press('w')
  await window.shows('Challenges of memcached', /› Build the whole lab/)
})
