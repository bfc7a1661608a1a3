import { withKeys } from '../course/with-grading.ts'
// The files in `fixtures/submissions` were handed in on real controllers, with the same work:
// by Quorate 0.7.0, whose files do not say what was asked, and by a later one.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Course, type CourseLab, isExperiment } from '../../src/course/course.ts'
import type { CheckDefinition } from '../../src/course/schema/check.ts'
import type { Question } from '../../src/course/schema/question.ts'
import { parseAdjustments } from '../../src/grading/gradebook/adjustments-file.ts'
import { compareSubmissions } from '../../src/grading/gradebook/compare.ts'
import { suggestDecisions } from '../../src/grading/gradebook/decisions.ts'
import { buildGradebook } from '../../src/grading/gradebook/gradebook.ts'
import { gradeSubmission } from '../../src/grading/gradebook/intake.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { en } from '../../src/i18n/en/index.ts'
import { listTitledParts } from '../../src/progress/score/parts.ts'
import { locateHome } from '../../src/progress/store/home.ts'

const folder = 'test/fixtures/courses/edited'
const context = await loadGradingContext(locateHome({ QUORATE_HOME: '/nonexistent' }), folder, en, 'en')
const ages = ['old', 'new'] as const
type Age = (typeof ages)[number]
const handedIn = { credit: 11.4, possible: 21 }

const gradeWith = async (age: Age, course: Course, lines: readonly string[] = []) => {
  const parts = listTitledParts(course, context)
  const { edits, problems } = parseAdjustments('', lines.join('\n').replaceAll('reason: ""', 'reason: meant'), {
    parts
  })
  expect(problems).toEqual([])
  const digest = course === context.course ? context.digest : '0'.repeat(64)
  const content = readFileSync(`test/fixtures/submissions/edited-${age}.quorate`)
  const file = await gradeSubmission(age, { ...context, course, digest, edits, now: Date.UTC(2100, 0) }, content)
  const { rows, judged } = buildGradebook(compareSubmissions([file]), undefined, { parts, adjustments: [] })
  const [{ standing, grade, findings } = expect.unreachable()] = rows
  return {
    standing,
    points: { credit: grade?.credit, possible: grade?.possible },
    remarks: findings.map((finding) => en.grade.finding(finding)).join('\n'),
    lines: judged.flatMap(suggestDecisions)
  }
}

type Change = (course: Course) => Course
const text = (words: string) => ({ en: words, 'zh-CN': words })

const inLab =
  (change: (lab: CourseLab) => Partial<CourseLab>): Change =>
  (course) => ({ ...course, labs: course.labs.map((lab) => ({ ...lab, ...change(lab) })) })

const inCheck = (id: string, change: (check: CheckDefinition) => object): Change =>
  inLab(({ checks }) => ({ checks: checks.map((check) => (check.id === id ? { ...check, ...change(check) } : check)) }))

const inQuestion = (id: string, change: (question: Question) => object): Change =>
  inLab(({ quiz }) => ({ quiz: quiz.map((one) => (one.id === id ? { ...one, ...change(one) } : one)) }))

type Choices = Extract<Question, { kind: 'choice' }>['choices']
const inChoices = (id: string, change: (choices: Choices) => Choices): Change =>
  inQuestion(id, (question) => ('choices' in question ? { choices: change(question.choices) } : {}))

type Steps = Extract<CheckDefinition, { tier: 'experiment' }>['experiment']
const inSteps = (id: string, change: (steps: Steps) => Steps): Change =>
  inCheck(id, (check) => (isExperiment(check) ? { experiment: change(check.experiment) } : {}))

const inFile =
  (change: (file: Course['file']) => object): Change =>
  (course) => ({ ...course, file: { ...course.file, ...change(course.file) } })

/** Replaces a text everywhere, as an editor does. */
const replace =
  (from: string, to: string): Change =>
  (course) =>
    JSON.parse(JSON.stringify(course).replaceAll(from, to))

const rename = (id: string, to = `${id}-2`): Change => {
  const renamed = (name: string): string => (name === id ? to : name)
  return inLab((lab) => ({
    id: renamed(lab.id),
    checks: lab.checks.map((check) => ({ ...check, id: renamed(check.id), needs: check.needs.map(renamed) })),
    quiz: lab.quiz.map((question) => ({ ...question, id: renamed(question.id) }))
  }))
}

const renameTask = (id: string): Change =>
  inLab(({ tasks, checks }) => ({
    tasks: tasks.map((task) => (task.id === id ? { ...task, id: `${id}-2` } : task)),
    checks: checks.map((check) => (check.task === id ? { ...check, task: `${id}-2` } : check))
  }))

const drawHeartbeat = (min: number, max: number): Change =>
  inFile(({ variables }) => ({ variables: { ...variables, heartbeat: { kind: 'integer', min, max, step: 10 } } }))

const addCheck = (id: string, expect: object, neededBy?: string): Change =>
  inLab(({ checks }) => ({
    checks: [
      {
        id,
        task: 'install',
        title: text(id),
        why: text(id),
        tier: 'service',
        on: 'each',
        needs: [],
        points: 1,
        expect
      },
      ...checks.map((check) => (check.id === neededBy ? { ...check, needs: [...check.needs, id] } : check))
    ] as CheckDefinition[]
  }))

const remove = (id: string): Change =>
  inLab(({ checks, quiz }) => ({
    checks: checks
      .filter((check) => check.id !== id)
      .map((check) => ({ ...check, needs: check.needs.filter((need) => need !== id) })),
    quiz: quiz.filter((question) => question.id !== id)
  }))

interface Edit {
  readonly name: string
  /** The check, question, task or lab that it is about. */
  readonly item: string
  readonly change: Change
  /** Whether the instructor means to change points. No other edit may change them. */
  readonly isMeant?: true
  /** A file of 0.7.0 has too little to name its item. The gradebook then names the totals. */
  readonly isHiddenInOld?: true
}

const edit = (name: string, item: string, change: Change, more?: Partial<Edit>): Edit => ({
  name,
  item,
  change,
  ...more
})
const meant = { isMeant: true } as const
const hidden = { isHiddenInOld: true } as const

const [{ checks, quiz, tasks } = expect.unreachable()] = context.course.labs
const plain = checks.filter((check) => !isExperiment(check)).map(({ id }) => id)
const experiments = checks.filter(isExperiment).map(({ id }) => id)
const items = [...checks, ...quiz].map(({ id }) => id)
const timeout = 'command(cat /srv/locks/timeout).number'
const step: Steps[number] = { says: text('More'), on: 'each', run: 'true' }
const among = <T>(all: readonly T[]) => fc.constantFrom(...all)
const withChoices = among(['two-down', 'majority'])
const order = fc.shuffledSubarray([0, 1, 2], { minLength: 3 })

const anyEdit: fc.Arbitrary<Edit> = fc.oneof(
  among(plain).map((id) =>
    edit(
      'change the command',
      id,
      inCheck(id, () => ({ expect: { [`command(: ${id}).exitCode`]: 0 } }))
    )
  ),
  among(items).map((id) => edit('rename', id, rename(id))),
  among(tasks).map(({ id }) => edit('rename the task', id, renameTask(id))),
  fc.constant(edit('rename the lab', 'locks', rename('locks', 'locks-2'))),
  fc.constant(
    edit('rename the variable', 'heartbeat', (course) =>
      replace(
        '{{heartbeat}}',
        '{{beat}}'
      )(replace('* heartbeat', '* beat')(replace('"heartbeat":{"kind"', '"beat":{"kind"')(course)))
    )
  ),
  fc
    .tuple(among([10, 110, 130]), among([200, 300]))
    .map(([min, max]) => edit(`draw ${min} to ${max}`, 'heartbeat', drawHeartbeat(min, max))),
  among([undefined, ...plain.slice(1), ...experiments]).map((by) =>
    edit(`add a check for ${by}`, 'bound', addCheck('bound', { 'port(2380).listening': true }, by))
  ),
  among([undefined, ...experiments]).map((by) =>
    edit(`add a failing check for ${by}`, 'quick', addCheck('quick', { [timeout]: 1 }, by))
  ),
  fc.constant(edit('add a passing check', 'slow', addCheck('slow', { [timeout]: 8 }), meant)),
  fc.constant(
    edit(
      'add a question',
      'more',
      inLab(({ quiz }) => ({ quiz: [...quiz, ...quiz.slice(0, 1).map((one) => ({ ...one, id: 'more' }))] })),
      hidden
    )
  ),
  fc.tuple(among(experiments), fc.nat(3)).map(([id, at]) =>
    edit(
      `add step ${at}`,
      id,
      inSteps(id, (steps) => steps.toSpliced(at, 0, step))
    )
  ),
  fc.tuple(among(experiments), fc.nat(1)).map(([id, at]) =>
    edit(
      `remove step ${at}`,
      id,
      inSteps(id, (steps) => steps.toSpliced(at, 1))
    )
  ),
  among(experiments).map((id) =>
    edit(
      'change the scripts',
      id,
      inSteps(id, (steps) => steps.map((one) => ({ ...one, run: 'false' })))
    )
  ),
  fc.tuple(withChoices, order).map(([id, places]) =>
    edit(
      `order the choices ${places}`,
      id,
      inChoices(id, (all) => places.flatMap((place) => all[place] ?? []))
    )
  ),
  fc.tuple(withChoices, fc.nat(2)).map(([id, at]) =>
    edit(
      `reword choice ${at}`,
      id,
      inChoices(id, (all) => all.map((one, place) => (place === at ? { ...one, text: text('New') } : one)))
    )
  ),
  fc.tuple(withChoices, fc.nat(3), fc.boolean()).map(([id, at, correct]) =>
    edit(
      `add choice ${at}`,
      id,
      inChoices(id, (all) => all.toSpliced(at, 0, { text: text('More'), explain: text('.'), correct }))
    )
  ),
  fc.tuple(withChoices, fc.nat(2)).map(([id, at]) =>
    edit(
      `remove choice ${at}`,
      id,
      inChoices(id, (all) => all.toSpliced(at, 1))
    )
  ),
  fc.constant(
    edit(
      'ask for another number',
      'election',
      inQuestion('election', () => ({ question: text('And five?'), answer: '5 * 120' }))
    )
  ),
  among(plain).map((id) =>
    edit(
      'mend a typo',
      id,
      inCheck(id, () => ({ title: text('Mended') }))
    )
  ),
  withChoices.map((id) =>
    edit(
      'correct the key',
      id,
      inChoices(id, (all) => all.map((one, at) => ({ ...one, correct: at === 1 }))),
      meant
    )
  ),
  fc.constant(
    edit(
      'loosen the limit',
      'timeout',
      inCheck('timeout', () => ({ expect: { [timeout]: { lte: 10 } } })),
      meant
    )
  ),
  fc.constant(
    edit(
      'tighten the limit',
      'members',
      inCheck('members', () => ({ expect: { 'command(grep -c started /srv/locks/members).number': 5 } })),
      meant
    )
  ),
  among(checks).map(({ id }) => edit('remove', id, remove(id), meant)),
  among(quiz).map(({ id }) => edit('remove', id, remove(id), { ...meant, ...hidden })),
  fc
    .tuple(among(items), among([0, 5]))
    .map(([id, points]) =>
      edit(
        `give ${points} points`,
        id,
        (course) => inQuestion(id, () => ({ points }))(inCheck(id, () => ({ points }))(course)),
        { ...meant, ...hidden }
      )
    ),
  among(['members', 'tidied']).map((id) =>
    edit(
      'move to another task',
      id,
      inCheck(id, () => ({ task: 'install' })),
      { ...meant, ...hidden }
    )
  ),
  fc.constant(
    edit(
      'raise the cost of hints',
      'members',
      inFile(({ grading }) => ({ grading: { ...grading, hintCost: 20 } })),
      { ...meant, ...hidden }
    )
  )
)

const applyAll = (edits: readonly Edit[]): Course =>
  withKeys(
    edits.reduce((course, { change }) => change(course), context.course),
    {}
  )

const someEdits = (arbitrary: fc.Arbitrary<Edit>, maxLength: number) =>
  fc.uniqueArray(arbitrary, { minLength: 1, maxLength, selector: ({ item }) => item }).map((edits) => ({
    edits,
    [fc.toStringMethod]: () => edits.map(({ name, item }) => `${item}: ${name}`).join('; ')
  }))

const runs = {
  seed: Number(process.env['QUORATE_EDIT_SEED'] ?? 1),
  numRuns: Number(process.env['QUORATE_EDIT_RUNS'] ?? 150),
  plugins: [fc.unbiased()]
}

describe.each(ages)('a course that is edited at random after a hand-in (%s file)', { timeout: 300_000 }, (age) => {
  it('has the points of the hand-in before any edit', async () => {
    expect(await gradeWith(age, context.course)).toMatchObject({ standing: 'graded', points: handedIn })
  })

  it("keeps the points, or the gradebook names an edit's item", () =>
    fc.assert(
      fc.property(someEdits(anyEdit, 3), async ({ edits }) => {
        const { points, remarks } = await gradeWith(age, applyAll(edits))
        if (points.credit === handedIn.credit && points.possible === handedIn.possible) return
        const names = edits.map(({ item }) => (item === 'locks' ? 'has locks,' : `locks(-2)?\\.${item}\\b`))
        const totals = age === 'old' && edits.some(({ isHiddenInOld }) => isHiddenInOld) ? ['had [\\d.]+ points'] : []
        expect(remarks).toMatch(new RegExp([...names, ...totals].join('|')))
      }),
      runs
    ))

  it('gives the grade of the hand-in with the lines that it prints, unless an edit is meant to change points', () =>
    fc.assert(
      fc.property(
        someEdits(
          anyEdit.filter(({ isMeant, isHiddenInOld }) => !isMeant && !(age === 'old' && isHiddenInOld)),
          2
        ),
        async ({ edits }) => {
          const course = applyAll(edits)
          const decided: string[] = []
          let row = await gradeWith(age, course)
          for (let round = 0; row.standing === 'withheld' && round < 3; round += 1) {
            const usual = row.lines.filter((line) => !line.includes('regrade:'))
            // An instructor knows the new id where Quorate cannot guess it.
            decided.push(...usual.map((line) => line.replace(/renamed: (\S+), to: ""/, 'renamed: $1, to: $1-2')))
            row = await gradeWith(age, course, decided)
          }
          expect(row).toMatchObject({ standing: 'graded', points: handedIn })
        }
      ),
      runs
    ))
})

describe.each(ages)('after a hand-in (%s file)', (age) => {
  const afterEdit = (change: Change, ...lines: string[]) => gradeWith(age, change(context.course), lines)
  const held = (...lines: string[]) => ({ standing: 'withheld', points: handedIn, lines })

  it('a changed command holds the grade back, and takes no points of its check or of those that need it', async () => {
    const change = replace('grep -c started', 'grep -c -w started')
    expect(await afterEdit(change)).toMatchObject(held('- { keep: locks.members, reason: "" }'))
  })

  it('an added check holds the grade back, and does not raise the maximum', async () => {
    const change = addCheck('bound', { 'port(2380).listening': true })
    expect(await afterEdit(change)).toMatchObject(held('- { keep: locks.bound, reason: "" }'))
  })

  it('a removed check leaves the grade and its maximum, and holds nothing back', async () => {
    expect(await afterEdit(remove('members'))).toMatchObject({
      standing: 'graded',
      points: { credit: 9.6, possible: 19 }
    })
  })

  it('an added prediction changes no points, and causes no finding', async () => {
    const addPrediction = inLab(({ quiz }) => ({
      quiz: [...quiz, ...quiz.slice(0, 1).map((first) => ({ ...first, id: 'predict', points: 0 }))]
    }))
    expect(await afterEdit(addPrediction)).toEqual(await afterEdit(inLab(() => ({}))))
  })

  it('a renamed experiment holds the grade back, with its evidence', async () => {
    const { lines, ...row } = await afterEdit(rename('lose-leader', 'failover'))
    expect(row).toMatchObject({ standing: 'withheld', points: handedIn })
    expect(lines[0]).toBe('- { renamed: locks.lose-leader, to: locks.failover, reason: "" }')
  })

  it('a renamed task keeps the cost of its hint', async () => {
    expect(await afterEdit(renameTask('cluster'))).toMatchObject({ standing: 'withheld', points: handedIn })
  })

  it('a renamed check is not late if it passed in time under its old id', async () => {
    const { journal } = JSON.parse(
      gunzipSync(readFileSync(`test/fixtures/submissions/edited-${age}.quorate`))
        .toString()
        .split('\n')[1] ?? ''
    )
    const due = /"at":"([^"]+)"[^\n]*"event":"answered"/.exec(journal)?.[1]
    const late = inFile(({ grading }) => ({ grading: { ...grading, late: { due, labs: {}, perDay: 50, most: 50 } } }))
    const renamed = await afterEdit((course) => late(rename('members')(course)))
    expect(renamed.points).toEqual((await afterEdit(late)).points)
  })

  it('a looser limit counts, and an experiment that it unblocks holds the grade back', async () => {
    const row = await afterEdit(inCheck('timeout', () => ({ expect: { [timeout]: { lte: 10 } } })))
    expect(row).toMatchObject({
      points: { credit: 12.4, possible: 19 },
      lines: ['- { keep: locks.recovers, reason: "" }']
    })
    expect(row.remarks).toMatch(/had 11.4 points at the hand-in, and has 12.4 .*: locks.timeout, locks.recovers\./)
  })

  it('a check without evidence holds nothing back once it has no points', async () => {
    const row = await afterEdit(inCheck('members', () => ({ points: 0, expect: { 'command(true).exitCode': 0 } })))
    expect(row).toMatchObject({ standing: 'graded', points: { credit: 9.6, possible: 19 } })
  })
})

it('a task that was renamed between its hint and the hand-in holds the grade back, too', async () => {
  const course = renameTask('cluster')(context.course)
  const graded = await gradeSubmission('test/fixtures/submissions/edited-new.quorate', { ...context, course })
  const finding = { code: 'edited-item', why: 'renamed', item: 'locks.cluster', to: 'locks.cluster-2' }
  expect(graded).toMatchObject({ regraded: { findings: expect.arrayContaining([finding]) } })
})

describe('what was asked', () => {
  const swapped = inChoices('two-down', (all) => [1, 0, 2].flatMap((place) => all[place] ?? []))(context.course)
  const widened = drawHeartbeat(110, 200)(context.course)
  const corrected = inChoices('two-down', (all) => all.map((one, at) => ({ ...one, correct: at === 1 })))(
    context.course
  )

  it.each([
    ['the order of the choices', swapped],
    ['the range of a variable', widened]
  ])('lets a new file keep its grade when %s changes, and holds an old one back', async (_name, course) => {
    expect(await gradeWith('new', course)).toMatchObject({ standing: 'graded', points: handedIn })
    expect(await gradeWith('old', course)).toMatchObject({ standing: 'withheld', points: handedIn })
  })

  it('names the variable whose value differs', async () => {
    expect((await gradeWith('new', widened)).remarks).toContain('Those of the learner count: heartbeat.')
    expect((await gradeWith('old', widened)).remarks).toContain('another value of heartbeat')
  })

  it('lets a corrected key count for a new file, and for an old one once the instructor says so', async () => {
    const counted = { standing: 'graded', points: { credit: 12.4 } }
    expect(await gradeWith('new', corrected)).toMatchObject(counted)
    expect(await gradeWith('old', corrected)).toMatchObject({ standing: 'withheld', points: handedIn })
    expect(await gradeWith('old', corrected, ['- { regrade: locks.two-down, reason: wrong key }'])).toMatchObject(
      counted
    )
  })
})
