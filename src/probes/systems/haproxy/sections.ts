import { maskHaproxy } from '../../../base/secrets/formats.ts'
import { packageSection } from '../../debian/packages.ts'
import { processesSection } from '../../debian/processes.ts'
import { socketsSection } from '../../debian/sockets.ts'
import { unitSection } from '../../debian/systemd.ts'
import type { ProbeSection } from '../../probe.ts'
import { keepLines } from '../../probe.ts'
import { joinWords, script } from '../../shell.ts'
import { clientsSection } from './clients.ts'
import { file, maxFileBytes } from './configuration.ts'
import { findSocket, showServers, showState } from './socket.ts'

export const databasePort = 3306

/** The Compute API has this port. In the lab a small program takes its place. */
export const apiPort = 8774

const clusterFile = '/var/lib/pacemaker/cib/cib.xml'

/** `haproxy -c` prints `valid` for a valid file. The probe prints `loaded` for a file that HAProxy has loaded. */
export const valid = 'Configuration file is valid'

export const loaded = 'The running HAProxy has loaded it'

/** HAProxy would read an endless file to its end, so only regular files of a limited length are checked. */
const ifReadable = `[ -f ${file} ] || exit 3; [ "$(wc -c <${file})" -le ${maxFileBytes} ] || exit 4`

/** Without -V, HAProxy 3 prints nothing for a valid file. */
const validation = {
  find: script('systems/haproxy/find-files.sh', '-f'),
  command: 'timeout -k 1 4 haproxy -c -V $found'
}

export const haproxySections = {
  package: packageSection('haproxy'),
  unit: unitSection('haproxy'),
  resource: { command: `grep -s -m 5 -o '<primitive [^>]*type="haproxy[^>]*>' ${clusterFile}` },
  processes: processesSection('haproxy'),
  file: {
    before: `[ -e ${file} ] || exit 1; [ -f ${file} ] || exit 2; stat -L -c 'changed %Y' ${file}`,
    find: script('systems/haproxy/find-files.sh'),
    command: `head -q -c ${maxFileBytes + 1} $found 2>/dev/null`,
    limit: { file, bytes: maxFileBytes + 1 },
    after: 'true',
    mask: maskHaproxy,
    excerpt: keepLines(/^\s*[^#\s]/)
  },
  validity: {
    // The validation takes longer than all other sections together.
    before: joinWords(
      'if',
      script('systems/haproxy/is-loaded.sh'),
      `; then echo '${loaded}'; exit 0; fi\n${ifReadable}`
    ),
    ...validation,
    excerpt: keepLines(/ALERT|WARNING|valid|rror/)
  },
  remarks: { explains: true, before: ifReadable, ...validation, excerpt: keepLines(/ALERT|WARNING/) },
  state: {
    find: findSocket,
    command: showState,
    after: '[ $code = 0 ] || echo; echo "end $code"',
    excerpt: showServers
  },
  clients: clientsSection,
  journal: {
    explains: true,
    // Each start and each reload begins with a line of systemd.
    command: `timeout 2 journalctl -u haproxy -b -n 400 -o cat --no-pager | grep -E '^(Starting|Reloading) |ALERT' | tail -n 60 | cut -c 1-400`,
    excerpt: keepLines(/ALERT/)
  },
  sockets: socketsSection([databasePort], 'haproxy'),
  kernel: {
    command: `sysctl net.ipv4.ip_nonlocal_bind; grep -sH -D skip -m 5 -E '^\\s*-?net.ipv4.ip_nonlocal_bind\\s*=' /usr/lib/sysctl.d/* /run/sysctl.d/* /etc/sysctl.d/*`,
    after: 'true'
  }
} satisfies Record<string, ProbeSection>
