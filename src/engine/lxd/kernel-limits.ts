import type { Host } from '../host.ts'

/**
 * The limit of inotify instances, which systemd, udev, D-Bus and others use to watch files. The kernel counts those of all
 * unprivileged containers together, for the user of the daemon, and many systems allow 128. When none is left,
 * systemd-networkd does not start in a new controller, which then has no addresses.
 */
const limitFile = '/proc/sys/fs/inotify/max_user_instances'

/** Measured on Debian 12: 9 in a new controller, 12 with every service of the course. */
const perController = 12

/** Programs of this machine that run as the same user. */
const ownPrograms = 16

/** Set where the limit is too low. Enough for a class. */
const generousLimit = 1024

/** Read at each start of the system, after the distribution's own settings. */
const settingsFile = '/etc/sysctl.d/60-quorate.conf'

/** The limit of this machine, and whether it is enough for `controllers` and three more. */
export const inotifyLimit = async (
  host: Host,
  controllers: number
): Promise<{ readonly limit: number; readonly isEnough: boolean } | undefined> => {
  const limit = Number.parseInt((await host.readText(limitFile)) ?? '', 10)
  if (!Number.isSafeInteger(limit)) return undefined
  return { limit, isEnough: limit >= (controllers + 3) * perController + ownPrograms }
}

const script = `printf 'fs.inotify.max_user_instances = %s\\n' "$LIMIT" >"$SETTINGS" && printf '%s\\n' "$LIMIT" >"$NOW"`

/** Raises the limit for now and for later starts. Needs root. Read the limit again to see whether it worked. */
export const raiseInotifyLimit = async (host: Host): Promise<void> => {
  const environment = { LIMIT: String(generousLimit), SETTINGS: settingsFile, NOW: limitFile }
  await host.runProgram('sh', ['-c', script], { environment })
}
