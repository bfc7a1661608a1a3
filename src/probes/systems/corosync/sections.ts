import { maskCorosync } from '../../../base/secrets/formats.ts'
import { journalSection } from '../../debian/journal.ts'
import { packageSection } from '../../debian/packages.ts'
import { statesSection, unlessStopped } from '../../debian/processes.ts'
import { unitSection } from '../../debian/systemd.ts'
import { keepLines, type ProbeSection, splitLines } from '../../probe.ts'
import { configurationFile } from './configuration.ts'
import { isAboutKey, listCorosyncErrors } from './errors.ts'
import { logClock } from './log.ts'

const keyFile = '/etc/corosync/authkey'
const logFile = '/var/log/corosync/corosync.log'
/** Corosync creates this file when it starts. */
const processFile = '/run/corosync.pid'

const runtimeKeys = [
  'totem.',
  'nodelist.',
  'quorum.',
  'runtime.members.',
  'runtime.config.totem.token',
  'runtime.votequorum.'
]

export const corosyncSections = {
  package: packageSection('corosync'),
  unit: unitSection('corosync'),
  processes: statesSection('corosync'),
  file: {
    before: `[ -f ${configurationFile} ]`,
    command: `head -c 65536 ${configurationFile}`,
    limit: { file: configurationFile, bytes: 65_536 },
    mask: maskCorosync,
    excerpt: keepLines(/^\s*[^#\s]/)
  },
  validation: {
    // A file that corosync started with is valid. The copy has no logs: corosync would write its verdict to them.
    before: `[ -f ${configurationFile} ] && { [ ! -e ${processFile} ] || [ ${configurationFile} -nt ${processFile} ]; } || exit 0`,
    command: `sed -E 's/^(\\s*to_(logfile|syslog)\\s*:).*/\\1 no/' ${configurationFile} | timeout 2 corosync -t -c /dev/stdin 2>&1 | head -c 4000`,
    excerpt: (output) =>
      splitLines(output)
        .filter((line) => listCorosyncErrors(line).some((text) => !isAboutKey(text)))
        .join('\n')
  },
  journal: journalSection('corosync'),
  key: { command: `stat -L -c '%a %U:%G %s bytes' ${keyFile} && [ -f ${keyFile} ] && sha256sum ${keyFile}` },
  members: {
    ...unlessStopped('corosync'),
    command: `timeout 2 corosync-cmapctl ${runtimeKeys.join(' ')}`,
    excerpt: keepLines(/^runtime\.members\.\d+\.(?:ip|status)|^(?!runtime|totem|nodelist|quorum)/)
  },
  quorum: {
    ...unlessStopped('corosync'),
    // Without -i, the tool would open one more connection to corosync, for the names of the members.
    command: 'timeout 2 corosync-quorumtool -s -i',
    excerpt: keepLines(/^(?:Quorum provider|Nodes|Quorate|Expected|Total|Quorum:|Flags| +\d)|^[A-Z][^:]*: CS_/)
  },
  links: { ...unlessStopped('corosync'), command: 'timeout 2 corosync-cfgtool -s' },
  log: {
    explains: true,
    before: `${logClock}; [ -f ${logFile} ] || exit 0`,
    command: `tail -n 60 ${logFile} | head -c 20000`,
    excerpt: (output) =>
      splitLines(keepLines(/ (?:error|warning|alert|emerg) /)(output))
        .slice(-6)
        .join('\n')
  }
} satisfies Record<string, ProbeSection>
