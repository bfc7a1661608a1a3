import { findNearest } from '../../../base/text/nearest.ts'
import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { type SectionOutput, splitLines, timedOut } from '../../probe.ts'
import type { sourceWords } from './facts.ts'
import { shownFromHere } from './sections.ts'
import { findHostController, readTracking } from './tracking.ts'

const silentDaemon = {
  answers: false,
  reference: undefined,
  referenceAddress: undefined,
  stratum: undefined,
  leap: undefined,
  sources: undefined,
  sourceState: undefined,
  sourceReach: undefined,
  sourcePort: undefined,
  strangers: undefined,
  misspelt: undefined,
  partnersMissing: undefined,
  partnersSilent: undefined,
  allowed: undefined,
  open: undefined
} as const

interface Source {
  readonly name: string
  readonly state: string
  /** The reach register is in octal. */
  readonly reach: string
}

const sourceLine = /^[\^=#],(?<state>[*+x~?-]),(?<name>[^,]{1,253}),\d{1,2},-?\d{1,2},(?<reach>[0-7]{1,3}),\d{1,10},/

export const readDaemon = ({ output, exitCode }: SectionOutput, { node, topology }: ProbeContext) => {
  if (timedOut.includes(exitCode) || output.includes('506 Cannot talk to daemon')) return silentDaemon
  const end = output.indexOf(shownFromHere)
  const tracking = readTracking(output, topology)
  const access = [...output.matchAll(/^20(?<code>[89]) Access (?:allowed|denied)$/gm)].map(
    ({ groups }) => groups?.['code'] === '8'
  )
  const activity = /^(?:\d+,){4}\d+$/m.test(output)
  if (exitCode !== 0 || end < 0 || tracking === undefined) return undefined
  if (!activity || access.length !== nodeNames.length + 1) return undefined

  const sources = splitLines(output.slice(0, end)).flatMap((line): Source[] => {
    const { state, name, reach } = sourceLine.exec(line)?.groups ?? {}
    return state === undefined || name === undefined || reach === undefined
      ? []
      : [{ name: name.toLowerCase(), state, reach }]
  })
  const others = nodeNames.filter((name) => name !== node)
  const of = (name: NodeName) => sources.filter((source) => findHostController(source.name, topology) === name)
  const labHost = sources.find(({ name }) => name === topology.labHost)
  const port = new RegExp(`^[^,]*,${hexOf(topology.labHost)},(?<port>\\d{1,5}),`, 'm').exec(output)?.groups?.['port']
  const unknown = [...new Set(sources.map(({ name }) => name))].filter(
    (name) => name !== topology.labHost && findHostController(name, topology) === undefined
  )
  const isMisspelt = (name: string): boolean => /[a-z]/.test(name) && findNearest(name, nodeNames) !== undefined
  return {
    answers: true,
    ...tracking,
    sources: [...new Set(sources.map(({ name }) => name))],
    sourceState: labHost === undefined ? ('not-asked' as const) : stateOf(labHost),
    sourceReach: labHost?.reach,
    sourcePort: labHost && port ? Number(port) : undefined,
    strangers: unknown.filter((name) => !isMisspelt(name)),
    misspelt: unknown.filter(isMisspelt),
    partnersMissing: others.filter((name) => of(name).length === 0),
    partnersSilent: others.filter((name) => of(name).length > 0 && of(name).every(({ reach }) => Number(reach) === 0)),
    allowed: nodeNames.filter((_, index) => access[index]),
    open: access[nodeNames.length] === true
  }
}

const states: Readonly<Record<string, (typeof sourceWords)[number]>> = {
  '*': 'selected',
  '+': 'combined',
  '-': 'not-combined',
  x: 'falseticker',
  '~': 'variable',
  '?': 'unusable'
}

/** chronyd keeps a silent source selected until it has a better source, so reach 0 counts more than the state. */
const stateOf = ({ state, reach }: Source): (typeof sourceWords)[number] =>
  Number(reach) === 0 ? 'unreachable' : (states[state] ?? 'unusable')

const hexOf = (address: string): string =>
  address
    .split('.')
    .map((octet) => Number(octet).toString(16).padStart(2, '0'))
    .join('')
    .toUpperCase()
