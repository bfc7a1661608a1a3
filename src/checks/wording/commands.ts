// This module chooses the command that shows more of a failure. The learner pastes it, so it takes only plain text from
// a controller.

import { stripControl } from '../../base/text/control.ts'
import { type Finding, isOfShell } from '../judge/finding.ts'

/** The name of a section cannot be pasted, and neither can a call of a script that only Quorate has. */
const canBePasted = (command: string): boolean =>
  !/^(?:#|$)|\b(?:sh|perl|python3) [\w-]+\.(?:sh|pl|py)\b|\$\(cat [\w. ]+\.(?:sql|erl)\)/.test(command)

/** Returns a probe's whole command, in a subshell where needed, so that `exit` ends no login. */
export const toPastedCommand = (probe: string): string | undefined => {
  if (!canBePasted(probe)) return undefined
  if (probe.includes('\n')) return `(\n${probe}\n)`
  return /\bexit\b/.test(probe) ? `(${probe})` : probe
}

/** No person would type a longer command. */
const maxLength = 66

/** Returns a probe's command as a learner would type it, without its time limit and its filters. */
export const toTypedCommand = (probe: string): string | undefined => {
  const unit = /^(?:timeout \d+ )?(journalctl) .*?-u ([\w@.-]+)|^systemctl show ([\w@.][\w@.-]*)/.exec(probe)
  if (unit) return unit[1] ? `journalctl -u ${unit[2]} -n 40 --no-pager` : `systemctl status ${unit[3]}`
  const command = probe.replace(/^timeout \d+ /, '').replace(/ \| (?:grep|sh|cut|head|tail) .*/s, '')
  return canBePasted(command) && command.length <= maxLength && !/[\n$<>]|^head |\bexit\b/.test(command)
    ? stripControl(command)
    : undefined
}

const commandsOfPlaces: Readonly<Record<string, string>> = {
  '/var/lib/pacemaker/cib/cib.xml': 'crm configure show',
  firewall: 'nft list ruleset',
  units: 'systemctl list-unit-files',
  sockets: 'ss -ltnp',
  network: 'ip address; ip route',
  arp: 'ip neighbour',
  timers: 'systemctl list-timers'
}

export const chooseLookCommand = (finding: Finding): string | undefined => {
  const { place } = finding
  if (finding.source === 'diagnosis') return finding.diagnosis.look
  if (finding.source === 'error-output') return toTypedCommand(place)
  if (Object.hasOwn(commandsOfPlaces, place)) return commandsOfPlaces[place]
  if (finding.source === 'file' || isOfShell(finding) || !/^\/[\w./@-]+$/.test(place)) return undefined
  // A setting that no file has is missing in a folder, such as /etc/mysql. grep also reads a file with that name.
  return /^\/etc\/[^/.]+$|\.d$/.test(place) ? `grep -rn '^[^#]' ${place}` : `cat -n ${place}`
}
