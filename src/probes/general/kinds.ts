// These facts are about things that the author of a lab names, such as `file(/etc/nginx/nginx.conf).mode`.

import * as z from 'zod'
import { maskAnyFile, maskAnyText } from '../../base/secrets/redact.ts'
import { packageSection, readPackage } from '../debian/packages.ts'
import { boundWords, classifyBinding, readSockets } from '../debian/sockets.ts'
import { getUnitFacts, readUnit, unitFacts, unitSection } from '../debian/systemd.ts'
import { type ProbeSection, type SectionOutput, splitLines, timedOut } from '../probe.ts'
import { deferShell, getSentText, quote, type Shell, script } from '../shell.ts'
import { defineKind } from './kind.ts'

const [text, number] = [z.string().optional(), z.number().optional()]
const texts = z.array(z.string())

/** Limits the time and the output of a command. People see only the command. */
const limited = (command: string): Shell =>
  deferShell(command.trimEnd(), () => getSentText(script('general/limited.sh', quote(command))))

const linesOf = (output: string): readonly string[] => splitLines(output).filter((line) => line.trim() !== '')
const hasTimedOut = ({ exitCode }: SectionOutput): boolean => timedOut.includes(exitCode)

const file = defineKind({
  section: (path) => ({ command: `stat --dereference --format '%a %U %G %s %F' -- ${quote(path)}` }),
  facts: { exists: z.boolean(), mode: text, owner: text, group: text, size: number, type: text },
  read: ({ output, exitCode }) => {
    if (exitCode !== 0) return /No such file|Not a directory/.test(output) ? { exists: false } : undefined
    const [, mode, owner, group, size, type] = /^([0-7]+) (\S+) (\S+) (\d+) (.+)$/m.exec(output) ?? []
    return type === undefined
      ? undefined
      : { exists: true, mode, owner, group, size: Number(size), type: type.startsWith('regular') ? 'file' : type }
  }
})

const content = defineKind({
  section: (path) => ({
    command: limited(`cat -- ${quote(path)}`),
    limit: { file: path, bytes: 64_000 },
    mask: maskAnyFile
  }),
  facts: { text, lines: texts },
  read: (section) => {
    if (hasTimedOut(section)) return undefined
    const text = section.exitCode === 0 ? section.output : undefined
    return { text, lines: linesOf(text ?? '').map((line) => line.trim()) }
  }
})

/** Also asks whether the unit that the timer starts stays active. */
const timerSection = (name: string): ProbeSection => ({
  ...unitSection(name, 'TimersCalendar', 'TimersMonotonic'),
  after: `systemctl show "$(systemctl show ${name} -P Unit)" -p RemainAfterExit 2>/dev/null; exit $code`
})

/** Output without the line `RemainAfterExit` says nothing against the timer, so the timer counts as repeating. */
const doesRepeat = (output: string): boolean => {
  if (!/^RemainAfterExit=no$/m.test(output)) return !/^RemainAfterExit=/m.test(output)
  // A time since the last run does not count after a boot, until something else has started the unit once.
  const hasFirstRun = /\{ On(?:Active|Boot|Startup)USec=/.test(output)
  return output.includes('{ OnCalendar=') || (hasFirstRun && /\{ OnUnit\w+USec=/.test(output))
}

const unit = defineKind({
  section: (name) => (name.endsWith('.timer') ? timerSection : unitSection)(quote(name)),
  facts: { ...unitFacts, elapsed: z.boolean(), repeats: z.boolean() },
  read: ({ output, exitCode }) => {
    // Timers, sockets and mounts have neither property.
    const found = readUnit({ output: `MainPID=0\nNRestarts=0\n${output}`, exitCode })
    const elapsed = found?.properties.get('SubState') === 'elapsed'
    return found && { ...getUnitFacts(found), elapsed, repeats: doesRepeat(output) }
  }
})

const nextStart = defineKind({
  section: (name) => ({
    command: deferShell(`systemd-analyze verify ${name}.service`, () =>
      getSentText(script('general/next-start.sh', quote(name)))
    ),
    mask: maskAnyText
  }),
  facts: { errors: texts },
  read: ({ output, exitCode }) => (exitCode === 0 ? { errors: linesOf(output) } : undefined)
})

const debianPackage = defineKind({
  section: (name) => packageSection(quote(name)),
  facts: { installed: z.boolean(), version: text },
  read: readPackage
})

const port = defineKind({
  section: (subject) => {
    const [, protocol, digits = ''] = /^(udp:|tcp:)?(.*)$/s.exec(subject) ?? []
    // With both protocols, ss names the protocol in each line.
    return {
      command: `ss -Hltunp ${quote(`sport = :${digits}`)} | sed -n '/^${protocol === 'udp:' ? 'udp' : 'tcp'}/p'`
    }
  },
  facts: { listening: z.boolean(), bound: z.enum(boundWords), addresses: texts, program: text },
  read: (section, context) => {
    const sockets = readSockets(section)
    const addresses = [...new Set(sockets?.map(({ address }) => address))].sort()
    const bound = classifyBinding(addresses, context)
    return sockets && { listening: sockets.length > 0, bound, addresses, program: sockets[0]?.program }
  }
})

const hostAndPort = (subject: string): string =>
  subject
    .split(/:(?=[^:]*$)/)
    .map(quote)
    .join(' ')

const connect = defineKind({
  section: (subject) => ({ command: `nc -w 2 -vz ${hostAndPort(subject)}`, waits: true }),
  facts: { open: z.boolean() },
  read: ({ exitCode }) => (exitCode > 1 ? undefined : { open: exitCode === 0 })
})

const url = defineKind({
  section: (address) => ({
    command: limited(`curl -sS --include --max-time 3 --proto =http,https --url ${quote(address)}`),
    mask: maskAnyText,
    waits: true
  }),
  facts: { status: number, headers: texts, body: text, error: text },
  errorOutput: [{ fact: 'error', explains: ['status', 'headers', 'body'] }],
  read: (section) => {
    const { output, exitCode } = section
    if (hasTimedOut(section)) return undefined
    if (exitCode !== 0) return { headers: [], error: /curl: .*/.exec(output)?.[0] ?? `curl: (${exitCode})` }
    const [, status, head = '', body] = /^HTTP\/\S+ (\d{3})[^\n]*\n(.*?)\r?\n\r?\n(.*)$/s.exec(output) ?? []
    const headers = linesOf(head).map((line) => line.replace(/^[^:]*/, (name) => name.toLowerCase()))
    return status === undefined ? undefined : { status: Number(status), headers, body }
  }
})

const describeCertificate = 'openssl x509 -noout -subject -issuer -serial -enddate -ext subjectAltName'

const certificate = defineKind({
  section: (subject) => ({
    command: limited(
      subject.startsWith('/')
        ? `${describeCertificate} -in ${quote(subject)}`
        : `timeout 3 openssl s_client -connect ${quote(subject)} </dev/null 2>/dev/null | ${describeCertificate}`
    ),
    // A recording or a submission is judged by the time at which it was made.
    after: 'echo "now=$(date +%s)"; exit $code',
    waits: true
  }),
  facts: { exists: z.boolean(), subject: text, issuer: text, serial: text, names: texts, daysLeft: number },
  read: (section) => {
    const field = (name: string): string | undefined => new RegExp(`^${name}=(.*)$`, 'm').exec(section.output)?.[1]
    if (section.exitCode !== 0) return hasTimedOut(section) ? undefined : { exists: false, names: [] }
    const daysLeft = Math.floor((Date.parse(field('notAfter') ?? '') / 1000 - Number(field('now'))) / 86_400)
    const names = [...section.output.matchAll(/(?:DNS|IP Address):([^\s,]+)/g)].map(([, name]) => name ?? '')
    const [subject, issuer, serial] = ['subject', 'issuer', 'serial'].map(field)
    return Number.isFinite(daysLeft) ? { exists: true, subject, issuer, serial, names, daysLeft } : undefined
  }
})

const user = defineKind({
  section: (name) => ({ command: `getent passwd ${quote(name)} && id --groups --name ${quote(name)}` }),
  facts: { exists: z.boolean(), uid: number, home: text, shell: text, groups: texts },
  read: ({ output, exitCode }) => {
    if (exitCode !== 0) return exitCode === 2 ? { exists: false, groups: [] } : undefined
    const [entry = '', groups = ''] = splitLines(output)
    const [, , uid, , , home, shell] = entry.split(':')
    return shell === undefined ? undefined : { exists: true, uid: Number(uid), home, shell, groups: groups.split(' ') }
  }
})

const group = defineKind({
  section: (name) => ({ command: `getent group ${quote(name)}` }),
  facts: { exists: z.boolean(), gid: number },
  read: ({ output, exitCode }) => {
    const gid = /^[^:]*:[^:]*:(\d+):/.exec(output)?.[1]
    return gid === undefined ? (exitCode === 2 ? { exists: false } : undefined) : { exists: true, gid: Number(gid) }
  }
})

const runningProcess = defineKind({
  section: (name) => ({ command: `pgrep --count --exact -- ${quote(name)}` }),
  facts: { running: z.boolean(), count: z.number() },
  read: ({ output }) => (/^\d+\s*$/.test(output) ? { running: Number(output) > 0, count: Number(output) } : undefined)
})

const sysctl = defineKind({
  section: (name) => ({ command: `sysctl --values -- ${quote(name)}` }),
  facts: { value: text },
  read: ({ output, exitCode }) => ({ value: exitCode === 0 ? output.trim().replace(/\s+/g, ' ') : undefined })
})

const mount = defineKind({
  section: (path) => ({
    command: `findmnt --noheadings --raw --output SOURCE,FSTYPE,OPTIONS --mountpoint ${quote(path)}`
  }),
  facts: { exists: z.boolean(), source: text, type: text, options: texts },
  read: ({ output, exitCode }) => {
    if (exitCode !== 0) return output.trim() === '' ? { exists: false, options: [] } : undefined
    // The last of several mounts hides the others.
    const [source, type, options] = linesOf(output).at(-1)?.split(' ') ?? []
    return options === undefined ? undefined : { exists: true, source, type, options: options.split(',') }
  }
})

const hostName = defineKind({
  section: (name) => ({ command: `timeout 2 getent ahosts ${quote(name)}`, waits: true }),
  facts: { addresses: texts },
  read: ({ output, exitCode }) =>
    [0, 2].includes(exitCode) ? { addresses: [...new Set(output.match(/^\S+/gm))].sort() } : undefined
})

const networkCard = defineKind({
  section: (name) => ({ command: `ip address show dev ${quote(name)}` }),
  facts: { exists: z.boolean(), addresses: texts, mtu: number },
  read: ({ output, exitCode }) => {
    if (exitCode !== 0) return /does not exist/.test(output) ? { exists: false, addresses: [] } : undefined
    const mtu = / mtu (\d+)/.exec(output)?.[1]
    const addresses = [...output.matchAll(/^\s+inet6? (\S+)/gm)].map(([, address]) => address ?? '')
    return mtu === undefined ? undefined : { exists: true, addresses, mtu: Number(mtu) }
  }
})

const command = defineKind({
  section: (source) => ({ command: limited(source), mask: maskAnyText, waits: true }),
  facts: { exitCode: z.number(), output: z.string(), lines: texts, number },
  read: (section) => {
    const output = section.output.trim()
    const asNumber = /^-?\d{1,15}(?:\.\d+)?$/.test(output) ? Number(output) : undefined
    return hasTimedOut(section)
      ? undefined
      : { exitCode: section.exitCode, output, lines: linesOf(output), number: asNumber }
  }
})

export const kinds = {
  file,
  content,
  unit,
  start: nextStart,
  package: debianPackage,
  port,
  connect,
  url,
  certificate,
  user,
  group,
  process: runningProcess,
  sysctl,
  mount,
  dns: hostName,
  interface: networkCard,
  command
} as const

export type KindName = keyof typeof kinds
