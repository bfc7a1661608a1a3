import { maskSettings } from '../../../base/secrets/formats.ts'
import { type NodeName, nodeNames, type Topology } from '../../../base/topology.ts'
import { packageSection } from '../../debian/packages.ts'
import { processesSection } from '../../debian/processes.ts'
import { printNow, unitSection } from '../../debian/systemd.ts'
import type { ProbeSection } from '../../probe.ts'
import { keepLines } from '../../probe.ts'
import { script } from '../../shell.ts'
import { getTimeSource, type TimeServer, timeSection } from './ntp.ts'

/** No machine has this address (RFC 5737). So if chronyd serves it, chronyd serves everybody. */
const foreignAddress = '192.0.2.1'

/** This line separates the output for the parser from the output for people. */
export const shownFromHere = 'shown from here'

/** These lines of chronyc's output matter to people: reference, sources and errors. */
const shownLines = keepLines(/^(?:Reference ID|Stratum|Leap status) |^MS Name|^[\^=#][*+x?~-] |^\d{3} \D/)

const withoutComments = keepLines(/^\s*[^#\s]/)

/** chronyd and its unit read these files only at the start. */
const readAtStart =
  '/etc/chrony/chrony.conf /etc/chrony/conf.d /etc/chrony/conf.d/*.conf /etc/default/chrony /etc/systemd/system/chrony.service /etc/systemd/system/chrony.service.d/*.conf'

const ntpPort = 123

export const listManagementAddresses = (topology: Topology): readonly string[] =>
  nodeNames.map((name) => topology.nodes[name].management)

export const getTimeServer = (name: NodeName, topology: Topology): TimeServer => ({
  address: topology.nodes[name].management,
  port: ntpPort
})

/** Every controller asks these time servers: the controllers and the lab host. */
export const listTimeServers = (topology: Topology): readonly TimeServer[] => [
  ...nodeNames.map((name) => getTimeServer(name, topology)),
  getTimeSource(topology)
]

export const chronySections = {
  package: packageSection('chrony'),
  unit: unitSection('chrony', 'DropInPaths', 'Environment', 'EnvironmentFiles', 'ExecStart'),
  processes: processesSection('chronyd'),
  options: {
    // systemd writes this file only inside a container.
    before: 'read -r container 2>/dev/null </run/systemd/container; echo "container $container"',
    command: 'head -c 8192 /etc/default/chrony',
    limit: { file: '/etc/default/chrony', bytes: 8192 },
    mask: maskSettings,
    excerpt: withoutComments
  },
  configuration: {
    find: `chronyd -p 2>/dev/null | awk '$1 == "sourcedir" { printf "%s/*.sources ", $2 } END { print "/dev/null" }'`,
    command: `chronyd -p; echo "exit $?"; grep -ahs -D skip '' $found`,
    after: 'true',
    mask: maskSettings,
    excerpt: keepLines(/^(?!exit \d)\s*[^#\s]/)
  },
  changes: {
    // The kernel makes the files of a process in /proc when they are first used, so their time is the present.
    before: `${printNow}; stat -c 'clock %.9Z' /proc/self/stat`,
    command: `stat -c 'changed %.9Z %n' ${readAtStart} 2>/dev/null`,
    after: "stat -c 'source %.9Z %n' /etc/chrony/sources.d /etc/chrony/sources.d/*.sources 2>/dev/null; true"
  },
  daemon: {
    before: ({ topology }) => {
      const checks = [...listManagementAddresses(topology), foreignAddress]
        .map((address) => `'accheck ${address}'`)
        .join(' ')
      return `timeout 2 chronyc -N -c -m tracking 'sources -a' activity ntpdata ${checks} && echo '${shownFromHere}'`
    },
    command: "timeout 2 chronyc -N -m tracking 'sources -a'",
    excerpt: shownLines
  },
  answers: timeSection(listTimeServers),
  journal: { explains: true, command: 'journalctl -u chrony -n 40 -o cat --no-pager | head -c 16384' },
  fragments: {
    explains: true,
    command: script('systems/chrony/ignored-files.sh'),
    mask: maskSettings,
    excerpt: withoutComments
  }
} satisfies Record<string, ProbeSection>
