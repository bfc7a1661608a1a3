import { nodeNames } from '../../../base/topology.ts'
import { readStat } from '../../debian/processes.ts'
import type { Unit } from '../../debian/systemd.ts'
import { type SectionOutput, splitLines } from '../../probe.ts'
import type { Broker, BrokerAnswer } from './broker.ts'
import type { stateWords } from './facts.ts'
import { neighbourPorts } from './sections.ts'

/**
 * Computes the seconds for which errors in the log matter: the time since the last start. An automatic restart by
 * systemd adds a minute, because the new attempt fails for the same reason and may not have logged it yet.
 */
export const getRelevantSeconds = (unit: Unit): number =>
  getUptime(unit) + (unit.restarts > 0 && unit.activeState !== 'active' ? 60 : 0)

export const getUptime = (unit: Unit): number =>
  unit.now - Number(unit.properties.get('ExecMainStartTimestampMonotonic') ?? 0) / 1_000_000

/** With `pause_if_all_down` a broker always sees itself, so it never pauses if the list contains all of them. */
export const pausesAlone = ({ handling, awaited = [], members = [] }: Broker): boolean =>
  handling === 'pause_minority' ||
  (handling === 'pause_if_all_down' && !members.every((member) => awaited.includes(member)))

export const readBrokerState = (answer: BrokerAnswer): (typeof stateWords)[number] =>
  answer.kind === 'answer' ? answer.broker.state : answer.kind

export const readBrokerProcesses = ({ output, exitCode }: SectionOutput) =>
  exitCode === 0
    ? splitLines(output).flatMap((line) => (line.startsWith('process ') ? (readStat(line.slice(8)) ?? []) : []))
    : undefined

export const readCookie = ({ output, exitCode }: SectionOutput) => {
  const text = output.trim()
  if (/^stat: .*No such file/.test(text)) return { owner: undefined, mode: undefined, hash: undefined }
  const { owner, mode, hash } =
    /^(?<owner>\S{1,64}) (?<mode>[0-7]{1,4})\n(?<hash>[0-9a-f]{12})$/.exec(text)?.groups ?? {}
  return exitCode === 0 && hash !== undefined ? { owner, mode, hash } : undefined
}

export const readFiles = ({ output }: SectionOutput) => {
  const lines = splitLines(output)
  const after = (kind: string): readonly string[] =>
    lines.flatMap((line) => (line.startsWith(`${kind} `) ? [line.slice(kind.length + 1).trim()] : []))
  const settingOf = (kind: string, name: RegExp): string | undefined =>
    after(kind)
      .map((line) => line.split('='))
      .findLast(([key = '']) => name.test(key.trim()))
      ?.slice(1)
      .join('=')
      .trim()
      .replace(/^(["'])(.*)\1$/, '$2')
  return {
    foreign: after('foreign'),
    partitionHandling: settingOf('setting', /^cluster_partition_handling$/)
  }
}

/** A refusal is an answer, too. A name that does not resolve says nothing about the port. */
const notSilent =
  /^open$|succeeded!$|connection refused|name or service not known|no address associated|name resolution/i

const allTargets = nodeNames.flatMap((name) => neighbourPorts.map((port) => `${name}:${port}`))

/** Reads the ports of the other controllers that do not answer, as `node:port`. */
export const readSilentPorts = ({ output, exitCode }: SectionOutput): string[] | undefined => {
  const lines = splitLines(output).filter((line) => line !== '')
  const answers = allTargets.flatMap((target) => {
    const answer = lines.find((line) => line.startsWith(`${target} `))?.slice(target.length + 1)
    return answer === undefined ? [] : [{ target, answer }]
  })
  const expected = neighbourPorts.length * (nodeNames.length - 1)
  // A port that appears twice was forged by an answer.
  if (exitCode !== 0 || answers.length !== expected || lines.length !== expected) return undefined
  return answers.filter(({ answer }) => !notSilent.test(answer)).map(({ target }) => target)
}
