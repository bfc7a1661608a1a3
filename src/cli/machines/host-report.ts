// This module builds the block of `quorate doctor --report`. The block is always in English, for its readers.

import { maskAnyText } from '../../base/secrets/redact.ts'
import { stripControl } from '../../base/text/control.ts'
import { version } from '../../base/version.ts'
import { formatGiB } from '../../engines/amounts.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import type { Host } from '../../engines/host.ts'
import { readDenials } from '../../engines/unit-trouble.ts'

/** A report must not contain these names. */
export interface Personal {
  readonly folders: readonly string[]
  readonly user: string
  readonly machine: string
}

const switches = ['apparmor_restrict_unprivileged_userns', 'apparmor_restrict_unprivileged_unconfined']

const systemRows = async (host: Host): Promise<readonly string[]> => {
  const read = async (path: string): Promise<string> =>
    (await host.readText(path))?.trim() ?? ((await host.exists(path)) ? 'only root may read it' : 'none')
  const ask = async (program: string, ...args: readonly string[]): Promise<string> => {
    const result = await host.runProgram(program, args, { limit: 20_000 })
    return (result.kind === 'ended' && result.stdout.trim()) || 'unknown'
  }
  const name = /^PRETTY_NAME="?([^"\n]*)/m.exec(await read('/etc/os-release'))?.[1] ?? host.platform
  const common = [`system: ${name}, ${host.architecture}, ${formatGiB(host.memoryBytes())} of memory`]
  if (host.platform !== 'linux') return common
  const denials = await readDenials(host.runProgram, 'quorate_')
  return [
    ...common,
    `kernel: ${await read('/proc/sys/kernel/osrelease')}`,
    `init: ${await read('/proc/1/comm')}, virtualisation: ${await ask('systemd-detect-virt')}`,
    `cgroups: version ${(await host.exists('/sys/fs/cgroup/cgroup.controllers')) ? 2 : 1}, run by: ${host.user}`,
    `security modules: ${await read('/sys/kernel/security/lsm')}`,
    `AppArmor enabled: ${await read('/sys/module/apparmor/parameters/enabled')}`,
    `SELinux enforcing: ${await read('/sys/fs/selinux/enforce')}`,
    ...(await Promise.all(switches.map(async (one) => `kernel.${one}: ${await read(`/proc/sys/kernel/${one}`)}`))),
    ...(denials === undefined
      ? ["denials: only root may read the kernel's log"]
      : [`denials: ${denials.length === 0 ? 'none' : ''}`, ...denials.map((one) => `  ${one}`)])
  ]
}

/** The name of a private mirror can reveal where somebody works. */
const findingRow = ({ id, level, detail }: DoctorFinding): string =>
  `  ${level.padEnd(5)} ${id}${detail && id !== 'lxd.mirror' ? `: ${detail}` : ''}`

const withoutPersonal = (text: string, { folders, user, machine }: Personal): string => {
  const withoutFolders = folders.filter((one) => one.length > 1).reduce((left, one) => left.replaceAll(one, '~'), text)
  const names = [user, machine].filter((one) => one !== 'root').map((one) => one.toLowerCase())
  return withoutFolders.replace(/[\p{L}\p{N}_][\p{L}\p{N}_.-]*[\p{L}\p{N}_]/gu, (word) =>
    names.includes(word.toLowerCase()) ? '***' : word
  )
}

/** @param found the findings, or the reason why there are no findings */
export const buildHostReport = async (
  host: Host,
  engine: string,
  found: readonly DoctorFinding[] | string,
  personal: Personal
): Promise<string> => {
  const npm = /^npm\/(\S+)/.exec(host.environment['npm_config_user_agent'] ?? '')?.[1]
  const findings = typeof found === 'string' ? [`  ${found}`] : found.map(findingRow)
  const rows = [
    `Quorate ${version}, Node ${process.versions.node}${npm ? `, npm ${npm}` : ''}`,
    ...(await systemRows(host)),
    `engine: ${engine}`,
    // Only the findings can contain a personal name. A machine is often named after its system, whose name has to stay.
    withoutPersonal(maskAnyText(findings.join('\n')), personal)
  ]
  return ['```text', stripControl(rows.map((row) => row.trimEnd()).join('\n')).replaceAll('```', "'''"), '```'].join(
    '\n'
  )
}
