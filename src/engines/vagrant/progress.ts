import type { VagrantMessage } from './machine-readable.ts'

/** Vagrant prints these messages while it creates a machine. Each has the fraction of the time that has then passed. */
const milestones: readonly (readonly [RegExp, number])[] = [
  [/^(?:Importing|Preparing|Cloning|Creating image|Uploading base box)/, 0.05],
  [/^(?:Creating domain|Creating shared folders|Setting the name)/, 0.1],
  [/^(?:Starting domain|Booting VM|Starting the VM|Preparing network interfaces)/, 0.15],
  [/^(?:Waiting for domain to get an IP|Waiting for machine to boot)/, 0.2],
  [/^(?:Machine booted and ready|Machine already provisioned)/, 0.8],
  [/^Running provisioner/, 0.85],
  [/^Running: /, 0.9]
]

export interface BootProgress {
  /** This fraction of the creation is finished. */
  readonly done: number
  after(message: VagrantMessage): BootProgress
}

export const trackBoot = (done = 0): BootProgress => ({
  done,
  after: ({ type, data }) => {
    // The machine's name stands before the message: `==> controller1: Booting VM…`.
    const words = type === 'ui' ? (data[1] ?? '').replace(/^(?:==>)?\s*[\w-]+:\s+/, '') : ''
    const reached = milestones.findLast(([pattern]) => pattern.test(words))?.[1] ?? 0
    return trackBoot(Math.max(done, reached))
  }
})

/** Returns the downloaded fraction of a box, if the message has that fraction. */
export const parseDownloaded = ({ type, data }: VagrantMessage): number | undefined => {
  const percent = type === 'ui' ? /^Progress: (\d{1,3})%/.exec(data[1] ?? '')?.[1] : undefined
  return percent === undefined ? undefined : Math.min(1, Number(percent) / 100)
}
