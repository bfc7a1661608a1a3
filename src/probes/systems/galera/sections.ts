import { findProcesses } from '../../debian/processes.ts'
import { socketsSection } from '../../debian/sockets.ts'
import { showUnit, unitSection } from '../../debian/systemd.ts'
import type { ProbeSection } from '../../probe.ts'
import { keepLines } from '../../probe.ts'
import { script } from '../../shell.ts'
import { configurationSection, savedSection } from './configuration.ts'
import { logSection } from './log.ts'
import { peersSection } from './peers.ts'
import { statusSection } from './status.ts'
import { transferSection } from './transfer.ts'
import { validationSection } from './validation.ts'

/** Clients and group communication use these ports. The ports 4444 and 4568 are open only during a state transfer. */
export const servicePort = 3306

export const groupPort = 4567

const unitProperties = ['StatusText', 'Restart']

export const galeraSections = {
  package: {
    command: `dpkg-query -W -f '\${db:Status-Status} \${Package} \${Version}\\n' 'mariadb-server*' 'mysql-wsrep-server*' 'percona-xtradb-cluster*' 'galera-*'`,
    excerpt: keepLines(/^(?!not-installed |.* matching (?:mysql|percona))./)
  },
  unit: {
    ...unitSection('mariadb', ...unitProperties),
    // MySQL and Percona have this unit. The parser takes the last value of each property.
    after: `[ -e /lib/systemd/system/mariadb.service ] || [ ! -e /lib/systemd/system/mysql.service ] || ${showUnit('mysql', ...unitProperties)}`
  },
  socket: {
    // systemd needs a while to load a unit that is not in use.
    before: '[ -e /etc/systemd/system/sockets.target.wants/mariadb.socket ] || exit 0',
    command: 'systemctl show mariadb.socket -p UnitFileState'
  },
  processes: {
    find: findProcesses('mariadbd', 'mysqld', 'wsrep_sst_*'),
    command: 'ps -o pid,stat,comm -p $found',
    after: script('systems/galera/describe-servers.sh', '$found')
  },
  configuration: configurationSection,
  saved: savedSection,
  listeners: socketsSection([servicePort, groupPort, 4444, 4568], 'mariadbd', 'mysqld'),
  status: statusSection,
  peers: peersSection,
  transfer: transferSection,
  log: logSection,
  validation: validationSection
} satisfies Record<string, ProbeSection>
