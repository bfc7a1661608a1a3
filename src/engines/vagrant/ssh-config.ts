/** This module turns the output of `vagrant ssh-config` into the configuration that Quorate uses for ssh. */

export interface SshTarget {
  readonly hostName: string
  readonly port: number
  readonly user: string
  /** This file is the testbed's own key. */
  readonly identityFile: string
}

const unquoted = (text: string): string => (/^".*"$/.test(text) ? text.slice(1, -1) : text)

/** Parses the hosts in the output of `vagrant ssh-config`. Incomplete hosts are left out. */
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
    } else current?.getOrInsert(key, unquoted(value))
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

/** The limit is the longest path of a unix socket, less the characters that ssh appends while it creates a socket. */
const maxSocketPathLength = 104 - 18

const options = {
  // The machine is on this host and has a new key in every testbed, so there is no known key to compare.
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
 * Renders the configuration for ssh. With a socket, later calls share the connection of the first call,
 * and take 0.1 s instead of seconds.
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

/** Returns the socket of a shared connection, or undefined if ssh cannot use it: on Windows, or with a long path. */
export const getUsableSocket = (path: string, platform: NodeJS.Platform): string | undefined =>
  platform === 'win32' || path.length > maxSocketPathLength ? undefined : path

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`

/**
 * Builds the command for `ssh` that runs a script with arguments as root. The script is passed in the environment.
 * In the command lines of ssh, sudo and the shells, a learner's `pgrep -f` would find the script instead of a program.
 * The outer shell silently exits with 128 + n if signal n ended the script, which ssh itself cannot report.
 */
export const buildRootCommand = (script: string, args: readonly string[]): string => {
  const words = ['set --', ...args.map(quoted)].join(' ')
  const inner = 'script=$QUORATE_SCRIPT; unset QUORATE_SCRIPT; cd; eval "$script"'
  const sudo = `sudo -n --preserve-env=QUORATE_SCRIPT,SSH_CONNECTION sh -c ${quoted(inner)}`
  const outer = `exec 3>&2 2>/dev/null; (exec ${sudo}) 2>&3 3>&-; exit $?`
  return `export QUORATE_SCRIPT=${quoted(`${words}; ${script}`)}; exec sh -c ${quoted(outer)}`
}
