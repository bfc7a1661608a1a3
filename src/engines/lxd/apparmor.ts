// Ubuntu from 25.04 on sets `kernel.apparmor_restrict_unprivileged_unconfined`. The kernel then stacks `unconfined`
// on the profile of a container. The profile's rules for its own processes do not match that label,
// so no process can signal another process, and systemd hangs.

export const stackingSwitchFile = '/proc/sys/kernel/apparmor_restrict_unprivileged_unconfined'

/** This shell text runs in a container, and `areSignalsDenied` reads its output. */
export const signalTrial = 'sleep 2 >/dev/null 2>&1 & kill $! 2>/dev/null || echo signals denied'

export const areSignalsDenied = (printed: string): boolean => /^signals denied$/m.test(printed)

/**
 * These rules repeat the profile's rules for the stacked label. They reach only processes of the same container,
 * and the kernel's switch can stay on. The restricted projects of a class do not allow this setting.
 */
export const stackedRules = {
  'raw.apparmor': [
    'signal peer="@{profile_name}//&**",',
    'ptrace peer="@{profile_name}//&**",',
    'unix peer=(label="@{profile_name}//&**"),'
  ].join('\n')
} as const
