import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { buildTopology } from '../../../../src/base/topology.ts'
import type { Login } from '../../../../src/probes/systems/rabbitmq/broker.ts'
import {
  findWorstConnection,
  findWorstQueues,
  readServices,
  serviceSection
} from '../../../../src/probes/systems/rabbitmq/services.ts'
import { serviceFiles } from '../../../../src/probes/systems/rabbitmq/transport.ts'
import { printed, runsProbes } from '../../run-section.ts'

const topology = buildTopology('10.99')
const [nova, cinder, neutron] = serviceFiles
const whole = 'transport_url = rabbit://u:***@controller1,u:***@controller2,u:***@controller3/'
const all: readonly Login[] = ['accepted', 'accepted', 'accepted']

/** The services of a controller by the text of their files. */
const services = (texts: Readonly<Record<string, string>>, logins?: readonly (readonly Login[])[]) =>
  readServices(
    {
      output: Object.entries(texts)
        .flatMap(([file, text]) => [`==> ${file} <==`, text, ''])
        .join('\n'),
      exitCode: 0
    },
    logins,
    topology
  )

describe('the services of a controller', () => {
  it('are described by the one with the worst connection', () => {
    const good = `[DEFAULT]\n${whole}`
    const worst = (changes: Readonly<Record<string, string>>, logins = [all, all, all]) =>
      findWorstConnection(services({ [nova]: good, [cinder]: good, [neutron]: good, ...changes }, logins))
    expect(worst({})).toMatchObject({ file: nova, accepted: true })
    expect(worst({ [cinder]: '[DEFAULT]' })).toMatchObject({ file: cinder, controllers: [] })
    expect(worst({ [cinder]: '[DEFAULT]', [neutron]: `${whole}\n[DEFAULT]` })).toMatchObject({
      file: neutron,
      brokenLine: `1: ${whole}`
    })
    expect(worst({}, [all, all, ['accepted', 'refused', 'local']])).toMatchObject({
      file: neutron,
      accepted: false,
      refused: ['u at controller2:5672', 'u at controller3:5672']
    })
  })

  it('are unknown without the file of Nova', () => {
    expect(findWorstConnection(services({ [cinder]: `[DEFAULT]\n${whole}` }))).toBeUndefined()
    expect(readServices({ output: '', exitCode: 1 }, undefined, topology)).toEqual([])
  })

  it('are described by the one that declares the worst queues', () => {
    const quorum = '[oslo_messaging_rabbit]\nrabbit_quorum_queue = true'
    expect(findWorstQueues(services({ [nova]: quorum, [cinder]: quorum }), 'none')?.file).toBe(nova)
    expect(findWorstQueues(services({ [nova]: quorum, [cinder]: '' }), 'none')?.file).toBe(cinder)
    expect(findWorstQueues(services({ [nova]: '[DEFAULT', [cinder]: quorum }), 'none')?.file).toBe(cinder)
  })
})

describe('the printed configuration of the services', runsProbes, () => {
  const print = async (text: string) => {
    const folder = mkdtempSync(join(tmpdir(), 'services-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const file = join(folder, 'nova.conf')
    writeFileSync(file, text)
    const { output, exitCode } = await printed(serviceSection, { node: 'controller1', topology }, (script) =>
      script.replace(serviceFiles.join(' '), `${file} ${folder}/missing`)
    )
    return { output: output.replace(file, nova), exitCode }
  }

  it('has no passwords and no other settings', async () => {
    const { output } = await print(`# a comment
[DEFAULT]
transport_url = rabbit://u:secret@controller1,
  v:sec/ret@controller2,
  w:secret@controller3/
[database]
connection = mysql://nova:secret@vip/nova
[oslo_messaging_rabbit]
rabbit_password = secret
rabbit_quorum_queue = true
`)
    expect(output).not.toContain('sec')
    expect(readServices({ output, exitCode: 0 }, undefined, topology)).toMatchObject([
      { controllers: ['controller1', 'controller2', 'controller3'], users: ['u', 'v', 'w'], quorum: true }
    ])
  })

  it.each([
    ['a line without =', '[DEFAULT]\n\ntransport url\n', '3: transport ***'],
    ['a section without its end', '[DEFAULT\nx = 1\n', '1: [DEFAULT'],
    ['an indented first option', '[DEFAULT]\n  x = 1\n', '2:   x = ***'],
    ['an option before the first section', 'x = 1\n[DEFAULT]\n', '1: x = ***'],
    ['a byte order mark', '\u{feff}[DEFAULT]\nx = 1\n', '1: \u{feff}[DEFAULT]'],
    ['nothing wrong', `[DEFAULT]\n# x\n\nx = 1\n  2\n${whole}\n  ?a=b\n[b]\ny:\n`, undefined]
  ])('shows what the service cannot parse: %s', async (_, text, brokenLine) => {
    const section = await print(text)
    expect(readServices(section, undefined, topology)[0]?.brokenLine).toBe(brokenLine)
  })
})
