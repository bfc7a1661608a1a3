import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { lintScenes } from '../../../src/course/lint/lint-markers.ts'
import { viewPlay } from '../../../src/course/quorum-model/describe.ts'
import { isGoalReached } from '../../../src/course/quorum-model/goal.ts'
import { beginPlay, buildMenu, moveInTime, type Play } from '../../../src/course/quorum-model/play.ts'
import { applyFault, createWorld, playFault } from '../../../src/course/quorum-model/rules.ts'
import { findScene, sceneLine } from '../../../src/course/quorum-model/scene.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import { drawFailure } from '../../../src/render/picture/failure.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { key, Window } from '../../tui/window.ts'

describe('a scene', () => {
  it('has three nodes, the majority as its quorum, the policy stop and fencing by default', () => {
    expect(findScene('Text\n<!-- scene until=failover: Try it: now. -->\n')).toEqual({
      settings: { nodes: 3, quorum: 2, policy: 'stop', fencing: true },
      until: 'failover',
      goal: 'Try it: now.',
      isPlain: false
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
    window.press(key.enter, key.enter)
    await window.shows('controller1 has lost its power', 'Users get NO answer.', 'step 2 of 6')
    window.press(key.right, key.right)
    await window.shows('controller2 and controller3 cannot tell whether controller1 is off or only silent.')
    window.press(key.right, key.right)
    await window.shows('Reached: Switch', 'Users get answers.')
    window.press(key.left)
    await window.shows('Goal: Switch', 'step 5 of 6')
    window.press('q')
    await window.shows('play the model')
    window.press(key.enter)
    await window.shows('step 5 of 6')
  })

  it('that is plain names neither votes nor fencing, whatever the learner does', async () => {
    const language = { locale: 'en', messages: await loadMessages('en') } as const
    const scene = findScene(readFileSync('labs/01-concepts/lesson.en.md', 'utf8'))!
    const listNext = (play: Play) =>
      buildMenu(moveInTime(play, Infinity), language.messages, scene.isPlain)
        .flatMap((entry) => ('entries' in entry ? entry.entries : entry))
        .flatMap((entry) => ('play' in entry ? entry.play() : []))
    for (const play of listNext(beginPlay(scene.settings)).flatMap(listNext).flatMap(listNext))
      for (const at of play.moments.keys()) {
        const view = viewPlay({ ...play, at }, scene, language)
        const rows = drawFailure(view, { columns: 80, rows: 20 }, language.messages, createPaint(false, true))
        expect(rows.join(' ')).not.toMatch(/BMC|Corosync|Pacemaker|fenc|vote|quorum|policy/i)
      }
  })
})

it('the list of keys opens over a scene, and closes to the same step', async () => {
  const window = await Window.open({ lab: 'concepts', course: 'shipped' })
  await window.shows('play the model')
  window.press(key.enter, key.enter, key.enter)
  await window.shows('step 2 of')
  window.press('?')
  await window.shows('previous or next moment')
  window.press('q')
  await window.shows('step 2 of')
})
