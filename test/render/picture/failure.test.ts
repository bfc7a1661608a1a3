import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { loadMessages } from '../../../src/i18n/locale.ts'
import { drawFailure, drawRequests, type FailureView } from '../../../src/render/picture/failure.ts'
import type { PictureNode } from '../../../src/render/picture/state.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'

const [en, zh] = [await loadMessages('en'), await loadMessages('zh-CN')]

const nodeOf = (number: number, change: Partial<PictureNode> = {}): PictureNode => ({
  number,
  state: 'running',
  vote: { votes: 2, expected: 3, verdict: 'quorum' },
  holdsVip: false,
  isBeingFenced: false,
  hasDeadBmc: false,
  services: { pacemaker: 'runs', galera: 'runs', rabbitmq: 'runs', memcached: 'runs' },
  resources: ['haproxy'],
  ...change
})

const middleCutOff: FailureView = {
  picture: {
    nodes: [
      nodeOf(1, { resources: ['haproxy', 'volume'] }),
      nodeOf(2, {
        vote: { votes: 1, expected: 3, verdict: 'no-quorum' },
        holdsVip: true,
        isBeingFenced: true,
        services: { pacemaker: 'unclean', galera: 'nonPrimary', rabbitmq: 'paused', memcached: 'runs' }
      }),
      nodeOf(3)
    ],
    sides: [[1, 3], [2]],
    vip: 'held',
    users: 'unserved'
  },
  sentence: 'controller2 still holds the VIP.',
  evidence: { node: 1, command: 'crm_mon -1 | grep UNCLEAN', line: '  * Node controller2: UNCLEAN (offline)' },
  requests: { lanes: [{ label: 'requests', signs: '====~xxx' }], cursor: 6, note: 'Outage: 3.5 s' }
}

const draw = (size: { columns: number; rows: number }, paint = createPaint(false, true), messages = en) =>
  drawFailure(middleCutOff, size, messages, paint)

describe('the screen of a failure', () => {
  it('has the users, the VIP, the controllers in their places, the evidence and the requests at 80x24', () =>
    expect(
      `\n${draw({ columns: 80, rows: 19 })
        .map((row) => row.trimEnd())
        .join('\n')}`
    ).toMatchInlineSnapshot(`
      "
                                    Users get NO answer.
                                           ( VIP )
      ╭────────────────────────╮ ╭─────────[ VIP ]────────╮ ╭────────────────────────╮
      │ controller1       runs │ │ controller2    FENCING │ │ controller3       runs │
      │ 2/3 votes       quorum │ │ 1/3 votes    NO quorum │ │ 2/3 votes       quorum │
      │ Pacemaker       ● runs │ │ Pacemaker    ✖ UNCLEAN │ │ Pacemaker       ● runs │
      │ Galera          ● runs │ │ Galera   ✖ non-Primary │ │ Galera          ● runs │
      │ RabbitMQ        ● runs │ │ RabbitMQ      ◐ paused │ │ RabbitMQ        ● runs │
      │ Memcached       ● runs │ │ Memcached       ● runs │ │ Memcached       ● runs │
      │ haproxy volume         │ │ haproxy                │ │ haproxy                │
      ╰────────────┬───────────╯ ╰──────── ✖ cut ✖ ───────╯ ╰────────────┬───────────╯
                   └─────────────────────────────────────────────────────┘
      controller2 still holds the VIP.
      controller1# crm_mon -1 | grep UNCLEAN
        * Node controller2: UNCLEAN (offline)

      requests ████████████████▄▄▄▄××××××××××××
                                       ▲ Outage: 3.5 s"
    `))

  it('is ASCII where the terminal has nothing else', () =>
    expect(draw({ columns: 80, rows: 19 }, createPaint(false, false)).join('')).toMatch(/^[ -~]+$/))

  it('is sentences for a screen reader', () =>
    expect(
      draw({ columns: 400, rows: 19 }, createPaint(false, true, { spoken: true })).filter(Boolean)
    ).toMatchInlineSnapshot(`
      [
        "Users get NO answer.",
        "The network is cut into these sides: controller1 and controller3; controller2.",
        "controller1 runs. It counts 2 of 3 votes, and has quorum. It runs haproxy, volume.",
        "controller2 runs, holds the VIP, is being fenced. It counts 1 of 3 votes, and has no quorum. Its Pacemaker: UNCLEAN. Its Galera: non-Primary. Its RabbitMQ: paused. It runs haproxy.",
        "controller3 runs. It counts 2 of 3 votes, and has quorum. It runs haproxy.",
        "controller2 still holds the VIP.",
        "controller1# crm_mon -1 | grep UNCLEAN",
        "  * Node controller2: UNCLEAN (offline)",
        "Outage: 3.5 s",
      ]
    `))

  it('fits every window in both languages, and cuts no word from 80 columns on', () =>
    fc.assert(
      fc.property(
        fc.integer({ min: 36, max: 250 }),
        fc.integer({ min: 11, max: 60 }),
        fc.boolean(),
        (columns, rows, isEnglish) => {
          const drawn = draw({ columns, rows }, createPaint(true, true), isEnglish ? en : zh)
          expect(drawn.length).toBeLessThanOrEqual(rows)
          expect(Math.max(...drawn.map(measureWidth))).toBeLessThanOrEqual(columns)
          if (columns >= 80) expect(drawn.join('')).not.toContain('…')
        }
      )
    ))

  it('shows an outage of one second on the time line of an hour', () => {
    const signs = `${'='.repeat(1777)}x${'='.repeat(1822)}`
    const [lane = '', cursor = ''] = drawRequests(
      { lanes: [{ label: 'a', signs }], cursor: 1777 },
      80,
      createPaint(false, false)
    )
    expect(lane[cursor.indexOf('^')]).toBe('x')
  })

  it('prints no escape sequence of a controller', () => {
    const clearScreen = '\u001b[2J'
    const view = {
      picture: { nodes: [nodeOf(1, { resources: [clearScreen] })], sides: [[1]] },
      sentence: clearScreen,
      evidence: { node: 1, command: clearScreen, line: clearScreen }
    }
    for (const spoken of [false, true])
      expect(
        drawFailure(view, { columns: 80, rows: 30 }, en, createPaint(false, true, { spoken })).join('')
      ).not.toContain('\u001b')
  })
})
