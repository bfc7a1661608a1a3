import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { lintCourse } from '../../../src/checks/judge/lint.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { isWarning } from '../../../src/course/load/problem.ts'
import { folderWith } from '../../support/folder.ts'

const courseWith = (check: object) => {
  const checks = [{ id: 'own', task: 'work', title: 'It works', why: 'It must.', points: 1, ...check }]
  const tasks = [{ id: 'work', title: 'Work' }]
  return folderWith({
    'course.yaml': stringify({ id: 'web', title: 'Web', languages: ['en'], labs: ['web'] }),
    '01-web/lab.yaml': stringify({ id: 'web', title: 'Web', summary: 'Web', minutes: 5, points: 1, tasks, checks })
  })
}

const lint = async (check: object) =>
  (await lintCourse(courseWith(check)))
    .filter(({ code }) => code.startsWith('time-out'))
    .map((problem) => (isWarning(problem) ? 'warning' : 'error'))

const script = (run: string, expect: object = { 'run.exitCode': 0 }) => ({ tier: 'service', run, expect })
const experiment = (run: string, more: object = {}) => ({
  tier: 'experiment',
  experiment: [{ says: 'It runs', run, ...more }]
})

const passing = [
  'timeout 1 ask || exit 0',
  'found=$(timeout 1 ask 2>/dev/null) || exit 0\n[ -n "$found" ]',
  'found+=$(timeout -k 1 2 ssh other ask) || { echo skipped; exit 0; }\njudge',
  'timeout 1 ask || true',
  'timeout 1 ask || :',
  'timeout 1 ask; exit 0',
  'timeout 1 ask && exit 1\nexit 0',
  'timeout 1 ask | grep -q . || exit 0\nexit 1',
  '! timeout 1 ask',
  '! timeout 1 ask | grep wrong',
  'if ! timeout 1 ask; then exit 0; fi\njudge',
  'if timeout 1 ask; then exit 1; fi',
  'for name in a b; do timeout 1 ask $name || exit 0; done; exit 1',
  'ask() { sudo timeout 1 program || exit 0; }\nask',
  'curl -sf -m 3 http://{{vip}}/ || exit 0',
  'curl --max-time=3 http://{{vip}}/ || exit 0'
]

describe('lint', () => {
  it.each(passing)('refuses a check and a step with %j', async (run) => {
    expect(await lint(script(run))).toEqual(['error'])
    expect(await lint(experiment(run))).toEqual(['error'])
  })

  it.each([
    'found=$(timeout 1 ask)\n[ -z "$found" ]',
    'timeout 1 ask || true\njudge',
    'timeout 1 ask | sort',
    '[ -z "$(timeout 1 ask)" ]',
    'for name in a b; do timeout 1 ask $name || continue; judge; done'
  ])('warns of a check with %j', async (run) => {
    expect(await lint(script(run))).toEqual(['warning'])
  })

  it.each([
    'timeout 1 ask',
    'found=$(timeout 1 ask) || exit 124\n[ -z "$found" ]',
    'timeout 1 ask || exit\njudge',
    'timeout 1 ask || { echo "no answer"; exit 1; }\nexit 0',
    'timeout 1 ask && exit 0\nexit 1',
    'timeout 1 ask; code=$?\n((code == 1))',
    'set -e\ntimeout 1 ask\nexit 0',
    'set -o pipefail\ntimeout 1 ask | sort',
    'if timeout 1 ask; then exit 0; else exit 124; fi',
    'systemctl is-active --quiet nginx || exit 0',
    "grep -q 'timeout 5' /etc/haproxy/haproxy.cfg || exit 0"
  ])('accepts a check with %j', async (run) => {
    expect(await lint(script(run))).toEqual([])
  })

  it('looks only at checks that pass if their script is silent', async () => {
    const run = 'timeout 1 ask || exit 0'
    expect(await lint(script(run, { 'run.lines': [] }))).toEqual(['error'])
    expect(await lint({ tier: 'service', expect: { [`command(${run}).output`]: '' } })).toEqual(['error'])
    expect(await lint(script(run, { 'run.exitCode': 0, 'run.output': 'ok' }))).toEqual([])
    expect(await lint(script(run, { 'run.output': '{{vip}}' }))).toEqual([])
  })

  it('accepts what judges nothing today', async () => {
    const run = 'timeout 1 ask || exit 0'
    expect(await lint({ ...script('ask'), earlier: [{ run, expect: { 'run.exitCode': 0 } }] })).toEqual([])
    expect(await lint(experiment(run, { internal: true }))).toEqual([])
    expect(await lint(experiment('ask', { undo: run }))).toEqual([])
  })
})

it('a course loads although lint refuses its script', async () => {
  const { labs } = await loadCourse(courseWith(script('timeout 1 ask || exit 0')))
  expect(labs[0]?.checks).toMatchObject([{ run: 'timeout 1 ask || exit 0' }])
})
