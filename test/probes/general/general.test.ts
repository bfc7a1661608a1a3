import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { lookUpEvidence, lookUpFact } from '../../../src/checks/judge/evaluate.ts'
import { en } from '../../../src/probes/general/general.en.ts'
import { zhCN } from '../../../src/probes/general/general.zh-CN.ts'
import { kinds } from '../../../src/probes/general/kinds.ts'
import { maskOutput, readOutput } from '../../../src/probes/read.ts'
import { listSectionsToJudge } from '../../../src/probes/registry.ts'
import { buildScript } from '../../../src/probes/script.ts'
import { ensureCertificate } from '../../../src/testbed/host-services/servers/certificate.ts'
import { folderWith } from '../../support/folder.ts'
import { nonce, topology } from '../recorded.ts'
import { runsProbes } from '../run-section.ts'

const context = { node: 'controller1', topology } as const

/** Runs the real script on this machine. */
const observe = async (names: readonly string[], slowness = 5) => {
  const sections = listSectionsToJudge(names, (text) => text.replace('{{word}}', 'filled'))
  const script = buildScript(sections, context, nonce, 60, slowness)
  const { stdout } = await promisify(execFile)('sh', ['-c', script.text])
  return readOutput(script, maskOutput(script, stdout))
}

const expectFacts = async (expected: Record<string, unknown>) => {
  const facts = await observe(Object.keys(expected))
  const found = Object.keys(expected).map((name) => {
    const state = lookUpFact(name, facts)
    return [name, state.kind === 'value' ? state.value : state]
  })
  expect(Object.fromEntries(found)).toEqual(expected)
}

describe('facts about what an author names', runsProbes, () => {
  it('tell of a file with any name, and of one that is absent', async () => {
    const folder = folderWith({ "it's $(a) file.conf": 'one\n  two = 2\npassword = hunter2\n' })
    const file = join(folder, "it's $(a) file.conf")
    chmodSync(file, 0o640)
    await expectFacts({
      [`file(${file}).mode`]: '640',
      [`file(${file}).type`]: 'file',
      [`file(${file}).owner`]: userInfo().username,
      [`file(${folder}).type`]: 'directory',
      [`file(${file}.no).exists`]: false,
      [`content(${file}).lines`]: ['one', 'two = 2', expect.not.stringContaining('hunter2')],
      [`content(${file}.no).text`]: undefined
    })
  })

  it('tell of a port and a URL, open and closed', async () => {
    const server = createServer((_, response) => response.writeHead(418, { 'X-Made-By': 'Test' }).end('a\n\nb'))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    const { port } = server.address() as AddressInfo
    const url = `url(http://127.0.0.1:${port}/)`
    await expectFacts({
      [`port(${port}).bound`]: 'loopback',
      [`port(udp:${port}).listening`]: false,
      [`connect(127.0.0.1:${port}).open`]: true,
      [`${url}.status`]: 418,
      [`${url}.headers`]: expect.arrayContaining(['x-made-by: Test']),
      [`${url}.body`]: 'a\n\nb'
    })
    await once(server.close(), 'close')
    await expectFacts({
      [`port(${port}).listening`]: false,
      [`connect(127.0.0.1:${port}).open`]: false,
      [`${url}.status`]: undefined,
      [`${url}.error`]: expect.stringContaining('(7)')
    })
  })

  it('tell of a certificate, and show no private key', async () => {
    const folder = folderWith({})
    const files = { certificate: join(folder, 'certificate.pem'), key: join(folder, 'key.pem') }
    const { key } = await ensureCertificate(files, '10.77.0.10')
    await expectFacts({
      [`certificate(${files.certificate}).names`]: expect.arrayContaining(['10.77.0.10']),
      [`certificate(${files.certificate}).daysLeft`]: expect.toSatisfy((days) => days > 1),
      [`certificate(${files.key}).exists`]: false,
      [`content(${files.key}).text`]: expect.not.stringContaining(key.split('\n')[1] ?? '')
    })
  })

  it('tell of accounts, processes, the kernel and the network', () =>
    expectFacts({
      'user(root).uid': 0,
      'user(root).groups': expect.arrayContaining(['root']),
      'user(no-such-user).exists': false,
      'group(root).gid': 0,
      'group(no-such-group).exists': false,
      'process(no-such-one).count': 0,
      'process(sh).running': true,
      'package(no-such-package).installed': false,
      'start(no-such-service).errors': [],
      'sysctl(kernel.ostype).value': 'Linux',
      'mount(/proc).type': 'proc',
      'mount(/proc/self).exists': false,
      'dns(127.0.0.1).addresses': ['127.0.0.1'],
      'interface(lo).addresses': expect.arrayContaining(['127.0.0.1/8']),
      'interface(no-such-card).exists': false
    }))

  it("tell what a command printed, with the learner's values in it, and show that command", async () => {
    await expectFacts({
      'command(echo {{word}}; echo no >&2; exit 7).exitCode': 7,
      'command(echo {{word}}; echo no >&2; exit 7).lines': ['filled', 'no'],
      'command(echo $((6 * 7))).number': 42
    })
    const fact = 'command(echo {{word}}).output'
    expect({ ...lookUpEvidence(fact, await observe([fact])) }).toEqual({ command: 'echo filled', output: 'filled\n' })
  })

  it('have no value where a script says that it got no answer', async () => {
    await expectFacts({
      'command(exit 124).exitCode': { kind: 'unknown', reason: 'time-out' },
      'command(exit 3).exitCode': 3
    })
  })

  it('lose only a command that hangs, and cut one that writes megabytes or the marks of the script', async () => {
    const [hangs, floods] = ['command(sleep 100).exitCode', "command(printf '\\035\\n'; seq 2000000).output"]
    const facts = await observe([hangs, floods, 'file(/).exists'], 1)
    expect(lookUpFact(hangs, facts)).toEqual({ kind: 'unknown', reason: 'time-out' })
    expect(lookUpFact(floods, facts)).toMatchObject({ value: expect.toSatisfy((text) => text.length <= 64_000) })
    expect(lookUpFact('file(/).exists', facts)).toMatchObject({ value: true })
  }, 30_000)
})

it('each kind has names for its facts, and takes any output without an exception', async () => {
  for (const { facts, read } of Object.values(kinds)) {
    for (const { names } of [en, zhCN]) expect(Object.keys(names)).toEqual(expect.arrayContaining(Object.keys(facts)))
    const section = fc.record({ output: fc.string({ unit: 'binary' }), exitCode: fc.constantFrom(0, 1, 2, 124) })
    await fc.assert(
      fc.property(section, (one) => void read(one, context)),
      { seed: 1, numRuns: 50 }
    )
  }
})
