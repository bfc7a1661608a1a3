import { inPerl } from '../../ask/needs.ts'
import { packageSection } from '../../debian/packages.ts'
import { processesSection } from '../../debian/processes.ts'
import { socketsSection } from '../../debian/sockets.ts'
import { unitSection } from '../../debian/systemd.ts'
import type { ProbeSection } from '../../probe.ts'
import { linesLike, linesOf } from '../../probe.ts'
import { clientsSection } from './clients.ts'
import { file, maxFileBytes } from './configuration.ts'
import { namedFilesNeeds, printNamedFiles } from './named-files.ts'
import { shownState } from './socket.ts'

/** The port of the database at the VIP. */
export const databasePort = 3306

/** The port of the Compute API. In the lab a small program takes its place. */
export const apiPort = 8774

const clusterFile = '/var/lib/pacemaker/cib/cib.xml'

/** Maximum length of the answer at the statistics socket. */
const maxStateBytes = 200_000

/** The message of `haproxy -c` for a valid file, and our own for a file that the running HAProxy has loaded. */
export const valid = 'Configuration file is valid'

export const loaded = 'The running HAProxy has loaded it'

/** The first statistics socket in the configuration. Its path may only have characters that are safe in a shell. */
const namedSocket = '^[ \\t]*stats[ \\t]+socket[ \\t]+(?:unix@)?(/[A-Za-z0-9_./-]+)(?:\\s.*)?$'

const stateSource = `unix ${file}` as const

/** Shell text that prints what HAProxy says about its files. It takes longer than all other sections. */
const judgeFile = `result_of haproxy_files
set --; for one in $result; do set -- "$@" -f "$one"; done
said=$(timeout -k 1 4 haproxy -c -V "$@" 2>&1); code=$?
printf '%.8000s\\n' "$said"; exit "$code"`

const nonlocalBind = 'net.ipv4.ip_nonlocal_bind'

export const haproxySections = {
  package: packageSection('haproxy'),
  unit: unitSection('haproxy'),
  resource: {
    command: () => 'crm configure show type:primitive | grep haproxy',
    ...inPerl(
      'haproxy_resources',
      String.raw`-f "${clusterFile}" or return 0;
0, join "", map { "$_\n" } grep { defined } (beginning("${clusterFile}", 300000) =~ /<primitive [^>\n]*type="haproxy[^>\n]*>/g)[0 .. 4]`
    )
  },
  processes: processesSection('haproxy'),
  file: {
    command: () => `grep -v -E '^ *(#|$)' ${file}`,
    ...printNamedFiles,
    excerpt: (output) =>
      linesOf(output)
        .slice(1)
        .filter((line) => /^\s*[^#\s]/.test(line))
        .join('\n')
  },
  validity: {
    command: () => `haproxy -c -V -f ${file}`,
    // HAProxy would read an endless file to its end, so only regular files of a limited length are checked. The check
    // takes longer than all other sections, and is left out if the running HAProxy has loaded the file. Without -V,
    // HAProxy 3 prints nothing for a valid file.
    needs: namedFilesNeeds,
    script: () => `text_of ${file} || exit 3
[ \${#text} -le ${maxFileBytes} ] || exit 4
if [ /run/haproxy.pid -nt ${file} ] && read -r pid </run/haproxy.pid && read -r name <"/proc/$pid/comm" && [ "$name" = haproxy ]; then
  echo '${loaded}'; exit 0
fi 2>/dev/null
${judgeFile}`,
    excerpt: (output) => linesLike(/ALERT|WARNING|valid|rror/)(output.replace(loaded, valid))
  },
  remarks: {
    command: () => `haproxy -c -V -f ${file}`,
    needs: namedFilesNeeds,
    script: () => `text_of ${file} && [ \${#text} -le ${maxFileBytes} ] || exit 0
${judgeFile}`,
    excerpt: linesLike(/ALERT|WARNING/),
    explains: true
  },
  state: {
    command: () =>
      `echo 'show stat' | socat - UNIX-CONNECT:/run/haproxy/admin.sock | cut -d, -f 1,2,18,20,37,38,74 | column -t -s,`,
    needs: {
      asks: () => [
        {
          to: stateSource,
          pattern: namedSocket,
          say: 'show info;show stat\n',
          seconds: 1,
          bytes: maxStateBytes
        }
      ]
    },
    script: () => `answer '${stateSource}'; code=$?
case $code in 3|4) exit "$code" ;; esac
printf '%s' "$answer"; [ "$code" = 0 ] || echo; echo "end $code"`,
    excerpt: (output) => shownState(output)
  },
  clients: clientsSection,
  journal: {
    command: () => 'journalctl -u haproxy -b -o cat | grep ALERT',
    // Each start and each reload begins with a line of systemd.
    script: () =>
      `timeout 2 journalctl -u haproxy -b -n 400 -o cat --no-pager | grep -E '^(Starting|Reloading) |ALERT' | tail -n 60 | cut -c 1-400`,
    excerpt: linesLike(/ALERT/),
    explains: true
  },
  sockets: socketsSection([databasePort], 'haproxy'),
  kernel: {
    command: () => `sysctl ${nonlocalBind}; grep -rs ${nonlocalBind} /etc/sysctl.d /etc/sysctl.conf`,
    ...inPerl(
      'nonlocal_bind',
      String.raw`0, join "", "now ", beginning("/proc/sys/net/ipv4/ip_nonlocal_bind", 20), map {
  my $path = $_;
  map { "$path:$_\n" } grep { defined } (grep { m,^\s*-?net[./]ipv4[./]ip_nonlocal_bind\s*=, } first_lines($path, 5000))[0 .. 4]
} grep { -f } map { entries($_) } qw(/usr/lib/sysctl.d /run/sysctl.d /etc/sysctl.d)`
    ),
    excerpt: (output) => output.replace(/^now /, `${nonlocalBind} = `)
  }
} satisfies Record<string, ProbeSection>
