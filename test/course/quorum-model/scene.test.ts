import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { lintScenes } from '../../../src/course/lint/lint-markers.ts'
import { isGoalReached } from '../../../src/course/quorum-model/goal.ts'
import { applyFault, createWorld, playFault } from '../../../src/course/quorum-model/rules.ts'
import { findScene, sceneLine } from '../../../src/course/quorum-model/scene.ts'
import { key, Window } from '../../tui/window.ts'

describe('a scene', () => {
  it('has three nodes, the majority as its quorum, the policy stop and fencing by default', () => {
    expect(findScene('Text\n<!-- scene until=failover: Try it: now. -->\n')).toEqual({
      settings: { nodes: 3, quorum: 2, policy: 'stop', fencing: true },
      until: 'failover',
      goal: 'Try it: now.'
    })
  })

  it('reaches the goal fencing-fails only where a dead BMC is needed', () => {
    const scene = findScene('<!-- scene until=fencing-fails: Go. -->')!
    const withDeadBmc = applyFault(createWorld(scene.settings), { kind: 'break-bmc', node: 1 })
    const isReachedAfterHang = (node: number) =>
      isGoalReached(scene, playFault(withDeadBmc, { kind: 'hang', node }).at(-1)!.world)
    expect([1, 2].map(isReachedAfterHang)).toEqual([true, false])
  })

  const good = '<!-- scene until=failover: Go. -->'

  it.each([
    ['<!-- scene nodes=8 until=failover: Go. -->', [1]],
    ['<!-- scene quorum=4 until=failover: Go. -->', [1]],
    ['<!-- scene fenceing=off until=failover: Go. -->', [1]],
    ['<!-- scene until=failover -->', [1]],
    [`${good}\n${good}`, [2]],
    [`${good}\n## Next page\n${good}`, []]
  ])('in %j is reported by lint at the lines %j', (text, expected) => {
    const lines: unknown[] = []
    lintScenes(text, 'lesson.en.md', ({ line }) => lines.push(line))
    expect(lines).toEqual(expected)
  })

  it('of the lab concepts is the same in both languages', () => {
    const read = (locale: string) =>
      readFileSync(`labs/01-concepts/lesson.${locale}.md`, 'utf8')
        .match(sceneLine)
        ?.map((line) => ({ ...findScene(line), goal: undefined }))
    expect(read('en')).toHaveLength(3)
    expect(read('zh-CN')).toEqual(read('en'))
  })

  it('is played from its page with Enter and the arrow keys, forward and back in time', async () => {
    const window = await Window.open({ lab: 'concepts', course: 'shipped' })
    await window.shows('play the model')
    window.press(key.enter)
    await window.shows('no real cluster, no points', 'Goal: Switch controller1 off', 'Users get answers.')
    window.press(key.down, key.down, key.enter, key.enter)
    await window.shows('controller1 has lost its power', 'Users get NO answer.', 'step 2 of 6')
    window.press(key.right, key.right)
    await window.shows('controller2 and controller3 have 2 of 3 votes. They wait until controller1 is switched off.')
    window.press(key.right, key.right)
    await window.shows('Reached: Switch', 'Users get answers.')
    window.press(key.left)
    await window.shows('Goal: Switch', 'step 5 of 6')
    window.press('q')
    await window.shows('play the model')
  })
})

it('the list of keys opens over a scene, and closes to the same step', async () => {
  const window = await Window.open({ lab: 'concepts', course: 'shipped' })
  await window.shows('play the model')
  window.press(key.enter, key.enter, key.enter)
  await window.shows('step 2 of')
  window.press('?')
  await window.waitFor(() => !window.screen.text.includes('step 2 of'))
  window.press('q')
  await window.shows('step 2 of')
})
