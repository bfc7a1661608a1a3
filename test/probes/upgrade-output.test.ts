import { globSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { readHttpAnswer } from '../../src/probes/debian/endpoint.ts'
import { joinOutput, splitOutput } from '../../src/probes/output.ts'
import { notRun } from '../../src/probes/probe.ts'
import { readOsloConfiguration } from '../../src/probes/systems/oslo/configuration.ts'
import { readServices } from '../../src/probes/systems/rabbitmq/services.ts'
import { serviceFiles } from '../../src/probes/systems/rabbitmq/transport.ts'
import { upgradeOutput } from '../../src/probes/upgrade-output.ts'
import { nonce, topology } from './recorded.ts'

const upgradeSection = (name: string, output: string) => {
  const whole = joinOutput({ sections: new Map([[name, { output, exitCode: 0 }]]), exitCode: 0 }, nonce)
  return splitOutput(upgradeOutput(whole, nonce), nonce).sections.get(name) ?? notRun
}

describe('the upgraded output of an old script', () => {
  it.each([
    ['connected\nHTTP/1.1 503 Service Unavailable\r\n\r\nnot synced\nend 0\n', 'unavailable'],
    ['connected\n\nend 124\n', 'silent'],
    ['bash: connect: Connection refused\nend 1\n', 'refused'],
    ['bash: connect: No route to host\nend 1\n', 'unreachable']
  ])('gives the HTTP answer %j the word %s', (output, answer) => {
    expect(readHttpAnswer(upgradeSection('clustercheck.answer', output))).toMatchObject({ answer })
  })

  it('names the file of an invalid line', () => {
    const { output } = upgradeSection(
      'keystone.configuration',
      '\u001c/etc/a.conf\n[DEFAULT]\u001c/etc/b.conf\n[cache\n'
    )
    expect(readOsloConfiguration(output)).toEqual({ ok: false, line: 1, text: '[cache', file: '/etc/b.conf' })
  })

  it('has Nova as its only service, and names no server for a refused login', () => {
    const file = upgradeSection('rabbitmq.service', '[DEFAULT]\ntransport_url = rabbit://nova:x@controller1:5672/\n')
    const judgeLogins = (accepted: boolean) =>
      readServices(
        file,
        JSON.parse(upgradeSection('rabbitmq.broker', JSON.stringify({ accepted })).output).logins,
        topology
      )
    expect(judgeLogins(true)).toMatchObject([{ file: serviceFiles[0], accepted: true, refused: [] }])
    expect(judgeLogins(false)).toMatchObject([{ file: serviceFiles[0], accepted: false, refused: [] }])
  })
})

it('the upgrade does not change the output of the scripts of version 0.9.0 and later', () => {
  const files = globSync('test/fixtures/released/{submission-0.9.0,term-0.10.0/*}.quorate')
  const replies = files.flatMap((file) => {
    const [, body = ''] = gunzipSync(readFileSync(file)).toString().split('\n')
    return JSON.parse(body).looks.flatMap(({ nodes }: { nodes: object }) => Object.values(nodes))
  })
  expect(replies.length).toBeGreaterThan(0)
  for (const reply of replies) {
    const before = splitOutput(reply.output, reply.nonce)
    expect(
      Object.fromEntries(splitOutput(upgradeOutput(reply.output, reply.nonce), reply.nonce).sections)
    ).toMatchObject(Object.fromEntries(before.sections))
  }
})
