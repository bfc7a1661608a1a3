import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { listenForPages } from '../../../../src/testbed/host-services/servers/pager-server.ts'
import {
  applyRing,
  isOpen,
  maxPages,
  type Pager,
  readRings,
  silentPager
} from '../../../../src/testbed/host-services/servers/pages.ts'
import { listEventsBetween } from '../../../../src/testbed/live/live-events.ts'
import { noLiveState } from '../../../../src/testbed/live/live-state.ts'

const pagerAfter = (...bodies: readonly string[]): Pager =>
  bodies.reduce((pager, body, at) => {
    const rings = readRings(body)
    if (typeof rings === 'string') throw new Error(rings)
    return rings.reduce((last, ring) => applyRing(last, ring, 'controller1', at), pager)
  }, silentPager)

describe('the pager', () => {
  it('keeps one page for a fault until it is resolved, and opens another when the fault returns', () => {
    expect(
      pagerAfter('what=no quorum', '{"what": "no quorum"}', 'what=no+quorum&resolved=true', 'what=no quorum').pages
    ).toMatchObject([{ what: 'no quorum', openedAt: 0, rangAt: 1, resolvedAt: 2 }, { openedAt: 3 }])
  })

  it('opens no page for a heartbeat, or for the end of a fault that it never heard of', () => {
    expect(pagerAfter('what=a&resolved=1', 'what=a&severity=heartbeat')).toEqual({
      pages: [],
      heartbeat: { at: 1, by: 'controller1' }
    })
  })

  it('names the controller of an alert, and resolves it although its text has changed', () => {
    const alert = (status: string, summary: string) =>
      JSON.stringify({
        alerts: [
          { status, fingerprint: 'f', labels: { alertname: 'Full', node: 'controller2' }, annotations: { summary } }
        ]
      })
    expect(pagerAfter(alert('firing', '99 %'), alert('resolved', '10 %')).pages).toMatchObject([
      { what: 'Full controller2: 99 %', resolvedAt: 1 }
    ])
  })

  it('forgets resolved pages before open ones', () => {
    const flapping = Array.from({ length: maxPages + 5 }, () => ['what=b', 'what=b&resolved=true']).flat()
    const { pages } = pagerAfter('what=a', ...flapping)
    expect(pages).toHaveLength(maxPages)
    expect(pages.filter(isOpen)).toMatchObject([{ what: 'a' }])
  })

  it('keeps any text as one line without control characters', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        expect(pagerAfter(JSON.stringify({ what: `a\u001b[2J\n${text}` })).pages[0]?.what).toMatch(/^a\P{Cc}*$/u)
      }),
      { seed: 1 }
    )
  })

  it('shows in the log of the cluster when a page opens and when it ends, and not in between', () => {
    const changes = (from: Pager, to: Pager) =>
      listEventsBetween({ ...noLiveState, ...from }, { ...noLiveState, ...to }).map(({ change }) => change)
    expect(changes(pagerAfter(), pagerAfter('what=a'))).toEqual([{ kind: 'page', what: 'a', isResolved: false }])
    expect(changes(pagerAfter('what=a'), pagerAfter('what=a', 'what=a'))).toEqual([])
    expect(changes(pagerAfter('what=a'), pagerAfter('what=a', 'what=a&resolved=1'))).toMatchObject([
      { isResolved: true }
    ])
  })

  it('says why it refuses a request, and remembers that until it accepts one', async () => {
    const free = createServer().listen(0, '127.0.0.1')
    await once(free, 'listening')
    const { port } = free.address() as AddressInfo
    await once(free.close(), 'close')
    let pager = silentPager
    const listener = await listenForPages(
      {
        read: async () => pager,
        change: async (change) => {
          pager = change(pager)
        },
        nameOf: () => 'controller3',
        accepts: () => true
      },
      '127.0.0.1',
      port
    )
    onTestFinished(listener.close)
    const post = async (path: string, body: string) => [
      (await fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST', body })).status,
      pager.refusal
    ]
    expect(await post('/alerts', 'what=a')).toEqual([404, 'controller3: the path is /page, not /alerts'])
    expect(await post('/page', '{what')).toEqual([400, 'controller3: the body is not valid JSON'])
    expect(await post('/page', 'text=a')).toEqual([400, 'controller3: the field "what" is missing or invalid'])
    expect(await post('/page/', 'what=a')).toEqual([200, undefined])
  })
})
