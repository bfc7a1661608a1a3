import type { Socket } from 'node:net'
import { describe, expect, it } from 'vitest'
import { readVipResource } from '../../../../src/probes/systems/vip/resource.ts'
import { vip } from '../../../../src/probes/systems/vip/vip.ts'
import { withSection } from '../../recorded.ts'
import { loopback, printed, runsProbes, serve } from '../../run-section.ts'
import { strictFacts } from '../../schema.ts'
import { factsOf, fixture, given, having, known, recordings, solved } from '../haproxy/recorded.ts'

describe('the VIP with the solved lab', () => {
  it.each(recordings)('has the expected facts on %s with Debian %i', (node, release) => {
    const holds = node === (release === 12 ? 'controller1' : 'controller3')
    expect(known('vip', solved(node, release), node)).toMatchObject({
      holds,
      network: holds ? 'management' : 'nowhere',
      answers: true,
      answer: 'greeted',
      owners: ['pacemaker'],
      balancerCloned: true,
      colocation: 'together',
      followsHaproxy: true
    })
  })

  it('has exactly the facts of its schema', () => {
    expect(strictFacts(vip).safeParse(known('vip', solved())).error).toBeUndefined()
  })
})

describe('the network card of the VIP', () => {
  it('may be another one than that of the management network', () => {
    expect(given('vip.addresses', (text) => text.replace(/(\d+): eth0( .*10\.99\.0\.10)/, '$1: eth1$2')).network).toBe(
      'cluster'
    )
    expect(given('vip.addresses', (text) => text.replace(/(\d+): eth0( .*10\.99\.0\.10)/, '$1: lo$2')).network).toBe(
      'loopback'
    )
  })

  it('is absent if nothing is configured to hold the VIP, and no NIC has it', () => {
    const nobody = withSection(solved('controller2'), 'vip.resource', 'up 100\nnow 1795372000\n')
    expect(factsOf(nobody, 'controller2').vip?.facts).toEqual({ kind: 'absent' })
    const held = withSection(solved(), 'vip.resource', 'up 100\nnow 1795372000\n')
    expect(factsOf(held).vip?.facts).toMatchObject({ kind: 'known', facts: { holds: true, owners: [] } })
  })

  it('is unknown without an output', () => {
    expect(factsOf(withSection(solved(), 'vip.addresses', '')).vip?.facts.kind).toBe('unknown')
    expect(
      factsOf(withSection(solved(), 'vip.resource', 'up 1\nnow 2\nchanged 3\n<cib><configuration>')).vip?.facts.kind
    ).toBe('unknown')
  })
})

describe('the answer at the VIP', () => {
  it.each([
    ['connected\n_^@^@^@\n5.5.5-10.11.19-MariaDB-0+deb12u1^@_^@', 0, 'greeted'],
    ['connected\nh^@^@^@\n11.8.9-MariaDB-0+deb13u1 from Debian^@^Q^@', 0, 'greeted'],
    ['connected\nJ^@^@^@\n8.0.41-32^@^L', 124, 'greeted'],
    ['connected\nM-^A^@^@^@\n10.5.4 (a build of our own)^@^L', 0, 'greeted'],
    ['connected\n ^@^@^@M-^?^P^D#08004Too many connections', 0, 'turned-away'],
    ["connected\nk^@^@^@M-^?i^DHost '10.99.0.12' is blocked because of many connection errors", 0, 'turned-away'],
    ['connected\n', 0, 'closed'],
    ['connected\nhead: error reading: Connection reset by peer', 1, 'closed'],
    ['connected\n', 124, 'silent'],
    ['connected\nSSH-2.0-OpenSSH_9.2p1', 0, 'other'],
    ['connected\nJ^@^@^@', 0, 'other'],
    ['connected\nJ^@^@^@\t9.9.9^@', 0, 'other'],
    ['connected\nJ^@^@^@\n11.8.9-Maria', 0, 'other'],
    ['bash: connect: Connection refused\nbash: line 1: /dev/tcp/10.99.0.10/3306: Connection refused', 1, 'refused'],
    ['bash: connect: No route to host', 1, 'unreachable'],
    ['', 124, 'timed-out']
  ])('«%s» (%d) is %s', (received, code, word) => {
    expect(having('vip.answer', `${received}\nend ${code}\n`)).toMatchObject({
      answer: word,
      answers: word === 'greeted'
    })
  })

  it('is unknown if it was cut off', () => {
    expect(factsOf(withSection(solved(), 'vip.answer', 'connected\nJ^@^@^@\n8.0.41^@')).vip?.facts).toMatchObject({
      lost: ['answer']
    })
  })
})

describe('a connection to the VIP', runsProbes, () => {
  /** The result of the probe for a server on that port. */
  const askedAt = async (port: number) => {
    const here = { node: 'controller1', topology: loopback } as const
    const { output } = await printed(vip.sections.answer, here, (text) => text.replaceAll(':3306', `:${port}`))
    return having('vip.answer', output)['answer']
  }
  const asked = async (behave: (socket: Socket) => void) => askedAt(await serve(loopback.vip, 0, behave))
  const greeting = Buffer.from('4a0000000a31302e31312e31392d4d61726961444200', 'hex')

  it('distinguishes all results', async () => {
    const elsewhere = await serve('127.0.0.2', 0, () => {})
    expect(await askedAt(elsewhere)).toBe('refused')
    expect(await asked((socket) => socket.end())).toBe('closed')
    expect(await asked((socket) => socket.resetAndDestroy())).toBe('closed')
    expect(await asked(() => {})).toBe('silent')
    expect(await asked((socket) => socket.end('SSH-2.0-OpenSSH_9.2p1\r\n'))).toBe('other')
    expect(await asked((socket) => socket.end(greeting))).toBe('greeted')
    expect(await asked((socket) => socket.write(greeting))).toBe('greeted')
  })

  it('sends a user name and waits for the answer', async () => {
    let response = ''
    await asked((socket) => {
      socket.write(greeting)
      socket.once('data', (data) => {
        response = data.toString('latin1')
        socket.end('refused')
      })
    })
    expect(response).toContain('quorate-probe\0')
    // The length in the header is that of the rest.
    expect(response.charCodeAt(0)).toBe(response.length - 4)
  })
})

const primitive = (id: string, type: string, parameters = '') =>
  `<primitive id="${id}" class="ocf" type="${type}"><instance_attributes id="${id}-i">${parameters}</instance_attributes></primitive>`
const address = (more = '') => primitive('ip', 'IPaddr2', `<nvpair id="a" name="ip" value="10.99.0.10"/>${more}`)
const proxy = primitive('lb', 'haproxy')
const clone = `<clone id="lb-clone">${proxy}</clone>`
const cib = (resources: string, constraints = '') =>
  readVipResource(
    `<cib><configuration><resources>${resources}</resources><constraints>${constraints}</constraints></configuration></cib>`,
    '10.99.0.10'
  )
const together = (one: string, other: string, score = 'INFINITY') =>
  `<rsc_colocation id="c" rsc="${one}" with-rsc="${other}" score="${score}"/>`

describe("Pacemaker's configuration of the VIP", () => {
  it.each([
    ['', 'none'],
    [together('ip', 'lb-clone'), 'together'],
    [together('ip', 'lb-clone', '+INFINITY'), 'together'],
    [together('ip', 'lb-clone', '1000000'), 'together'],
    [together('ip', 'lb-clone', '100'), 'advisory'],
    [together('lb-clone', 'ip'), 'reversed'],
    [together('ip', 'lb-clone', '-INFINITY'), 'apart'],
    [together('ip', 'other'), 'none'],
    [together('lb-clone', 'ip') + together('ip', 'lb-clone').replace('"c"', '"d"'), 'together'],
    [
      '<rsc_colocation id="c" score="INFINITY"><resource_set id="s"><resource_ref id="lb-clone"/><resource_ref id="ip"/></resource_set></rsc_colocation>',
      'together'
    ]
  ])('with %s is %s', (constraints, word) => {
    expect(cib(address() + clone, constraints)?.colocation).toBe(word)
  })

  it('may have a group of the VIP and HAProxy', () => {
    expect(cib(`<group id="g">${proxy}${address()}</group>`)).toMatchObject({
      colocation: 'together',
      balancerCloned: false
    })
  })

  it('has only the resources with the VIP', () => {
    expect(cib(address())).toMatchObject({ ids: ['ip'] })
    expect(cib(primitive('ip', 'IPaddr2', '<nvpair id="a" name="ip" value="10.99.0.99"/>'))?.ids).toEqual([])
  })

  it('is read from a recording, and rejected if that is incomplete', () => {
    const whole = fixture('haproxy/solved.controller1.txt').match(/<cib[\s\S]*<\/cib>/)?.[0] ?? ''
    expect(readVipResource(whole, '10.99.0.10')).toMatchObject({ ids: ['vip'], colocation: 'together' })
    for (let length = 0; length < whole.length; length += 53) {
      expect(readVipResource(whole.slice(0, length), '10.99.0.10')).toBeUndefined()
    }
  })
})

describe('the VIP of keepalived', () => {
  const conf = `active
vrrp_instance api
{
  virtual_router_id 51
  auth_pass ***
  virtual_ipaddress {
    10.99.0.10/24 dev eth0
  }
  track_script { haproxy_serves }
}

auth 0123456789ab
`
  const without = withSection(solved(), 'vip.resource', 'up 100\nnow 1795372000\n')
  it('follows HAProxy if keepalived tracks something', () => {
    expect(known('vip', withSection(without, 'vip.keepalived', conf))).toMatchObject({
      owners: ['keepalived'],
      tracked: ['haproxy_serves'],
      followsHaproxy: true
    })
    const blind = conf.replace(/ {2}track_script.*\n/, '')
    expect(known('vip', withSection(without, 'vip.keepalived', blind)).followsHaproxy).toBe(false)
  })

  it('does not follow HAProxy if keepalived refuses to run the script', () => {
    const refused = `${conf}journal
Starting VRRP child process, pid=915
Unsafe permissions found for script '/usr/local/bin/haproxy-serves' - disabling.
Disabling track script haproxy_serves due to insecure
`
    expect(known('vip', withSection(without, 'vip.keepalived', refused))).toMatchObject({
      owners: ['keepalived'],
      followsHaproxy: false
    })
    const cured = `${refused}Starting VRRP child process, pid=917\n(api) Entering BACKUP STATE\n`
    expect(known('vip', withSection(without, 'vip.keepalived', cured)).followsHaproxy).toBe(true)
  })

  it('counts only while keepalived is running', () => {
    expect(known('vip', withSection(without, 'vip.keepalived', conf.replace('active', 'inactive'))).owners).toEqual([])
    expect(having('vip.keepalived', conf).owners).toEqual(['pacemaker', 'keepalived'])
  })
})
