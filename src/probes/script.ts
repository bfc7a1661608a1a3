import type { ProbeContext } from './context.ts'
import { type ProbeSection, resolveStep, type Step, sharedCommands } from './probe.ts'
import { getProbe, type NamedSection, nameSection } from './registry.ts'
import { getSentText, inlineScript, quote } from './shell.ts'

/** A probe script runs sections of one or several probes on a controller. */
export interface ProbeScript {
  readonly text: string
  readonly sections: readonly NamedSection[]
  readonly context: ProbeContext
  /** This random text begins each mark between sections, so that no output can forge a mark. */
  readonly nonce: string
  /** The output is cut off after this number of bytes. */
  readonly bytes: number
}

/** This limit is far more than a healthy controller prints. */
const maxBytes = 1_000_000

/** The path has only the directories of the base system, because a learner's own programs must not run. */
export const path = '/usr/sbin:/usr/bin:/sbin:/bin'

/** Without a name server and `RES_OPTIONS`, the resolver would wait for half a minute. */
const environment = `PATH=${path} LC_ALL=C SYSTEMD_PAGER= SYSTEMD_COLORS=0 RES_OPTIONS='timeout:1 attempts:1' no_proxy='*'`

/** This table has the short option that sets the time limit of each program. */
const limitOptions = {
  curl: 'm',
  socat: 't',
  nc: 'w',
  ping: 'W',
  'ov[ns]-appctl': 'T',
  'ovn-[ns]bctl': 't',
  'ovsdb-client': 't'
}

const beforeLimits = [
  String.raw`timeout[ =](?:-k [\d.]+ )?`,
  '--max-time ',
  ...Object.entries(limitOptions).map(
    ([program, letter]) => String.raw`\b${program}(?: [^\n|;&()]{1,200})? -${letter} `
  )
]

/** This pattern matches the seconds after `timeout`, after options with that name, and after `limitOptions`. */
const timeLimit = new RegExp(String.raw`(?<=${beforeLimits.join('|')})\d+(?:\.\d+)?\b`, 'g')

const sharedNames = Object.keys(sharedCommands) as readonly (keyof typeof sharedCommands)[]

/** Builds the shell code that runs the steps of a section in a subshell. */
export const buildSection = ({ before, find, command, after, uses }: ProbeSection, context: ProbeContext): string => {
  const text = (step: Step): string => getSentText(resolveStep(step, context))
  const isShared = uses !== undefined && command === sharedCommands[uses]
  const steps = [
    before && `{ ${text(before)}\n} || exit`,
    find && `found=$( ${text(find)}\n) || { code=$?; printf %s "$found"; exit $code; }; [ -n "$found" ] || exit 0`,
    'begin_command',
    isShared ? `printf '%s\\n' "$${uses}"; code=$${uses}_code` : `${text(command)}\ncode=$?`,
    'end_command',
    after ? text(after) : 'exit $code'
  ]
  return `( ${steps.filter(Boolean).join('\n')}\n) 2>&1`
}

/** Runs scripts at the same time. The output of each script waits in a pipe until the later scripts have ended. */
const runAtOnce = ([first = '', ...others]: readonly string[]): string =>
  others.length === 0 ? first : `printf '%s\\n' "$(${first})" | { { ${runAtOnce(others)}\n} </dev/null; cat; }`

/** Builds the sections in this order: the tests whether a system is present, the sections that wait, the rest. */
const buildSections = (sections: readonly NamedSection[], context: ProbeContext): readonly string[] => {
  const isDeciding = ({ probe, name }: NamedSection): boolean => getProbe(probe).absentWithout?.includes(name) ?? false
  const deciding = sections.filter(isDeciding)
  const others = sections.filter((one) => !isDeciding(one))
  const build = (one: NamedSection): string => {
    const isOptional =
      deciding.filter(({ probe }) => probe === one.probe).length === getProbe(one.probe).absentWithout?.length
    const condition = isOptional && !isDeciding(one) ? `is_absent ${one.probe} || ` : ''
    return `mark begin ${nameSection(one)}; ${condition}${buildSection(one.section, context)}; mark end $?`
  }
  return [
    ...sharedNames
      .filter((name) => sections.some(({ section }) => section.uses === name))
      .map((name) => `${name}=$(${sharedCommands[name]} 2>&1); ${name}_code=$?`),
    ...deciding.map((one) => `note_presence ${one.probe} "$(${build(one)})"`),
    runAtOnce(others.filter(({ section }) => section.waits).map(build)),
    ...others.filter(({ section }) => !section.waits).map(build)
  ]
}

/**
 * Builds the script. The script writes nothing, and ends after `seconds` even if a command hangs. It does not read
 * standard input, through which it may have arrived. `slowness` multiplies the time limits of single commands.
 */
export const buildScript = (
  sections: readonly NamedSection[],
  context: ProbeContext,
  nonce: string,
  seconds: number,
  slowness = 1
): ProbeScript => {
  const factor = Math.max(1, Math.round(slowness))
  const body = [inlineScript('sections.sh', nonce), ...buildSections(sections, context)]
    .join('\n')
    .replace(timeLimit, (limit) => String(Number(limit) * factor))
  const run = `${environment} timeout -k 1 ${seconds} sh -c ${quote(body)} </dev/null 2>&1`
  return {
    text: `{ ${run}; printf '\\n%s\\n' "${nonce} exit $?"; } | head -c ${maxBytes}\n`,
    sections,
    context,
    nonce,
    bytes: maxBytes
  }
}
