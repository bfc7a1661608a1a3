import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../src/base/topology.ts'
import type { LabResult } from '../../../src/checks/judge/outcome.ts'
import type { CourseLab } from '../../../src/course/course.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { drawChecklist, groupChecks, listEntries } from '../../../src/tui/lab/checklist.ts'
import { drawCheck } from '../../../src/tui/lab/details.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const paint = createPaint(false, true)
const course = await loadCourse('test/fixtures/courses/small')
const [first] = course.labs
if (first === undefined) throw new Error('fixture')

/** The first lab of the fixture with an experiment after its one check. */
const lab: CourseLab = {
  ...first,
  checks: [
    ...first.checks,
    {
      id: 'heals',
      task: 'look',
      title: { en: 'It heals', 'zh-CN': '它能恢复' },
      why: { en: 'Because.', 'zh-CN': '因为。' },
      needs: [],
      points: 1,
      tier: 'experiment',
      experiment: [{ says: { en: 'A', 'zh-CN': '甲' }, on: 'each', run: 'true' }]
    }
  ]
}
const result: LabResult = {
  id: 'first',
  outcome: 'pass',
  points: 2,
  possible: 2,
  checks: [
    { id: 'first.debian', task: 'look', title: 'Debian', outcome: 'pass', points: 2, possible: 2, durationMs: 1 }
  ]
}

const place = { columns: 40, rows: 20, isFocused: false, paint, messages: en }

describe('the tasks of a lab of questions', () => {
  it('show how many questions were answered correctly', () => {
    const [question] = first.quiz
    if (question === undefined) throw new Error('fixture')
    const quiz = [question, { ...question, id: 'when' }].map((one) => ({ ...one, task: 'look' }))
    const asked = { ...first, checks: [], quiz }
    const rowsWith = (understood: readonly string[]) =>
      drawChecklist(groupChecks(asked, [], 'en', {}, { understood }), 0, place).rows
    expect(rowsWith([])).toEqual([expect.stringMatching(/^○ Look around +0\/2$/)])
    expect(rowsWith(['where'])[0]).toMatch(/^◐ Look around +1\/2$/)
    expect(rowsWith(['where', 'when'])[0]).toMatch(/^✔ Look around +2\/2$/)
  })
})

describe('an experiment in the list of checks', () => {
  const groups = groupChecks(lab, result.checks, 'en', {})

  it('counts for its task: a tick means all of it', () => {
    const { rows } = drawChecklist(groups, 0, place)
    expect(rows[0]).toMatch(/^◕ Look around +1\/2$/)
    expect(rows.at(-1)).toContain('It heals')
  })

  it('stays passed when it was passed earlier, and nothing is known of it now', () => {
    const known = { passedAt: { heals: '2026-12-24T18:04:00Z' } }
    expect(drawChecklist(groupChecks(lab, result.checks, 'en', {}, known), 0, place).rows[0]).toMatch(
      /^✔ Look around +2\/2$/
    )
  })

  it('says how it is run', () => {
    const entry = listEntries(groups)[1]
    if (entry === undefined) throw new Error('no entry')
    const page = { columns: 60, paint }
    expect(drawCheck(entry, (id) => id, {}, { locale: 'en', messages: en }, page).join('\n')).toMatch(
      /Press\s+e\s+to\s+run\s+it/
    )
  })
})

describe('the list of checks', () => {
  const [debian] = result.checks
  if (debian === undefined) throw new Error('fixture')
  const failed = [{ ...debian, outcome: 'fail', observed: 'Ubuntu (controller2)' } as const]
  const rowsWith = (
    checks: LabResult['checks'],
    known: Parameters<typeof groupChecks>[4],
    at = place
  ): readonly string[] => drawChecklist(groupChecks(first, checks, 'en', {}, known), 0, at).rows

  it('is red in the task in hand, and says there what was found', () => {
    const rows = rowsWith(failed, { task: 'look' })
    expect(rows[0]).toMatch(/^✖▸Look around +0\/1$/)
    expect(rows[1]).toMatch(/^- ✖ /)
    expect(rows.at(-1)).toBe('    Ubuntu (controller2)')
  })

  it.each([
    ['not-begun', '○'],
    ['under-way', '◐']
  ] as const)('is not red in a task that is %s', (state, sign) => {
    const [heading, row] = rowsWith(
      failed.map((check) => ({ ...check, state })),
      { task: 'look' }
    )
    expect([heading?.[0], row?.[2]]).toEqual([sign, '○'])
  })

  it('keeps the ticks that the header counts until there is a newer result', () => {
    expect(rowsWith([], { passing: ['debian'] })[0]).toMatch(/^✔ Look around +1\/1$/)
    expect(rowsWith(failed, { passing: ['debian'] })[0]).toMatch(/0\/1$/)
  })

  it('shows no tick for a check that fails while the machine is overloaded', () => {
    const rows = rowsWith(result.checks, { task: 'look', doubtful: ['first.debian'] })
    expect(rows.slice(0, 2)).toEqual([expect.stringMatching(/^\?▸Look/), expect.stringMatching(/^- \? /)])
  })

  it("names the learner's refused command below a red check, and not what the check has found", () => {
    const refused = {
      source: 'refused-command',
      task: 'look',
      nodes: ['controller1'],
      place: 'apt install memcache',
      lines: [],
      facts: []
    } as const
    const results = failed.map((check) => ({ ...check, findings: [refused] }))
    expect(rowsWith(results, { task: 'look' }).join(' ').replace(/ +/g, ' ')).toContain(
      'Your command failed on controller1: apt install memcache'
    )
  })

  it('folds a finished task, and opens it for the cursor', () => {
    expect(rowsWith(result.checks, {})).toHaveLength(1)
    expect(rowsWith(result.checks, {}, { ...place, isFocused: true }).length).toBeGreaterThan(1)
  })
})

it('shows the title of every failed check in a window of 80x24, wherever the cursor is', async () => {
  const { labs, file } = await loadSharedCourse('labs')
  const values = drawValues(file.variables, 'seed', buildTopology('10.77'))
  const galera = labs.find(({ id }) => id === 'galera')!
  const failed = galera.tasks.flatMap(({ id }) => galera.checks.find(({ task }) => task === id) ?? [])
  const results = failed.map(({ id }) => ({ ...result.checks[0]!, id: `galera.${id}`, outcome: 'fail' as const }))
  const groups = groupChecks(galera, results, 'en', values, { task: galera.tasks.at(-1)?.id })
  for (const chosen of listEntries(groups).keys()) {
    const { rows } = drawChecklist(groups, chosen, { ...place, columns: 80, isFocused: true })
    expect(rows.length).toBeLessThanOrEqual(place.rows)
    for (const { title } of failed) expect(rows.join('\n')).toContain(title.en.slice(0, 20))
  }
})

it('says below a red check that what was found is wrong, and on which controller', () => {
  const mismatches = [{ found: [{ value: 'unit mariadb, starts at boot', nodes: ['controller3'] }] }] as const
  const groups = groupChecks(lab, [{ ...result.checks[0]!, outcome: 'fail', mismatches }], 'en', {}, { task: 'look' })
  expect(drawChecklist(groups, 0, place).rows.join('').replace(/ +/g, ' ')).toContain(
    'Wrong on controller3: unit mariadb, starts at boot'
  )
})
