import type { RunProgram } from '../../base/programs/run.ts'

export type CommandLine = readonly [program: string, ...args: string[]]

/**
 * Runs a command in its own namespaces for mounts and processes. When the command ends, by a signal or because Quorate
 * was killed, the kernel ends all its processes and removes all its mounts. So nothing is left to clean up.
 * A user who is not root also gets a user namespace, in which the user's own files and subordinate ids belong to root.
 */
export const containCommand = (command: CommandLine, user: 'root' | 'other'): CommandLine => [
  'setpriv',
  '--pdeathsig',
  'KILL',
  'unshare',
  ...(user === 'root' ? [] : ['--map-root-user', '--map-auto']),
  '--mount',
  '--pid',
  '--',
  // The first process of a namespace ignores signals. So the shell stays outside, where signals reach it, and the
  // command is the first process, with which the kernel ends all others.
  'sh',
  '-c',
  'setpriv --pdeathsig KILL "$@"; exit $?',
  'sh',
  ...command
]

/** Removes a folder to which contained commands have written. Outside, its files may belong to subordinate ids. */
export const removeContained = async (run: RunProgram, folder: string, user: 'root' | 'other'): Promise<void> => {
  const [program, ...args] = containCommand(['rm', '--recursive', '--force', '--', folder], user)
  await run(program, args)
}

/** An obstacle keeps a user who is not root from building an image. The texts are in `buildObstacles`. */
export type BuildObstacle = 'old-unshare' | 'no-ids' | 'apparmor' | 'kernel'

/** Tries the first step of a build, because the permission depends on more settings than can be read beforehand. */
export const findBuildObstacle = async (
  run: RunProgram,
  user: 'root' | 'other'
): Promise<BuildObstacle | undefined> => {
  if (user === 'root') return undefined
  const complaintOf = async ([program, ...args]: CommandLine): Promise<string | undefined> => {
    const tried = await run(program, args, { environment: { LC_ALL: 'C.UTF-8' } })
    return tried.kind === 'ended' && tried.exitCode !== 0 ? tried.stderr : undefined
  }
  // The first try has no subordinate ids, because the helper of `--map-auto` waits for ever if the namespace is
  // refused.
  const complaint =
    (await complaintOf(['unshare', '--map-root-user', 'true'])) ?? (await complaintOf(containCommand(['true'], user)))
  // The setup installs newuidmap.
  if (complaint === undefined || /failed to execute new[ug]idmap/.test(complaint)) return undefined
  if (/unrecognized option/.test(complaint)) return 'old-unshare'
  if (/\bsub[ug]id\b|don't exist/.test(complaint)) return 'no-ids'
  const restricted = await run('cat', ['/proc/sys/kernel/apparmor_restrict_unprivileged_userns'])
  return restricted.kind === 'ended' && restricted.stdout.trim() === '1' ? 'apparmor' : 'kernel'
}
