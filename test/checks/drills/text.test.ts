import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../src/base/topology.ts'
import { buildReview, layOutDrillReview } from '../../../src/checks/drills/text/review.ts'
import { layOutLatest, layOutTimeline } from '../../../src/checks/drills/text/timeline.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { course, drills, recorded, requests, tallyOf } from './recorded.ts'

const paint = createPaint(false, true)
const values = drawValues(course.file.variables, 'seed', buildTopology('10.77'))
const languages = [
  { locale: 'en', messages: en },
  { locale: 'zh-CN', messages: zhCN }
] as const

describe('the timeline', () => {
  it('has a column for each second, counted from the fault, with notices and commands on the same axis', () => {
    const { timeline } = tallyOf(
      { entry: 'mark', at: 3000, name: 'fault' },
      ...requests(0, 16, (index) => (index >= 30 && index < 120 ? 'failed' : 'answered')),
      { entry: 'notice', at: 11_200, source: 'pacemaker', kind: 'fenced', text: { en: '', 'zh-CN': '' } },
      { entry: 'command', at: 6000, node: 'controller1', text: 'crm_mon' }
    )
    expect(layOutLatest(timeline, 16_000, { columns: 80, paint, messages: en })).toEqual([
      'seconds           0         10',
      'ask the API    ===xxxxxxxxx====',
      'Pacemaker      ...........F....',
      'you            ......$.........'
    ])
  })

  it('leaves out the long stretches in which nothing changes', () => {
    const { timeline } = tallyOf(...requests(0, 1200, () => 'failed'))
    const rows = layOutTimeline(timeline, { columns: 80, paint, messages: en })
    expect(rows.filter((row) => row.startsWith('ask the API'))).toHaveLength(2)
    expect(rows).toContain('… 1105 s without a change')
  })
})

describe('the review', () => {
  it.each(languages)('fits 60 columns, and names the right answer beside a wrong one ($locale)', async (language) => {
    const recording = recorded('no-primary.bootstrap-here', { answer: { isWrong: true, system: 'haproxy' } })
    const review = await buildReview(recording, drills, { course, values }, language.locale)
    const rows = layOutDrillReview(review!, language, { columns: 60, paint })
    expect(rows.filter((row) => measureWidth(row) > 60)).toEqual([])
    expect(rows.join('\n')).toMatch(/(right: The database \(|正确答案：数据库（)Galera/)
    expect(rows.join('\n')).toContain('galera_recovery')
  })

  it.each([
    ['shallow-check.check-and-service', 1],
    ['no-primary.newest-first', 0]
  ])("tells the drill's own test of a repair from a relapse (%s)", async (name, count) => {
    const review = await buildReview(recorded(name), drills, { course, values }, 'en')
    const rows = layOutDrillReview(review!, languages[0], { columns: 100, paint })
    expect(rows.filter((row) => /^ *\d+ {2}The drill tests the repair/.test(row))).toHaveLength(count)
  })

  it('shows what a student has put into a recording as text', async () => {
    const evil = '\u001b]0;title\u0007\u001b[2J[link](http://example.org)\u202e'
    const { timeline } = recorded('no-primary.newest-first')
    const recording = recorded('no-primary.newest-first', {
      notes: evil,
      answer: { isWrong: true, evidence: evil },
      timeline: { ...timeline, commands: [{ at: timeline.marks.fault!, node: 'controller1', text: evil }] }
    })
    const review = await buildReview(recording, drills, { course, values }, 'en')
    const text = layOutDrillReview(review!, languages[0], { columns: 100, paint }).join('\n')
    expect(text.match(/\[link\]\(http/g)).toHaveLength(3)
    for (const control of ['\u001b', '\u0007', '\u202e']) expect(text).not.toContain(control)
  })
})

it('a review names checks by their titles, explains a longer budget, and credits no system with a fault that none can notice', async () => {
  const recording = recorded('shallow-check.check-and-service', { slowness: 1.22, unpassed: ['haproxy.api-on-three'] })
  const review = await buildReview(recording, drills, { course, values }, 'en')
  const text = layOutDrillReview(review!, languages[0], { columns: 1000, paint }).join('\n')
  const { title } = course.labs.flatMap(({ checks }) => checks).find(({ id }) => id === 'api-on-three')!
  expect(text).toContain(`did not pass at the end: ${title.en}`)
  expect(text).toMatch(/No system of the cluster reported it\. Outage budget: 13 min.* the usual 10 min/)
})
