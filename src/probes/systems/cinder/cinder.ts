import * as z from 'zod'
import { defineProbe, markLost, notUnderstood } from '../../probe.ts'
import { controllers } from '../openstack/api.ts'
import { connectionFacts, connectionsSection, readConnections } from '../openstack/connections.ts'
import type { Service } from '../openstack/names.ts'
import {
  explainService,
  listServiceFiles,
  querySection,
  readService,
  selectRows,
  serviceFacts,
  serviceSections
} from '../openstack/service.ts'
import { parseOsloList } from '../oslo/configuration.ts'
import { readTransport } from '../rabbitmq/transport.ts'
import { en } from './cinder.en.ts'
import { zhCN } from './cinder.zh-CN.ts'

const service: Service = { project: 'cinder', unit: 'cinder-volume', databaseSection: 'database' }

const findResource = `cibadmin --query --no-children --xpath '//primitive[starts-with(@type, "cinder-volume")]'`

/** This probe reads cinder-volume. The live view shows the service as a resource of Pacemaker. */
export const cinder = defineProbe({
  id: 'cinder',
  words: { en, 'zh-CN': zhCN },
  files: listServiceFiles(service),
  transitions: [{ sign: 'start', when: { active: true, reporting: [] } }],
  errorOutput: [{ fact: 'brokerErrors', explains: ['brokerErrors'] }, ...explainService('active', 'reporting')],
  options: [
    { names: ['[database] connection'], explains: ['database'] },
    { names: ['[DEFAULT] enabled_backends', '[DEFAULT] host', 'backend_host'], explains: ['names'] },
    { names: ['[DEFAULT] transport_url'], explains: ['brokers', 'brokerErrors'] },
    { names: ['DAEMON_ARGS', '[DEFAULT] enabled_backends', 'volume_driver'], explains: ['reporting'] }
  ],
  sections: {
    ...serviceSections(service),
    connections: connectionsSection(service),
    resource: { explains: true, command: `timeout 2 ${findResource} 2>&1 | head -c 2000` },
    // Cinder itself counts a service as down after 60 seconds without a report.
    reports: querySection(
      "select 'up', host from cinder.services where not deleted and updated_at > utc_timestamp() - interval 60 second"
    )
  },
  facts: {
    ...serviceFacts,
    configuration: {
      ...serviceFacts.configuration,
      /** Each backend works under one of these names, `HOST@BACKEND`, when it runs on this controller. */
      names: z.array(z.string()),
      brokers: controllers
    },
    connections: { brokerErrors: connectionFacts.brokerErrors },
    resource: { managed: z.boolean() },
    reports: { reporting: z.array(z.string()) }
  },
  absentWithout: ['package'],
  absenceShownBy: 'package',
  parse: (sections, { node, topology }) => {
    const common = readService(service, sections, topology)
    if (common === 'absent') return { kind: 'absent' }
    if (!common) return notUnderstood
    const { option, changedSecondsAgo } = common
    const connections = readConnections(sections.connections)
    return {
      kind: 'known',
      ...markLost(!connections && ['connections']),
      changedSecondsAgo,
      facts: {
        ...common.facts,
        names: parseOsloList(option('DEFAULT', 'enabled_backends') ?? '').map(
          (backend) =>
            `${option(backend.toLowerCase(), 'backend_host') || option('DEFAULT', 'host') || node}@${backend}`
        ),
        brokers: [...readTransport(sections.configuration.output, topology).controllers],
        brokerErrors: connections?.brokerErrors ?? [],
        managed: sections.resource.output.includes('<primitive'),
        reporting: selectRows(sections.reports, 'up')
      }
    }
  }
})
