import { askingCommand } from './ask/needs.ts'
import type { ProbeContext } from './context.ts'
import { optionalSystemsIn } from './presence.ts'
import { type NamedSection, nameOfSection, probeOf } from './registry.ts'

/** A script that runs sections of one or several probes on a controller. */
export interface ProbeScript {
  readonly text: string
  readonly sections: readonly NamedSection[]
  readonly context: ProbeContext
  /** Random text that begins each mark between sections, so that no output can forge a mark. */
  readonly nonce: string
  /** Maximum length of the output. */
  readonly bytes: number
}

/** Far more than a healthy controller prints. */
const maxBytes = 1_000_000

/** Only the directories of the base system: a learner's own programs elsewhere must not run. */
export const path = '/usr/sbin:/usr/bin:/sbin:/bin'

/** How long a machine on the same network may take to answer an ARP request, in seconds. */
const neighbourSeconds = 0.25

/**
 * Builds the script. It writes nothing, reads nothing from standard input (through which it may have come itself), and
 * ends after `seconds` whatever hangs. `slowness` multiplies the time limits of single commands and requests.
 */
export const buildScript = (
  sections: readonly NamedSection[],
  context: ProbeContext,
  nonce: string,
  seconds: number,
  slowness = 1
): ProbeScript => {
  const factor = Math.max(1, Math.round(slowness))
  const systems = optionalSystemsIn(sections)
  /** The system that has to be there for a section to be asked. */
  const systemOf = ({ probe, name }: NamedSection): string | undefined =>
    systems.some(({ id }) => id === probe) && !probeOf(probe).absentWithout?.includes(name) ? probe : undefined
  const marked = sections.map((one) => {
    const system = systemOf(one)
    return `printf '\\n%s\\n' "${nonce} begin ${nameOfSection(one)}"
section() {
${one.section.script(context)}
}
${system === undefined ? '' : `! is_there ${system} || `}section
code=$?; unset IFS; set +f; printf '\\n%s\\n' "${nonce} end $code"`
  })
  const command = askingCommand({
    needs: sections.flatMap((one) => (one.section.needs ? [{ needs: one.section.needs, system: systemOf(one) }] : [])),
    systems,
    context,
    text: `is_there() { case $there in *" $1 "*) ;; *) return 1 ;; esac; }
${marked.join('\n')}
true`,
    seconds,
    factor,
    bytes: maxBytes
  })
  const environment = `PATH=${path} LC_ALL=C SYSTEMD_PAGER= SYSTEMD_COLORS=0 NEIGHBOUR_SECONDS=${neighbourSeconds * slowness}`
  return {
    text: `${environment} ${command} </dev/null; printf '\\n%s\\n' "${nonce} exit $?"\n`,
    sections,
    context,
    nonce,
    bytes: maxBytes
  }
}
