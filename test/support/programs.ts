// The programs that unit tests run, beyond those that every Linux has. `npm test` offers to install them.

import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import type { TestOptions } from 'vitest'
import { browserProgram } from '../grading/report/browser.ts'

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test is skipped. The last lines of `npm test` show it. */
    skipped?: string
  }
}

/** With their packages in Debian. */
const packageOf = {
  chromium: 'chromium',
  curl: 'curl',
  less: 'less',
  'nc.openbsd': 'netcat-openbsd',
  openssl: 'openssl',
  perl: 'perl',
  ping: 'iputils-ping',
  ps: 'procps',
  python3: 'python3',
  socat: 'socat',
  ss: 'iproute2',
  ssh: 'openssh-client',
  tmux: 'tmux',
  vim: 'vim'
} as const

type Program = keyof typeof packageOf

const isThere = (name: Program): boolean =>
  name === 'chromium' ? browserProgram !== undefined : spawnSync('sh', ['-c', `command -v ${name}`]).status === 0

/** Ubuntu has Chromium only as a snap, which cannot read the temporary files of the tests. */
const isInstallable = (name: Program): boolean =>
  existsSync('/usr/bin/apt-get') &&
  (name !== 'chromium' || !/^ID(?:_LIKE)?=.*ubuntu/m.test(readFileSync('/etc/os-release', 'utf8')))

/** The packages that apt can install for the tests, and that this machine lacks. */
export const packagesToInstall = (): readonly string[] =>
  (Object.keys(packageOf) as Program[])
    .filter((name) => isInstallable(name) && !isThere(name))
    .map((name) => packageOf[name])

/** Options for `describe` and `it`, which skip the tests if there is a reason. */
export const skippedFor = (reason: string | false): TestOptions =>
  reason === false ? {} : { skip: true, meta: { skipped: reason } }

/** Options for tests that run programs. CI must not be green for not having looked, so it skips nothing that it can install. */
export const needs = (...programs: readonly Program[]): TestOptions => {
  const missing = programs.filter((name) => !isThere(name))
  const canInstall = missing.every(isInstallable)
  if (missing.length === 0 || (canInstall && process.env['CI'] === 'true')) return {}
  const command = missing.includes('chromium') ? 'npm run test:full' : 'npm test'
  const advice = canInstall ? ` To install them: ${command} -- --yes` : ''
  return skippedFor(`These programs are missing: ${missing.join(', ')}.${advice}`)
}

/** As `needs`, for tests of scripts that run on controllers. */
export const needsLinux = (...programs: readonly Program[]): TestOptions =>
  process.platform === 'linux' ? needs(...programs) : skippedFor('They need Linux.')
