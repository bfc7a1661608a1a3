import { marked, type Tokens } from 'marked'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { addDateOffsets } from '../../src/course/grading/due.ts'
import { courseSchema } from '../../src/course/schema/course.ts'
import { itemResults } from '../../src/grading/edits/open-items.ts'
import { findingRules, getFindingRule } from '../../src/grading/finding.ts'
import { en } from '../../src/i18n/en/index.ts'
import type { FindingCode } from '../../src/i18n/subjects/submission-finding.ts'
import { zhCN } from '../../src/i18n/zh-CN/index.ts'
import { applyReductions, listReductions } from '../../src/progress/score/reductions.ts'
import { courseOf } from '../grading/lab.ts'
import { read } from './pages.ts'

const english = {
  page: 'docs/reference/findings.md',
  ofGrading: 'docs/reference/grading.md',
  weights: en.grade.weights,
  comma: ', ',
  scopes: { file: 'file', results: 'results', verdicts: 'verdicts' },
  lifts: { accept: 'accept', credit: 'credit', 'other-result': 'other result', 'no-gain': 'no gain' },
  changes: { same: 'the same', changed: 'changed', unblocked: 'unblocked', added: 'added', removed: 'removed' },
  results: { judged: 'judged', kept: 'as handed in', 'left-out': 'left out' }
}

const chinese = {
  page: 'docs/reference/findings.zh-CN.md',
  ofGrading: 'docs/reference/grading.zh-CN.md',
  weights: zhCN.grade.weights,
  comma: '、',
  scopes: { file: '文件', results: '结果', verdicts: '结论' },
  lifts: { accept: '接受', credit: '给分', 'other-result': '另有结果', 'no-gain': '不影响得分' },
  changes: { same: '没有变', changed: '改过', unblocked: '不再被挡住', added: '新增', removed: '已删除' },
  results: { judged: '重新评判', kept: '沿用提交时的结果', 'left-out': '不计入' }
}

describe.each([english, chinese])('$page', ({ page, ofGrading, weights, comma, scopes, lifts, changes, results }) => {
  const tables = marked
    .lexer(read(page))
    .filter((token): token is Tokens.Table => token.type === 'table')
    .map(({ rows }) => rows.map((cells) => cells.map(({ text }) => text)))
  const tableWith = (cell: string) => tables.find(([first]) => first?.includes(cell))

  it('gives each finding the weight, scope and lifts that the program does', () => {
    const describeRule = (code: FindingCode): string => {
      const { weight, scope, liftedBy = [] } = getFindingRule(code)
      return [weights[weight], scope && scopes[scope], liftedBy.map((lift) => lifts[lift]).join(comma)].join('|')
    }
    const codes = Object.values(findingRules).flatMap((rule): readonly FindingCode[] => rule.codes)
    const rows = [...Map.groupBy(codes, describeRule)].map(([rule, alike]) => [
      alike.map((code) => `\`${code}\``).join(' '),
      ...rule.split('|')
    ])
    expect(tableWith('`refused`')?.map((cells) => cells.slice(1))).toEqual(rows)
  })

  it('has a page on grading that computes its example as the program does', () => {
    const { grading } = courseSchema.parse({
      id: 'a',
      title: 'A',
      labs: ['a'],
      ...parse(/```yaml\n(.*?)```/s.exec(read(ofGrading))?.[1] ?? '')
    })
    const rules = { course: courseOf(grading && addDateOffsets(grading).grading), journal: [] }
    const reached = { at: '2027-03-02T09:00:00Z', hints: 2, isSolved: false }
    expect(read(ofGrading)).toContain(`= ${applyReductions(4, listReductions(rules, { id: 'ring' }, reached))} |`)
  })

  it('explains each lift', () => {
    expect(tableWith(lifts.accept)?.map(([name]) => name)).toEqual(Object.values(lifts))
  })

  it('gives each edited item the result that the program does', () => {
    const names: Record<string, string> = changes
    const rows = Object.entries(itemResults).map(([change, { withEvidence, withoutEvidence }]) => [
      names[change],
      results[withEvidence],
      results[withoutEvidence]
    ])
    expect(tableWith(changes.same)).toEqual(rows)
  })
})
