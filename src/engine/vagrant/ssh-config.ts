/**
 * Turns the output of `vagrant ssh-config` into the configuration that Quorate uses for ssh.
 */

/** How to reach the ssh server of a machine. */
export interface SshTarget {
  readonly hostName: string
  readonly port: number
  readonly user: string
  /** The lab's own key. */
  readonly identityFile: string
}

const unquoted = (text: string): string => (/^".*"$/.test(text) ? text.slice(1, -1) : text)

/** The hosts in the output of `vagrant ssh-config`. Incomplete ones are left out. */
export const parseSshConfig = (text: string): ReadonlyMap<string, SshTarget> => {
  const hosts = new Map<string, Map<string, string>>()
  let current: Map<string, string> | undefined
  for (const line of text.split(/\r?\n/)) {
    const [, key, value] = /^\s*(\w+)\s+(\S.*?)\s*$/.exec(line) ?? []
    if (key === undefined || value === undefined) continue
    if (key === 'Host') {
      current = new Map()
      hosts.set(value, current)
      // The first of several keys counts.
    } else if (current !== undefined && !current.has(key)) current.set(key, unquoted(value))
  }
  return new Map(
    [...hosts].flatMap(([name, options]) => {
      const [hostName, port, user, identityFile] = ['HostName', 'Port', 'User', 'IdentityFile'].map((key) =>
        options.get(key)
      )
      if (!hostName || !user || !identityFile || !/^\d{1,5}$/.test(port ?? '')) return []
      return [[name, { hostName, port: Number(port), user, identityFile }] as const]
    })
  )
}

/** The longest path of a unix socket, less the characters that ssh appends while it creates one. */
const maxSocketPathLength = 104 - 18

const options = {
  // The machine is on this host and has a new key with every lab: there is nothing to compare it with.
  StrictHostKeyChecking: 'no',
  UserKnownHostsFile: '/dev/null',
  GlobalKnownHostsFile: '/dev/null',
  IdentitiesOnly: 'yes',
  PasswordAuthentication: 'no',
  BatchMode: 'yes',
  LogLevel: 'ERROR',
  // An emulated machine takes some seconds for the handshake.
  ConnectTimeout: '15',
  // A machine is silent for some seconds while a snapshot is saved.
  ServerAliveInterval: '20',
  ServerAliveCountMax: '3'
} as const

/**
 * The configuration for ssh. With a socket, later calls share the connection of the first one, and take 0.1 s instead of
 * seconds.
 */
export const renderSshConfig = (name: string, target: SshTarget, socket: string | undefined): string => {
  const shared =
    socket === undefined ? {} : { ControlMaster: 'auto', ControlPath: `"${socket}"`, ControlPersist: '10m' }
  const all = {
    HostName: target.hostName,
    Port: String(target.port),
    User: target.user,
    IdentityFile: `"${target.identityFile}"`,
    ...options,
    ...shared
  }
  return [`Host ${name}`, ...Object.entries(all).map(([key, value]) => `  ${key} ${value}`), ''].join('\n')
}

/** The socket of a shared connection, or undefined where ssh cannot use one: on Windows, or where the path is too long. */
export const getUsableSocket = (path: string, platform: NodeJS.Platform): string | undefined =>
  platform === 'win32' || path.length > maxSocketPathLength ? undefined : path

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`

/**
 * The command for `ssh` that runs a script with arguments as root. The script is passed in the environment: in the command
 * lines of ssh, sudo and the shells, `pgrep -f` would find it instead of the program that a learner looks for. The outer shell
 * exits with 128 + n where signal n ended the script, which ssh cannot report, and without a message about it.
 */
export const buildRootCommand = (script: string, args: readonly string[]): string => {
  const words = ['set --', ...args.map(quoted)].join(' ')
  const inner = 'script=$QUORATE_SCRIPT; unset QUORATE_SCRIPT; cd; eval "$script"'
  const sudo = `sudo -n --preserve-env=QUORATE_SCRIPT,SSH_CONNECTION sh -c ${quoted(inner)}`
  const outer = `exec 3>&2 2>/dev/null; (exec ${sudo}) 2>&3 3>&-; exit $?`
  return `export QUORATE_SCRIPT=${quoted(`${words}; ${script}`)}; exec sh -c ${quoted(outer)}`
}
