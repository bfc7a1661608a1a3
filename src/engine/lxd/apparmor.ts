// Ubuntu from 25.04 on sets `kernel.apparmor_restrict_unprivileged_unconfined`. The kernel then stacks `unconfined` on the profile
// of a container. The profile's rules for its own processes do not match that label, so no process can signal another, and
// systemd hangs.

/** Shell text for a container, whose output `areSignalsDenied` reads. */
export const signalTrial = 'sleep 2 >/dev/null 2>&1 & kill $! 2>/dev/null || echo signals denied'

export const areSignalsDenied = (printed: string): boolean => /^signals denied$/m.test(printed)

/**
 * The same rules for the stacked label. They reach only processes of the same container, and the switch can stay on. The
 * restricted projects of a class do not allow this setting.
 */
export const stackedRules = {
  'raw.apparmor': [
    'signal peer="@{profile_name}//&**",',
    'ptrace peer="@{profile_name}//&**",',
    'unix peer=(label="@{profile_name}//&**"),'
  ].join('\n')
} as const
