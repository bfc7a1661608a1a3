import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { allowSeats, newInstructor } from '../../class/instructor.ts'
import { engineContract } from '../../engines/lxd/contract.ts'
import { controllerImage, ownArchitecture } from '../../support/debian.ts'
import { daemonPackages, startDaemon } from './daemon.ts'

describe.each(daemonPackages)('$id', (wanted) => {
  let daemon: Awaited<ReturnType<typeof startDaemon>>
  afterAll(() => daemon?.stop())

  engineContract(async () => {
    daemon = await startDaemon(wanted)
    process.stdout.write(`${wanted.id} is version ${daemon.version}\n`)
    return { kind: wanted.kind, socketPath: daemon.socketPath, ...(await controllerImage(ownArchitecture)) }
  }, wanted.lowLevel)

  it('takes a class by a token, whose learner goes back to a snapshot and is graded', async ({ skip }) => {
    const hasOldCgroups = !existsSync('/sys/fs/cgroup/cgroup.controllers')
    skip(wanted.id === 'incus-7' && hasOldCgroups, 'Incus 7 limits the disks of seats only with cgroups of version 2')
    await allowSeats(1)
    const instructor = await newInstructor('engines-class')
    await instructor.succeed('class', 'create', 'ada', '--desks-only', '--server', await daemon.newToken())
    await instructor.succeed('class', 'open')
    const desk = await instructor.deskOf('ada')
    const work = `quorate exec all -- touch /root/later && quorate rebuild controller3 --yes &&
      quorate exec controller3 -- test ! -e /root/later && quorate snapshot restore untouched --yes &&
      quorate exec all -- test ! -e /root/later`
    const ran = await desk(work)
    expect(ran, ran.stderr).toMatchObject({ code: 0 })
    await instructor.succeed('class', 'grade', '--out', join(instructor.folder, 'submissions'))
    await instructor.succeed('class', 'remove', '--yes')
  })
})
