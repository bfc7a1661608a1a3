import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { script } from '../../shell.ts'

/** Prints owners and modes, and the beginning of each key's hash. The keys never leave the controller. */
export const keysSection: ProbeSection = {
  explains: true,
  command: `cd /etc/keystone && { stat -L -c '%a %U %n' fernet-keys credential-keys fernet-keys/* credential-keys/*; sha256sum fernet-keys/* credential-keys/* | cut -c 1-8,66-; } 2>/dev/null | head -n 400`
}

export const readKeys = ({ output }: SectionOutput) => {
  // Keystone reads only files whose names are numbers.
  const keys = [...output.matchAll(/^([0-9a-f]{8}) (fernet|credential)-keys\/(\d{1,9})$/gm)]
  const keysOf = (wanted: string): string[] =>
    keys
      .filter(([, , kind]) => kind === wanted)
      .toSorted((one, other) => Number(one[3]) - Number(other[3]))
      .map(([, hash, , name]) => `${name}:${hash}`)
  const files = [...output.matchAll(/^([0-7]{1,4}) (\S+) (\w+-keys(?:\/\d+)?)$/gm)]
  return {
    tokenKeys: keysOf('fernet'),
    credentialKeys: keysOf('credential'),
    foreignKeys: files.flatMap(([, , owner, name = '']) => (owner === 'keystone' ? [] : name)),
    lockedKeys: files.flatMap(([, mode = '', , name = '']) =>
      (name.includes('/') ? /[4-7]..$/ : /[57]..$/).test(mode) ? [] : `${name} (${mode})`
    ),
    exposedKeys: files.flatMap(([, mode = '', , name = '']) => (mode.endsWith('0') ? [] : name))
  }
}

export const rotationSection: ProbeSection = { explains: true, command: script('systems/keystone/rotation-timers.sh') }

export const readRotation = ({ output }: SectionOutput) => {
  const timers = splitLines(output).filter((line) => /^\S+\.timer /.test(line))
  const running = timers.flatMap((line) => /^\S+ active enabled ?(.*)/.exec(line)?.[1] ?? [])
  return {
    rotates: running.length > 0,
    /** The time is the timer's `OnCalendar`, and is empty for a timer that counts from the boot. */
    rotationTime: running[0],
    timers
  }
}
