// The commands that show the state of chrony.

import { type NodeName, nodeNames, type Topology } from '../../../topology.ts'
import { packageSection } from '../../debian/packages.ts'
import { processesSection } from '../../debian/processes.ts'
import { unitSection } from '../../debian/systemd.ts'
import type { ProbeSection } from '../../probe.ts'
import { linesLike } from '../../probe.ts'
import { fragmentsScript } from './fragments.ts'
import { type TimeServer, timeSection, timeSource } from './ntp.ts'

/** An address that no machine has (RFC 5737): if chronyd serves it, it serves everybody. */
const foreignAddress = '192.0.2.1'

/** The line between the output for the parser and the output for people. */
export const shownFromHere = 'shown from here'

/** The lines of chronyc's output for people that matter: reference, sources and errors. */
const shownLines = linesLike(/^(?:Reference ID|Stratum|Leap status) |^MS Name|^[\^=#][*+x?~-] |^\d{3} \D/)

const ntpPort = 123

export const addressesOf = (topology: Topology): readonly string[] =>
  nodeNames.map((name) => topology.nodes[name].management)

export const serverOf = (name: NodeName, topology: Topology): TimeServer => ({
  address: topology.nodes[name].management,
  port: ntpPort
})

/** The time servers that every controller asks: the controllers and the lab host. */
export const timeServers = (topology: Topology): readonly TimeServer[] => [
  ...nodeNames.map((name) => serverOf(name, topology)),
  timeSource(topology)
]

export const chronySections = {
  package: packageSection('chrony'),
  unit: unitSection('chrony', 'DropInPaths', 'Environment', 'EnvironmentFiles'),
  processes: processesSection('chronyd'),
  options: {
    command: () => 'cat /run/systemd/container /etc/default/chrony',
    // systemd writes the first file only inside a container.
    needs: { files: { '/run/systemd/container': 64, '/etc/default/chrony': 8192 } },
    script: () => `text_of /run/systemd/container; echo "container $text"
text_of /etc/default/chrony; printf %s "$text"`,
    excerpt: linesLike(/^\s*[^#\s]/)
  },
  configuration: {
    command: () => 'chronyd -p; cat /etc/chrony/sources.d/*.sources',
    script: () => `output=$(chronyd -p 2>&1); code=$?; printf '%.65000s\\nexit %s\\n' "$output" "$code"
IFS='
'; set -f
for line in $output; do
  case $line in sourcedir[!a-z]*) ;; *) continue ;; esac
  unset IFS; set -- $line; set +f
  for file in "$2"/*.sources; do [ -f "$file" ] && { head -c 8192 "$file"; echo; }; done
  set -f
done; true`,
    excerpt: linesLike(/^(?!exit \d)\s*[^#\s]/)
  },
  changes: {
    command: () => 'stat -c "%z %n" /etc/chrony/chrony.conf /etc/default/chrony',
    // The times of the last changes, and two clocks: that of files, and that of process starts.
    // The kernel makes the files of a process in /proc when they are first used, so their time is the present.
    script: () => `(read -r now </proc/self/stat; echo "now $now")
times=$(stat -c '%.9Z %n' /proc/self/stat /etc/chrony/sources.d /etc/chrony/sources.d/*.sources /etc/chrony/chrony.conf \\
  /etc/chrony/conf.d /etc/chrony/conf.d/*.conf /etc/default/chrony \\
  /etc/systemd/system/chrony.service /etc/systemd/system/chrony.service.d/*.conf 2>/dev/null)
IFS='
'; set -f
for line in $times; do
  case \${line#* } in
  /proc/*) echo "clock \${line%% *}" ;;
  /etc/chrony/sources.d*) printf 'source %s\\n' "$line" ;;
  *) printf 'changed %s\\n' "$line" ;;
  esac
done`,
    excerpt: linesLike(/^changed /)
  },
  daemon: {
    command: () => "chronyc -N -m tracking 'sources -a'",
    script: ({ topology }) => `chronyc -N -c -m tracking 'sources -a' activity ntpdata \\
  ${[...addressesOf(topology), foreignAddress].map((address) => `'accheck ${address}'`).join(' ')} &&
  echo '${shownFromHere}' && chronyc -N -m tracking 'sources -a'`,
    // The reference and the sources: an excerpt has room for a few lines.
    excerpt: (output) => shownLines(output.slice(Math.max(0, output.indexOf(shownFromHere))))
  },
  answers: timeSection(timeServers),
  journal: {
    explains: true,
    command: () => 'journalctl -u chrony -n 20 --no-pager',
    script: () => 'journalctl -u chrony.service -n 40 -o cat --no-pager | head -c 16384; true'
  },
  fragments: {
    explains: true,
    command: () => 'for f in /etc/chrony/sources.d/*.sources; do chronyd -p -f $f; done; ls -l /etc/chrony/*.d',
    script: () => fragmentsScript,
    excerpt: linesLike(/^\s*[^#\s]/)
  }
} satisfies Record<string, ProbeSection>
