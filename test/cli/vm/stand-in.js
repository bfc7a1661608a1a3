#!/usr/bin/env node
// Stands in for `limactl` and `wsl.exe`: stand-in.js lima|wsl|wsl-starter ARGUMENT... Options, answers and exit codes follow the
// source of Lima 2.2 (cmd/limactl) and of WSL 2.7 (src/windows/common/WslClient.cpp). It refuses every option that Quorate does not
// use. `wsl-starter` is the wsl.exe of System32, which only starts the one in Program Files.
// STAND_IN names a folder with its state. A command in the machine goes to the program that `inside.json` there names.

import { spawnSync } from 'node:child_process'
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'

const [kind, ...args] = process.argv.slice(2)
/** @param {string} name */
const file = (name) => join(process.env.STAND_IN ?? '', name)
/** @param {string} name */
const read = (name) => (existsSync(file(name)) ? readFileSync(file(name), 'utf8') : undefined)
const state = read('state')
const call = args.join(' ')

/** A detached process leads a process group. */
const isDetached = () => {
  try {
    return process.kill(-process.pid, 0)
  } catch {
    return false
  }
}

// A detached process has no console, so Windows opens a window for the program that it starts.
if (kind === 'wsl-starter' && isDetached()) writeFileSync(file('window'), '')
appendFileSync(file('calls'), `${call}\n`)

/** @type {(exitCode: number, text?: string) => never} */
const end = (exitCode, text = '') => {
  const isWide = kind !== 'lima' && process.env.WSL_UTF8 !== '1'
  writeSync(exitCode === 0 || kind !== 'lima' ? 1 : 2, Buffer.from(text, isWide ? 'utf16le' : 'utf8'))
  return process.exit(exitCode)
}

/** @param {string | undefined} next */
const become = (next) => {
  if (next === undefined) rmSync(file('state'))
  else writeFileSync(file('state'), next)
  return end(0)
}

/** @param {boolean} isRoot @param {readonly string[]} command */
const runInside = (isRoot, command) => {
  const [program, ...before] = JSON.parse(read('inside.json') ?? '')
  return process.exit(
    spawnSync(program, [...before, isRoot ? 'root' : 'user', ...command], { stdio: 'inherit' }).status ?? 1
  )
}

const lima = () => {
  if (call === '--version') end(0, `limactl version ${read('version') ?? '2.2.0'}\n`)
  if (existsSync(file('is-root'))) end(1, 'must not run as the root user\n')
  if (call === 'list --format {{.Name}} {{.Status}}')
    end(0, `quorate-old Running\n${state ? `quorate ${state}\n` : ''}`)
  const creation =
    /^create --tty=false --name=quorate( --(cpus|memory|disk)=\d+| --mount-none| --containerd=none)* template:debian-13$/
  if (creation.test(call) && existsSync(file('offline'))) end(1, 'failed to download: no such host\n')
  if (creation.test(call)) return state ? end(1, 'instance `quorate` already exists\n') : become('Stopped')
  if (state === undefined) end(1, 'instance `quorate` does not exist\n')
  if (call === 'start --tty=false quorate')
    return state === 'Broken' ? end(1, 'errors inspecting instance\n') : become('Running')
  if (call === 'stop --force quorate') become('Stopped')
  if (call === 'delete --force quorate') become(undefined)
  if (state !== 'Running') end(1, 'instance `quorate` is stopped\n')
  if (call === 'stop quorate') become('Stopped')
  if (call.startsWith('shell --workdir /tmp quorate '))
    runInside(args[4] === 'sudo', args.slice(args[4] === 'sudo' ? 6 : 4))
}

/** WSL appends the PATH of Windows for every command, also for root. The stand-in does so whatever wsl.conf says. */
const withWindowsPath = ['sh', '-c', 'PATH="$PATH:/mnt/c/Program Files/nodejs"; exec "$@"', 'sh']

const wsl = () => {
  if (call === '--version') end(0, `WSL version: ${read('version') ?? '2.7.3'}.0\r\nKernel version: 6.18.26.1-1\r\n`)
  if (call === '--list --quiet')
    return state
      ? end(0, 'Ubuntu\r\nquorate\r\n')
      : end(255, 'Windows Subsystem for Linux has no installed distributions.\r\n')
  if (call === '--install Debian --name quorate --version 2 --no-launch') {
    if (existsSync(file('needs-restart'))) end(0, 'Changes will not be effective until the system is rebooted.\r\n')
    if (existsSync(file('offline'))) end(255, 'Error code: Wsl/InstallDistro/WININET_E_NAME_NOT_RESOLVED\r\n')
    return state ? end(255, 'A distribution with the supplied name already exists.\r\n') : become('Stopped')
  }
  if (/^--install --from-file \S+\.wsl --no-launch --name quorate$/.test(call)) become('Stopped')
  if (state === undefined) end(255, 'There is no distribution with the supplied name.\r\n')
  if (call === '--terminate quorate') become('Stopped')
  if (call === '--unregister quorate') become(undefined)
  if (/^--distribution quorate --user (root|student) --cd \/tmp --exec /.test(call))
    runInside(args[3] === 'root', [...withWindowsPath, ...args.slice(7)])
}

if (kind === 'lima') lima()
else wsl()
end(1, `Invalid command line: ${call}\n`)
