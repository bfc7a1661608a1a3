import { nodeNames } from '../../../base/topology.ts'
import { packageSection } from '../../debian/packages.ts'
import { findProcesses } from '../../debian/processes.ts'
import { socketsSection } from '../../debian/sockets.ts'
import { unitSection } from '../../debian/systemd.ts'
import type { ProbeSection } from '../../probe.ts'
import { script } from '../../shell.ts'
import { distributionPort, queryBroker } from './broker.ts'
import { logSection } from './log.ts'
import { serviceSection } from './services.ts'
import { amqpPort } from './transport.ts'

/** Erlang nodes register their names at this port of epmd. */
const epmdPort = 4369

/** A broker needs these ports of the other controllers: epmd, the distribution port, and AMQP. */
export const neighbourPorts = [epmdPort, distributionPort, amqpPort] as const

const cookie = '/var/lib/rabbitmq/.erlang.cookie'

/** Breaks the answer into a line for each key, and for each object in a list. */
const splitAnswer = (output: string): string => {
  let depth = 0
  return output.slice(0, 50_000).replace(/"(?:[^"\\]|\\.)*"|,\{?|[[\]{}]/g, (token) => {
    const isBreak = (token === ',' && depth === 1) || (token === ',{' && depth === 2)
    if (/^,?[[{]/.test(token)) depth += 1
    if (/^[\]}]/.test(token)) depth -= 1
    return isBreak ? `\n${token.slice(1)}` : token
  })
}

export const rabbitmqSections = {
  package: packageSection('rabbitmq-server'),
  unit: unitSection('rabbitmq-server', 'ExecMainStartTimestampMonotonic'),
  process: {
    find: findProcesses('beam.smp'),
    command: 'ps -o pid,stat,comm -p $found',
    // RabbitMQ's commands have the same name. The command line may contain the cookie, so it is not printed.
    after: `for id in $found; do
  case $(tr '\\0' ' ' </proc/$id/cmdline) in *' -s rabbit boot'*) read -r stat </proc/$id/stat; echo "process $stat" ;; esac
done 2>/dev/null`
  },
  cookie: {
    command: `stat -L -c '%U %a' ${cookie} && head -n 1 ${cookie} | tr -d '\\n' | sha256sum | cut -c 1-12`
  },
  files: { explains: true, command: script('systems/rabbitmq/describe-files.sh') },
  listeners: socketsSection([epmdPort, amqpPort, distributionPort]),
  broker: { ...queryBroker, excerpt: splitAnswer },
  log: logSection,
  service: serviceSection,
  neighbours: {
    explains: true,
    // The controllers are asked by name, as brokers do.
    command: ({ node }) =>
      `for c in ${nodeNames.filter((name) => name !== node).join(' ')}; do for p in ${neighbourPorts.join(' ')}; do echo "$c:$p $(nc -w 1 -z -v $c $p 2>&1 | tail -n 1)" & done; done | sort`,
    waits: true
  }
} satisfies Record<string, ProbeSection>
