import { askPackages } from '../../debian/packages.ts'
import { overProcesses } from '../../debian/processes.ts'
import { socketsSection } from '../../debian/sockets.ts'
import { printUnit, unitSection } from '../../debian/systemd.ts'
import type { ProbeSection } from '../../probe.ts'
import { linesLike, linesOf } from '../../probe.ts'
import { configurationSection, savedSection } from './configuration.ts'
import { logSection } from './log.ts'
import { peersSection } from './peers.ts'
import { statusSection } from './status.ts'
import { transferSection } from './transfer.ts'
import { validationSection } from './validation.ts'

/**
 * The ports of clients and of group communication. The other two (4444, 4568) are only open during a state transfer.
 */
export const servicePort = 3306

export const groupPort = 4567

/** Finds the name of the unit: `mysql` for MySQL and Percona. On MariaDB that is an alias of `mariadb`. */
const unitName = `unit=mariadb; [ -e /lib/systemd/system/mariadb.service ] || [ ! -e /lib/systemd/system/mysql.service ] || unit=mysql`

const unit = unitSection('mariadb', 'StatusText')

export const galeraSections = {
  package: {
    command: () => "dpkg-query -W 'mariadb-server*' 'galera-*'",
    ...askPackages(['mariadb-server*', 'mysql-wsrep-server*', 'percona-xtradb-cluster*', 'galera-*']),
    excerpt: linesLike(/^(?!not-installed )./)
  },
  unit: {
    ...unit,
    needs: { units: ['mariadb.service'], rareUnits: ['mysql.service'] },
    script: () => `${unitName}\n${printUnit('$unit')}`
  },
  socket: {
    command: () => 'systemctl show mariadb.socket -p UnitFileState',
    needs: { optionalSockets: ['mariadb.socket'] },
    script: () => `unit mariadb.socket; code=$?; printf '%s\\n' "$block"; exit $code`,
    excerpt: linesLike(/^UnitFileState=/)
  },
  processes: {
    command: () => 'ps -e -o pid,stat,args | grep -E "mariadbd|mysqld|wsrep_sst"',
    // Prints only the role in the transfer: the rest of the command line may contain secrets.
    needs: { processes: ['mariadbd', 'mysqld', 'wsrep_sst_*'] },
    script: () => `${overProcesses(
      ['wsrep_sst_*'],
      `command_line "\${line%% *}"
  for word in $words; do case $word in joiner|donor) echo "transfer $word"; break ;; esac; done`
    )}
${overProcesses(['mariadbd', 'mysqld'], `printf 'process %s\\n' "$line"`)}`,
    excerpt: (output) =>
      linesOf(output)
        .flatMap((line) => /^process (\d+) \((.*)\) (\S)/.exec(line)?.slice(1, 4) ?? /^transfer .*/.exec(line) ?? [])
        .join(' ')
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
