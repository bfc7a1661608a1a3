import { formatGiB, gibibyte } from '../amounts.ts'
import type { DoctorFinding } from '../engine.ts'
import type { Host } from '../host.ts'

/** The whole course needs this memory. By default, WSL and Lima get half of the computer's memory. */
const wantedMemory = 5.5 * gibibyte

/** Looks for the known problems of Windows Subsystem for Linux. Other systems get no findings. */
export const examineWsl = async (host: Host): Promise<readonly DoctorFinding[]> => {
  const kernel = (await host.readText('/proc/sys/kernel/osrelease')) ?? ''
  // WSL 1 is no real Linux, and writes the name with a capital letter.
  if (kernel.includes('-Microsoft')) return [{ id: 'wsl.version', level: 'error', fixable: false }]
  if (!kernel.includes('-microsoft')) return []
  const warnUnless = (isRight: boolean) => ({ level: isRight ? 'ok' : 'warn', fixable: false }) as const
  const memory = host.memoryBytes()
  return [
    { id: 'wsl.systemd', ...warnUnless(await host.exists('/run/systemd/system')) },
    { id: 'wsl.memory', ...warnUnless(memory >= wantedMemory), detail: formatGiB(memory) },
    // The launcher on Windows sets this variable, and keeps WSL running.
    { id: 'wsl.stops', ...warnUnless(host.environment['QUORATE_LAUNCHER'] !== undefined) }
  ]
}

/** Judges the size of the virtual machine that Quorate has made with Lima. Other systems get no findings. */
export const examineLima = async (host: Host): Promise<readonly DoctorFinding[]> => {
  if ((await host.readText('/proc/sys/kernel/hostname'))?.trim() !== 'lima-quorate') return []
  const memory = host.memoryBytes()
  return [
    { id: 'lima.memory', level: memory >= wantedMemory ? 'ok' : 'warn', fixable: false, detail: formatGiB(memory) }
  ]
}
