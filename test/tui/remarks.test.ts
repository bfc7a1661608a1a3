import { expect, it } from 'vitest'
import type { Remark } from '../../src/checks/judge/outcome.ts'
import { readDismissed } from '../../src/progress/store/remarks.ts'
import { Window } from './window.ts'

const remark = (id: string, line: string): Remark => ({
  id,
  kind: 'differs',
  nodes: ['controller1'],
  place: '/etc/a.conf',
  number: 2,
  line
})

it('the UI lists the remarks on a passed lab, and hides the one that the learner chooses', async () => {
  const window = await Window.open({ lab: 'heals', course: 'experiments' })
  window.machines.remarks = [remark('aaaaa', 'first = 1'), remark('bbbbb', 'second = 2')]
  window.machines.outcomes = { running: 'pass' }
  await window.shows(/2\s+remarks/)
  window.press('w')
  await window.shows('/etc/a.conf:2, only on controller1', 'first = 1', 'second = 2')
  window.press('D')
  await window.shows('Hide aaaaa')
  window.press('D')
  await window.shows('Hide bbbbb')
  window.press('y')
  await window.shows('this setting', 'first = 1')
  expect(window.screen.text).not.toContain('second = 2')
  expect(await readDismissed(window.home)).toEqual(['bbbbb'])
})
