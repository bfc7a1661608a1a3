// The commands that show the state of RabbitMQ.

import { nodeNames } from '../../../topology.ts'
import { inPerl } from '../../ask/needs.ts'
import type { ProbeContext } from '../../context.ts'
import { packageSection } from '../../debian/packages.ts'
import { overProcesses } from '../../debian/processes.ts'
import { socketsSection } from '../../debian/sockets.ts'
import { unitSection } from '../../debian/systemd.ts'
import type { ProbeSection } from '../../probe.ts'
import { askBroker, brokerNeeds, distributionPort } from './broker.ts'
import { logSection } from './log.ts'
import { serviceSection } from './services.ts'
import { amqpPort } from './transport.ts'

/** The port of epmd, where Erlang nodes register their names. */
export const epmdPort = 4369

/** The ports of the other controllers that a broker needs: epmd, the distribution port, and AMQP. */
export const neighbourPorts = [epmdPort, distributionPort, amqpPort] as const

const home = '/var/lib/rabbitmq'

/** The ports of the other controllers, by host name: brokers connect by name. */
const neighboursOf = ({ node }: ProbeContext) =>
  nodeNames.filter((name) => name !== node).flatMap((name) => neighbourPorts.map((port) => ({ name, port })))

export const rabbitmqSections = {
  package: packageSection('rabbitmq-server'),
  unit: unitSection('rabbitmq-server'),
  process: {
    command: () => 'ps -C beam.smp -o pid,stat,args',
    // The command line may contain the cookie, so it is searched on the controller and not printed.
    needs: { processes: ['beam.smp'] },
    script: () =>
      overProcesses(
        ['beam.smp'],
        `command_line "\${line%% *}"; case $words in *'\n-s\nrabbit\nboot'*) echo "process $line" ;; esac`
      )
  },
  cookie: {
    command: () => `stat -c '%U %a %n' ${home}/.erlang.cookie; sha256sum ${home}/.erlang.cookie`,
    ...inPerl(
      'cookie',
      String.raw`my $file = "${home}/.erlang.cookie";
my (undef, undef, $mode, undef, $user) = stat $file or return 0, "absent\n";
my ($cookie) = -f _ ? beginning($file, 4096) =~ /(.*)/ : "";
0, sprintf "%s %o\n%s\n", scalar getpwuid($user) // "UNKNOWN", $mode & oct(7777), fingerprint($cookie, 12)`
    )
  },
  files: {
    explains: true,
    command: () => `ls ${home}/mnesia; grep -v '^#' /etc/rabbitmq/rabbitmq-env.conf /etc/rabbitmq/rabbitmq.conf`,
    script: () => `for folder in ${home}/mnesia/*@*/; do
  folder=\${folder%/}
  case $folder in *'*'*|*-plugins-expand) ;; *) echo "database \${folder##*/}" ;; esac
done
find ${home}/mnesia -maxdepth 2 ! -user rabbitmq -printf 'foreign %p\\n' 2>/dev/null | head -n 1
file=/etc/rabbitmq/rabbitmq-env.conf
[ -f "$file" ] && sed -n -E -e '2000q' \\
  -e 's/^[[:space:]]*(export +)?((RABBITMQ_)?(NODENAME|NODE_IP_ADDRESS)=)/environment \\2/p' "$file"
file=/etc/rabbitmq/rabbitmq.conf
[ -f "$file" ] && sed -n -E -e '2000q' -e 's/^[[:space:]]*(cluster_partition_handling)/setting \\1/p' "$file"
true`
  },
  listeners: {
    ...socketsSection([epmdPort, amqpPort, distributionPort]),
    // No fact names the program of epmd's port, which systemd opens: that would take a search of all processes.
    needs: { sockets: [amqpPort, distributionPort], processes: ['beam.smp'] }
  },
  broker: {
    command: () => 'rabbitmqctl cluster_status; rabbitmqctl list_queues name type; rabbitmqctl list_permissions',
    needs: brokerNeeds,
    script: () => askBroker,
    excerpt: (output) => output.replaceAll(/,(?="[a-z]+":)/gi, '\n').slice(0, 8000)
  },
  log: logSection,
  service: serviceSection,
  neighbours: {
    explains: true,
    command: ({ node }) =>
      `for c in ${nodeNames.filter((name) => name !== node).join(' ')}; do for p in ${neighbourPorts.join(' ')}; do nc -z -v -w 1 $c $p; done; done`,
    needs: {
      asks: (context) =>
        neighboursOf(context).map(({ name, port }) => ({ to: `tcp ${name} ${port}`, seconds: 1, bytes: 0 }))
    },
    script: (context) => `for neighbour in ${neighboursOf(context)
      .map(({ name, port }) => `${name}:${port}`)
      .join(' ')}; do
  answer "tcp \${neighbour%:*} \${neighbour#*:}"
  echo "$neighbour $answer"
done`
  }
} satisfies Record<string, ProbeSection>
