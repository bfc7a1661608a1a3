// Submissions keep the output of the scripts that their version of Quorate has sent. This file rewrites the output of
// old scripts into the form of today's scripts, so that each parser knows one form.

import * as z from 'zod'
import { joinOutput, splitOutput } from './output.ts'
import type { SectionOutput } from './probe.ts'
import { serviceFiles } from './systems/rabbitmq/transport.ts'

type SectionUpgrade = (section: SectionOutput) => SectionOutput

const rewriteText =
  (rewrite: (output: string) => string): SectionUpgrade =>
  (section) => ({ ...section, output: rewrite(section.output) })

/** The old HTTP client printed `connected`, the response or its own error, and `end` with its exit code. */
const upgradeHttpAnswer: SectionUpgrade = (section) => {
  const { connected, received } =
    /^(?<connected>connected\n)?(?<received>[\s\S]*)\nend \d{1,3}\s*$/.exec(section.output)?.groups ?? {}
  if (received === undefined) return section
  return connected ? { output: received, exitCode: 0 } : { output: `socat[0] E connect: ${received}`, exitCode: 1 }
}

/**
 * The old script printed the users of HAProxy's processes, and each connection with its user and its address in
 * reversed hexadecimal bytes. The first process of HAProxy belongs to root, who may be a client as well.
 */
const upgradeHaproxyClients = (output: string): string => {
  const users = new Set([...output.matchAll(/^user (\d{1,10})$/gm)].map(([, user]) => user))
  if (users.size > 1) users.delete('0')
  return output.replace(/^to ([0-9A-F]{8}) (\d{1,10})$/gm, (_, hex: string, user: string) =>
    users.has(user) ? `${Buffer.from(hex, 'hex').reverse().join('.')}:3306 users:(("haproxy"))` : ''
  )
}

const oldBrokerSchema = z.looseObject({ accepted: z.boolean().nullish() })

/** The old query gave one verdict for all of Nova's logins, so a refusal names no server. All brokers could mirror. */
const upgradeBrokerAnswer = (output: string): string =>
  output.replace(/^\{.*\}$/m, (json) => {
    try {
      const { accepted, ...broker } = oldBrokerSchema.parse(JSON.parse(json))
      const logins = typeof accepted === 'boolean' ? [Array(accepted ? 100 : 0).fill('accepted')] : null
      return JSON.stringify({ mirroring: true, awaited: null, logins, ...broker })
    } catch {
      return json
    }
  })

/** The first script printed only Nova's file, without its name. The second script named each file after `==`. */
const upgradeServiceFiles = (output: string): string =>
  output === '' || output.startsWith('==')
    ? output.replace(/^== (.*)$/gm, '==> $1 <==')
    : `==> ${serviceFiles[0]} <==\n${output}`

/** The old scripts printed the control character "file separator" before the name of each file. */
const upgradeFileNames = (output: string): string => {
  const [unnamed = '', ...named] = output.split('\u001c')
  return [unnamed, ...named.map((file) => file.replace(/.*/, '==> $& <=='))].join('\n')
}

/** Each rule has a pattern for the names of its sections. A rule leaves the output of today's script as it is. */
const rules: readonly (readonly [sections: RegExp, upgrade: SectionUpgrade])[] = [
  [/^(?:api|clustercheck)\.unit$/, rewriteText((output) => output.replace(/^unit /m, 'Id='))],
  [/^(?:api|clustercheck|keystone|placement|pager)\.(?:answer|vip|heartbeat)$/, upgradeHttpAnswer],
  [/^haproxy\.clients$/, rewriteText(upgradeHaproxyClients)],
  [/^(?:keystone|placement|cinder|oslo)\./, rewriteText(upgradeFileNames)],
  [/^rabbitmq\.broker$/, rewriteText(upgradeBrokerAnswer)],
  [/^rabbitmq\.cookie$/, rewriteText((output) => output.replace(/^\s*absent\s*$/, 'stat: No such file'))],
  [/^rabbitmq\.service$/, rewriteText(upgradeServiceFiles)]
]

/** Version 0.1.0 had no section `host.services`. Its section `host.units` listed the running services. */
const listRunningServices = rewriteText((output) =>
  [...output.matchAll(/^(\S+\.service) +\S+ +\S+ +running\s/gm)].map(([, unit]) => `/system.slice/${unit}`).join('\n')
)

/** Rewrites the whole output of one script. Output that cannot be split stays unreadable. */
export const upgradeOutput = (output: string, nonce: string): string => {
  const { sections, exitCode } = splitOutput(output, nonce)
  const upgraded = new Map(
    [...sections].map(([name, section]) => [name, rules.find(([names]) => names.test(name))?.[1](section) ?? section])
  )
  const units = sections.get('host.units')
  if (units && !sections.has('host.services')) upgraded.set('host.services', listRunningServices(units))
  return joinOutput({ sections: upgraded, exitCode }, nonce)
}
