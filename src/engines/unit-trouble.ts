// This module finds out why a machine does not finish its boot, from its systemd and from the lab host's kernel.

import type { RunProgram } from '../base/programs/run.ts'
import { stripControl } from '../base/text/control.ts'

/** Turns the output of a machine into a few short lines that are safe to show. */
export const toShownLines = (printed: string): string[] =>
  stripControl(printed)
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(0, 12)
    .map((line) => line.slice(0, 200))

/** This script describes the units that have failed or are still starting. */
export const unitStatusScript = `systemctl status --lines=0 --full --state=failed,activating '*.service' '*.mount' '*.socket' || :`

/** Returns a line such as `a.service failed (status=243/CREDENTIALS)` for each unit of `unitStatusScript`. */
export const listTroubledUnits = (printed: string): string[] => {
  const lines = printed.split(/\n\n(?=\S)/).flatMap((block) => {
    const [unit, state] = [/^\S+ (\S+)/.exec(block)?.[1], /^ +Active: (\w+)/m.exec(block)?.[1]]
    const why = /\b(?:status=[1-9]|signal=)[\w/]*|Result: (?!exit-code)[\w-]+/.exec(block)?.[0]
    return unit && state ? `${unit} ${state}${why ? ` (${why})` : ''}` : []
  })
  return toShownLines(lines.sort().join('\n'))
}

/** These fields say what was denied. The other fields name a process id or the profile. */
const denialFields = /\b(?:operation|name|fstype|flags|signal|peer|family)=(?:"[^"]*"|\S+)/g

/** Finds the last different denials of AppArmor in a kernel log. @param instance a part of the profile's name */
const denialsIn = (log: string, instance: string): string[] => {
  const denials = log
    .split('\n')
    .filter((line) => line.includes('apparmor="DENIED"') && line.includes(instance))
    // systemd expects these mounts to fail in a container, and works without them.
    .filter((line) => !/name="\/run\/systemd\/namespace-\w+\/".* fstype="(?:proc|sysfs)"/.test(line))
    .map((line) => line.match(denialFields)?.join(' ') ?? '')
  return toShownLines([...new Set(denials)].slice(-3).join('\n'))
}

/** @returns undefined if this user may not read the kernel's log */
export const readDenials = async (run: RunProgram, instance: string): Promise<string[] | undefined> => {
  // Most systems keep dmesg for root, but let administrators read the journal.
  const result = await run('sh', ['-c', 'dmesg 2>/dev/null || journalctl --dmesg --quiet --lines=2000 --output=cat'])
  return result.kind === 'ended' && result.stdout !== '' ? denialsIn(result.stdout, instance) : undefined
}
