import { z } from 'zod'
import { printAnswer } from '../ask/asks.ts'
import type { ProbeContext } from '../context.ts'
import { linesLike, linesOf, type ProbeSection, type SectionOutput } from '../probe.ts'
import { boundOf, boundWords, readSockets, socketsSection } from './sockets.ts'

/** The result of an HTTP request. */
const answerWords = ['ok', 'unavailable', 'other-status', 'not-http', 'silent', 'refused', 'unreachable'] as const

/** An HTTP service that each controller has at its management address. */
interface Endpoint {
  readonly port: number
  readonly path: string
  /** The units that usually serve it, the most common one first. */
  readonly usualUnits: readonly [string, ...string[]]
}

const request = (host: string, path: string): string => `GET ${path} HTTP/1.0\r\nHost: ${host}\r\n\r\n`

/** Sends an HTTP request from the controller. `readHttpAnswer` reads the output. */
export const httpSection = (hostOf: (context: ProbeContext) => string, port: number, path: string): ProbeSection => {
  const to = (context: ProbeContext) => `tcp ${hostOf(context)} ${port}` as const
  return {
    command: (context) => `curl -si --max-time 2 http://${hostOf(context)}:${port}${path}`,
    needs: {
      asks: (context) => [{ to: to(context), say: request(hostOf(context), path), seconds: 2, bytes: 2000 }]
    },
    script: (context) => printAnswer(to(context)),
    excerpt: (output) => linesLike(/./)(output.replace(/^connected\n/, '').replace(/\nend \d+\s*$/, ''))
  }
}

// Finds the unit of the process that listens on the port, or of the socket if systemd itself listens. If nothing does,
// takes the first of the usual units that is installed. HAProxy may listen on the same port of the VIP.
const findUnit = ({ port, usualUnits }: Endpoint, { topology }: ProbeContext): string => `newline='
'; set -f; IFS=$newline; line=
for each in $sockets; do
  case $each in *\\ ${topology.vip}:${port}\\ *) ;; tcp\\ *:${port}\\ *) line=$each; break ;; esac
done
unset IFS; set +f
found=; sign=
case $line in
'') sign=LoadState=loaded ;;
*pid=1,*) sign=':${port} (Stream)' ;;
*pid=*)
  pid=\${line#*pid=}; pid=\${pid%%,*}; sign="MainPID=$pid" ;;
esac
if [ -n "$sign" ]; then for usual in ${usualUnits.join(' ')}; do
  unit "$usual"
  case "$block
" in *"$sign"[!0-9]*) echo "unit $usual"; printf '%s\\n' "$block"; exit "$units_code" ;; esac
done; fi
case $line in
*pid=1,*)
  found=$(timeout 2 systemctl list-sockets --plain --no-legend --full | sed -nE 's/^\\S*:${port}\\s+(\\S+\\.socket)(\\s.*)?$/\\1/p' | head -n 1) ;;
*pid=*)
  found=$(sed -nE 's,.*/([A-Za-z0-9@_.:-]+\\.(service|scope))$,\\1,p' "/proc/$pid/cgroup" | head -n 1) ;;
esac
[ -n "$found" ] || exit 0
echo "unit $found"
timeout 2 systemctl show "$found" --property=ActiveState,UnitFileState,Result`

const sections = (endpoint: Endpoint) => ({
  sockets: socketsSection([endpoint.port]),
  unit: {
    command: () => `systemctl status ${endpoint.usualUnits[0]}`,
    needs: { sockets: [endpoint.port], rareUnits: endpoint.usualUnits },
    script: (context) => findUnit(endpoint, context)
  } satisfies ProbeSection,
  answer: httpSection(({ node, topology }) => topology.nodes[node].management, endpoint.port, endpoint.path)
})

const facts = {
  sockets: {
    /** A program listens on the port. */
    listening: z.boolean(),
    bound: z.enum(boundWords)
  },
  unit: {
    /** The unit that serves the port, such as `clustercheck.service`, whether it is running or not. */
    unit: z.string().optional(),
    /** As systemd calls it: active, inactive, failed … */
    activeState: z.string().optional(),
    enabled: z.boolean()
  },
  answer: {
    /** The result of a request to the controller's own management address. */
    answer: z.enum(answerWords),
    /** The HTTP status: 200 is healthy, 503 is not. */
    status: z.number().optional(),
    /** The body of the response. */
    text: z.string().optional()
  }
} as const

const shape = { ...facts.sockets, ...facts.unit, ...facts.answer }

/** The response to an HTTP request. */
export interface HttpAnswer {
  readonly answer: (typeof answerWords)[number]
  readonly status: number | undefined
  readonly text: string | undefined
}

/**
 * Reads all sections of an endpoint. `absent`: the controller has no such service; undefined: an output is incomplete.
 */
const readEndpoint =
  ({ port }: Endpoint) =>
  (
    printed: Readonly<Record<'sockets' | 'unit' | 'answer', SectionOutput>>,
    context: ProbeContext
  ): z.infer<z.ZodObject<typeof shape>> | 'absent' | undefined => {
    const sockets = readSockets(printed.sockets)?.filter(
      (socket) => socket.protocol === 'tcp' && socket.port === port && socket.address !== context.topology.vip
    )
    const unit = readOwnUnit(printed.unit)
    const answer = readHttpAnswer(printed.answer)
    if (!sockets || !unit || !answer) return undefined
    if (sockets.length === 0 && unit.name === undefined) return 'absent'
    return {
      listening: sockets.length > 0,
      bound: boundOf(
        sockets.map(({ address }) => address),
        context
      ),
      unit: unit.name,
      activeState: unit.activeState,
      enabled: unit.enabled,
      ...answer
    }
  }

/** The sections, facts and parser of a probe for an endpoint. */
export const endpointAt = (endpoint: Endpoint) =>
  ({ sections: sections(endpoint), facts, read: readEndpoint(endpoint) }) as const

const readOwnUnit = ({ output, exitCode }: SectionOutput) => {
  if (exitCode !== 0) return undefined
  const lines = linesOf(output)
  const property = (name: string) => lines.find((line) => line.startsWith(`${name}=`))?.slice(name.length + 1)
  const name = /^unit (\S{1,100})$/.exec(lines[0] ?? '')?.[1]
  return { name, activeState: property('ActiveState'), enabled: property('UnitFileState') === 'enabled' }
}

/** Reads the output of `httpSection`. */
export const readHttpAnswer = ({ output }: SectionOutput): HttpAnswer | undefined => {
  const { said, end } = /^(?<said>[\s\S]*?)\nend (?<end>\d{1,3})\s*$/.exec(output)?.groups ?? {}
  if (said === undefined || end === undefined) return undefined
  const only = (answer: HttpAnswer['answer']): HttpAnswer => ({ answer, status: undefined, text: undefined })
  if (!said.startsWith('connected\n')) {
    if (/refused/i.test(said)) return only('refused')
    return end === '124' || /unreachable|no route|timed out/i.test(said) ? only('unreachable') : undefined
  }
  const heard = said.slice('connected\n'.length)
  if (heard.trim() === '') return only('silent')
  const { status, rest } = /^HTTP\/1\.[01] (?<status>\d{3})\b(?<rest>[\s\S]*)$/.exec(heard)?.groups ?? {}
  if (status === undefined || rest === undefined) return only('not-http')
  const at = rest.search(/\r?\n\r?\n/)
  const text = at < 0 ? '' : rest.slice(at).trim().replace(/\s+/g, ' ').slice(0, 200)
  const answer = status === '200' ? 'ok' : status === '503' ? 'unavailable' : 'other-status'
  return { answer, status: Number(status), text }
}
