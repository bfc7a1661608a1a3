// This module marks the fixes that need root, and gives a user the right to use an engine.

import { environmentError } from '../base/errors.ts'
import type { DoctorFinding, DoctorFindingId } from './engine.ts'
import type { Host } from './host.ts'

/** Marks the findings that this user can fix only as root. @param asUser the findings that need no root */
export const markNeedsRoot = (
  { user }: Host,
  findings: readonly DoctorFinding[],
  asUser: readonly DoctorFindingId[] = []
): readonly DoctorFinding[] =>
  findings.map((one) =>
    one.fixable && one.level !== 'ok' && user !== 'root' && !asUser.includes(one.id) ? { ...one, needsRoot: true } : one
  )

/**
 * Adds a user to the group of an engine. A new group needs a new login, so the user also becomes the owner of the
 * engine's socket, if a socket is named. That lasts until the socket is made again, usually at the next boot.
 * @throws environment error `user-not-admitted`
 */
export const admitUser = async (host: Host, user: string, group: string, socketPath?: string): Promise<void> => {
  const calls = [
    { program: 'usermod', args: ['--append', '--groups', group, '--', user] },
    ...(socketPath === undefined ? [] : [{ program: 'chown', args: ['--', user, socketPath] }])
  ]
  for (const { program, args } of calls) {
    const result = await host.runProgram((await host.findProgram(program)) ?? program, args)
    if (result.kind === 'ended' && result.exitCode === 0) continue
    const detail = result.kind === 'ended' ? result.stderr.trim().slice(0, 200) : `${program}: ${result.kind}`
    throw environmentError('user-not-admitted', { user, group, detail })
  }
}
