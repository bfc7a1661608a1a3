import * as z from 'zod'
import type { SectionOutput } from '../../probe.ts'
import { deferShell, getSentText, getShownText, joinWords, quoteFiles, type Shell, script } from '../../shell.ts'
import { serviceFiles } from './transport.ts'

/** Other nodes and tools use this port of Erlang's distribution protocol. */
export const distributionPort = 25672

const evaluate = (file: string, timeLimit: string, ...urls: readonly string[]): Shell => {
  const expression = quoteFiles(...['helpers', file, 'print'].map((name) => `systems/rabbitmq/erlang/${name}.erl`))
  return script('systems/rabbitmq/evaluate.sh', `'${timeLimit}'`, expression, ...urls)
}

/** These steps ask the broker for all facts. The passwords in `$urls` are never printed. */
export const queryBroker = {
  before: joinWords('urls=$(', script('systems/rabbitmq/transport-urls.pl', ...serviceFiles), ')'),
  command: evaluate('facts', 'timeout -k 1 3', '"$urls"')
}

/**
 * A broker refuses a second connection with the same node name, which looks like a wrong cookie. These queries are
 * made while checks run, so they let the broker give them a free name (`-R`).
 */
const evaluateBesideChecks = (file: string, limit: string): Shell => {
  const query = evaluate(file, limit)
  return deferShell(getShownText(query), () => getSentText(query).replace('erl_call -address', 'erl_call -R -address'))
}

/** Asks only for the facts that change when brokers come and go. `limit` is a command that limits the time. */
export const queryBrokerVitals = (limit: string): Shell => evaluateBesideChecks('vitals', limit)

/** Asks for the users, permissions and policies, as a list of lines in JSON. */
export const queryBrokerDefinitions: Shell = evaluateBesideChecks('definitions', 'timeout 20')

/** Asks for the limits of the broker, its users and its virtual hosts, in the same form. */
export const queryBrokerLimits: Shell = evaluateBesideChecks('limits', 'timeout 20')

/** A node name looks like `rabbit@controller1`. */
const nodes = z.array(z.string().max(200)).max(20)
const texts = z.array(z.string()).max(200)

const queue = z.object({
  vhost: z.string(),
  name: z.string(),
  kind: z.string(),
  durable: z.boolean(),
  exclusive: z.boolean(),
  leader: z.string(),
  members: nodes,
  synchronised: nodes
})
export type Queue = z.infer<typeof queue>

const policy = z.object({
  vhost: z.string(),
  name: z.string(),
  pattern: z.string(),
  to: z.string(),
  priority: z.number(),
  definition: z.string()
})
export type Policy = z.infer<typeof policy>

/** A broker refuses a right password if it offers no mechanism for it, a backend refuses, or a limit is reached. */
export const loginBarriers = ['mechanism', 'backend', 'limit'] as const

/** The answer `local` to a login means that the user may only connect from the loopback address. */
const login = z.enum(['accepted', 'local', 'refused', ...loginBarriers])
export type Login = z.infer<typeof login>

/** Marks a value that is missing in some versions of RabbitMQ or states of the broker. */
const optional = <T extends z.ZodType>(schema: T) => schema.nullable().transform((value) => value ?? undefined)

const broker = z.object({
  node: z.string().max(200),
  state: z.enum(['running', 'booting', 'paused', 'stopped']),
  version: optional(z.string()),
  members: optional(nodes),
  running: optional(nodes),
  partitions: optional(nodes),
  handling: optional(z.string()),
  /** These are the nodes of `pause_if_all_down`. A broker that sees none of them pauses. */
  awaited: optional(nodes),
  alarms: optional(z.array(z.object({ what: z.string(), node: z.string() }))),
  /** This version of RabbitMQ can mirror classic queues. */
  mirroring: z.boolean(),
  policies: optional(z.array(policy)),
  queues: optional(z.array(queue)),
  users: optional(z.array(z.object({ name: z.string() }))),
  permissions: optional(
    z.array(
      z.object({ user: z.string(), vhost: z.string(), configure: z.string(), write: z.string(), read: z.string() })
    )
  ),
  loopback: optional(texts),
  /** The broker has tried the login for each server of each service. */
  logins: optional(z.array(z.array(login)).max(10))
})
export type Broker = z.infer<typeof broker>

export type BrokerAnswer<T = Broker> =
  | { readonly kind: 'answer'; readonly broker: T }
  /** The broker accepts connections, but does not answer in time. */
  | { readonly kind: 'hung' }
  /** A program listens on the distribution port, but rejects the cookie. */
  | { readonly kind: 'rejected' }
  | { readonly kind: 'down' }

/** `timeout` and `erl_call` have these exit codes after a time-out. */
const timedOut = [124, 137, 142]

const readAnswer = <T>({ output, exitCode }: SectionOutput, schema: z.ZodType<T>): BrokerAnswer<T> | undefined => {
  if (timedOut.includes(exitCode)) return { kind: 'hung' }
  if (exitCode === 0) {
    // Where the broker does not listen on the loopback address, the error of the first attempt comes before the answer.
    const read = schema.safeParse(parseJson(output.trim().replace(/^(?:erl_call: .*\n)+/, '')))
    return read.success ? { kind: 'answer', broker: read.data } : undefined
  }
  if (/nothing listens on port/.test(output)) return { kind: 'down' }
  return /failed to connect to node|Authentication failed|can't (?:open cookie|create C node)/.test(output)
    ? { kind: 'rejected' }
    : undefined
}

export const readBroker = (section: SectionOutput): BrokerAnswer | undefined => readAnswer(section, broker)

const vitalsOfBroker = broker.pick({
  node: true,
  state: true,
  members: true,
  running: true,
  partitions: true,
  alarms: true
})

export const readBrokerVitals = (section: SectionOutput): BrokerAnswer<z.infer<typeof vitalsOfBroker>> | undefined =>
  readAnswer(section, vitalsOfBroker)

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
