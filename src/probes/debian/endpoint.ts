import * as z from 'zod'
import type { ProbeContext } from '../context.ts'
import { keepLines, type ProbeSection, type SectionOutput, splitLines } from '../probe.ts'
import { script } from '../shell.ts'
import { boundWords, classifyBinding, readSockets, socketsSection } from './sockets.ts'

const answerWords = ['ok', 'unavailable', 'other-status', 'not-http', 'silent', 'refused', 'unreachable'] as const

/** An endpoint is an HTTP service that each controller has at its management address. */
interface Endpoint {
  readonly port: number
  readonly path: string
  /** These units usually serve the endpoint. The most common unit comes first. */
  readonly usualUnits: readonly [string, ...string[]]
}

/**
 * Sends an HTTP request from the controller; `readHttpAnswer` reads the output. curl would take three times the
 * processor time, and does not tell a refused connection from a missing route.
 */
export const httpSection = (
  findHost: (context: ProbeContext) => string,
  port: number,
  path: string,
  connectSeconds = 1.5
): ProbeSection => ({
  command: (context) => {
    const host = findHost(context)
    return `printf 'GET ${path} HTTP/1.0\\r\\nHost: ${host}\\r\\n\\r\\n' | socat -t 2 - TCP:${host}:${port},connect-timeout=${connectSeconds},shut-none,readbytes=2000`
  },
  excerpt: keepLines(/./)
})

/** While no controller has the VIP, every probe run waits for the whole time limit. */
export const vipHttpSection = (port: number, path: string): ProbeSection => ({
  ...httpSection(({ topology }) => topology.vip, port, path, 0.3),
  waits: true
})

/** This line distinguishes a stopped service from a missing service, without asking systemd. */
const installed = 'a usual unit is installed'

const sections = ({ port, path, usualUnits }: Endpoint) => ({
  sockets: {
    ...socketsSection([port]),
    after: `for unit in ${usualUnits.join(' ')}; do for folder in /etc /run /lib; do
  [ ! -f $folder/systemd/system/$unit ] || echo '${installed}'
done; done; exit $code`
  },
  unit: {
    explains: true,
    uses: 'sockets',
    find: ({ topology }) => script('debian/find-unit.sh', String(port), topology.vip, ...usualUnits),
    command: 'systemctl show $found -p Id,ActiveState,UnitFileState,Result'
  } satisfies ProbeSection,
  answer: httpSection(({ node, topology }) => topology.nodes[node].management, port, path)
})

const facts = {
  sockets: {
    /** A program listens on the port. */
    listening: z.boolean(),
    bound: z.enum(boundWords)
  },
  unit: {
    /** This unit, such as `clustercheck.service`, serves the port. The unit need not be running. */
    unit: z.string().optional(),
    /** The state is in systemd's words, such as active, inactive or failed. */
    activeState: z.string().optional(),
    enabled: z.boolean()
  },
  answer: {
    /** A request to the controller's own management address had this result. */
    answer: z.enum(answerWords),
    /** The HTTP status 200 is healthy, and 503 is not. */
    status: z.number().optional()
  }
} as const

const shape = { ...facts.sockets, ...facts.unit, ...facts.answer }

export interface HttpAnswer {
  readonly answer: (typeof answerWords)[number]
  readonly status: number | undefined
  readonly text: string | undefined
}

/** Reads all sections of an endpoint. Returns `absent` without such a service, and undefined for incomplete output. */
const readEndpoint =
  ({ port }: Endpoint) =>
  (
    printed: Readonly<Record<'sockets' | 'unit' | 'answer', SectionOutput>>,
    context: ProbeContext
  ): z.infer<z.ZodObject<typeof shape>> | 'absent' | undefined => {
    const sockets = readSockets({
      ...printed.sockets,
      output: printed.sockets.output.replaceAll(installed, '')
    })?.filter((socket) => socket.protocol === 'tcp' && socket.port === port && socket.address !== context.topology.vip)
    const unit = readOwnUnit(printed.unit)
    const answer = readHttpAnswer(printed.answer)
    if (!sockets || !unit || !answer) return undefined
    if (sockets.length === 0 && unit.name === undefined && !printed.sockets.output.includes(installed)) return 'absent'
    return {
      listening: sockets.length > 0,
      bound: classifyBinding(
        sockets.map(({ address }) => address),
        context
      ),
      unit: unit.name,
      activeState: unit.activeState,
      enabled: unit.enabled,
      answer: answer.answer,
      status: answer.status
    }
  }

/** Defines the sections, the facts and the parser of a probe for an endpoint. */
export const defineEndpoint = (endpoint: Endpoint) =>
  ({ sections: sections(endpoint), facts, read: readEndpoint(endpoint) }) as const

const readOwnUnit = ({ output, exitCode }: SectionOutput) => {
  if (exitCode !== 0) return undefined
  const lines = splitLines(output)
  const property = (name: string) => lines.find((line) => line.startsWith(`${name}=`))?.slice(name.length + 1)
  return {
    name: /^Id=(\S{1,100})$/m.exec(output)?.[1],
    activeState: property('ActiveState'),
    enabled: property('UnitFileState') === 'enabled'
  }
}

const socatMessage = /\d{4}\/\d\d\/\d\d [\d:]+ socat\[\d+\] .*\n?/g

/** Returns the response or the reason why there was no connection, or undefined if socat did not run. */
const splitAnswer = ({ output, exitCode }: SectionOutput): { response: string } | { failure: string } | undefined => {
  if (exitCode > 1) return undefined
  return /socat\[\d+\] [EW] connect(?!.*reset by peer)/.test(output)
    ? { failure: output }
    : { response: output.replace(socatMessage, '') }
}

/** Reads the output of `httpSection`. */
export const readHttpAnswer = (section: SectionOutput): HttpAnswer | undefined => {
  const read = splitAnswer(section)
  if (read === undefined) return undefined
  const only = (answer: HttpAnswer['answer']): HttpAnswer => ({ answer, status: undefined, text: undefined })
  if ('failure' in read) return only(/refused/i.test(read.failure) ? 'refused' : 'unreachable')
  const { response } = read
  if (response.trim() === '') return only('silent')
  const { status, rest } = /^HTTP\/1\.[01] (?<status>\d{3})\b(?<rest>[\s\S]*)$/.exec(response)?.groups ?? {}
  if (status === undefined || rest === undefined) return only('not-http')
  const at = rest.search(/\r?\n\r?\n/)
  const text = at < 0 ? '' : rest.slice(at).trim().replace(/\s+/g, ' ').slice(0, 200)
  const answer = status === '200' ? 'ok' : status === '503' ? 'unavailable' : 'other-status'
  return { answer, status: Number(status), text }
}
