// This module removes seats, and finally the class.

import { rename } from 'node:fs/promises'
import { QuorateError } from '../base/errors.ts'
import { getChallengeName } from '../course/challenge/kinds.ts'
import { getFingerprint } from '../engines/lxd/remote.ts'
import { removeInstance } from '../engines/lxd/template.ts'
import { listChallengeRuns } from '../progress/journal/challenges.ts'
import { type JournalLine, readJournal } from '../progress/journal/journal.ts'
import { makeSittingKey } from '../progress/snapshots/snapshot-names.ts'
import { removeFile } from '../progress/store/files.ts'
import { makeWorkspaceId } from '../progress/store/workspace-id.ts'
import { type ClassAttempt, changeClassAttempt, listBegunExams, listClassAttempts } from './exam/attempt.ts'
import { removeExamSeat } from './exam/change-seat.ts'
import { countSittings } from './exam/clock.ts'
import { removeSavedExams } from './exam/save.ts'
import {
  examVolume,
  nameClassFilter,
  nameClassProject,
  nameGradingNetworks,
  nameMeasuringPool,
  programVolume
} from './names.ts'
import { listRoster } from './results.ts'
import { dropBridges } from './seats/parts.ts'
import type { SeatOnMachine } from './seats/seat.ts'
import { dropItem, fetchInstances, volumesPath } from './servers/containers.ts'
import { maxCopies } from './servers/placement.ts'
import { runOnServer } from './servers/reach.ts'
import {
  type ClassMember,
  getRegisterFile,
  listSeats,
  locateFetchedHome,
  type OpenClass,
  type Seat,
  type Server
} from './store.ts'
import { getWebFiles } from './web/logins.ts'
import { atSeat, type ClassWork } from './work.ts'

/** This key stands for all labs in `gradedLabsAt`. */
const allLabs = '*'

const gradeTimesOf = ({ gradedLabsAt, gradedAt = '' }: ClassMember): Readonly<Record<string, string>> =>
  gradedLabsAt ?? { [allLabs]: gradedAt }

/** @param labs is empty for a grade of all labs */
export const noteGrade = (learner: ClassMember, labs: readonly string[], gradedAt: string): Partial<ClassMember> => ({
  gradedAt,
  gradedLabsAt:
    labs.length === 0
      ? undefined
      : { ...gradeTimesOf(learner), ...Object.fromEntries(labs.map((lab) => [lab, gradedAt])) }
})

/** Lists the labs, `drills` and `challenges` with fetched work from after their last grade. Exams are left out. */
export const listUngradedWork = async ({ home }: OpenClass, learner: ClassMember): Promise<readonly string[]> => {
  const [times, journal] = [
    new Map(Object.entries(gradeTimesOf(learner))),
    await readJournal(locateFetchedHome(home, learner))
  ]
  const runs = new Map(
    listChallengeRuns(journal).map((run) => [makeWorkspaceId('challenge', run.id), getChallengeName(run)])
  )
  /** Lists the names under which a grade may have covered the work in a line. The last name is shown. */
  const listNames = (line: JournalLine): readonly string[] => {
    if (line.event === 'checked' || line.event === 'answered') return [line.lab]
    if (line.event === 'drill-ended') return [line.drill, 'drills']
    return line.event === 'challenge-scored' ? [runs.get(line.workspace ?? '') ?? '', 'challenges'] : []
  }
  const parts = journal.flatMap((line) => {
    const names = listNames(line)
    return [...names, allLabs].every((name) => line.at > (times.get(name) ?? '')) ? names.slice(-1) : []
  })
  const exams = await listBegunExams(home, learner)
  return [...new Set(parts)].filter((part) => !exams.includes(part))
}

const allSeats = ({ register }: OpenClass): readonly Seat[] => [
  ...register.learners.flatMap(listSeats),
  ...register.abandoned
]

const sharesBridges = (open: OpenClass, seat: Seat): boolean =>
  allSeats(open).some(({ id, networks }) => id !== seat.id && networks === seat.networks)

/** Lists the exams of a learner that are not graded, and could still be graded. */
export const listUngradedExams = async ({ home }: OpenClass, learner: ClassMember): Promise<readonly string[]> =>
  (await listClassAttempts(home, learner)).flatMap(({ exam, gradedAt, isLost }) => (gradedAt || isLost ? [] : exam))

export const removeLearner = async (work: ClassWork, seat: SeatOnMachine, learner: ClassMember): Promise<void> => {
  const { open } = work
  // Saved exams on a machine that the learner has left are removed with the class.
  await removeSavedExams(work, seat.machine, learner, await listBegunExams(open.home, learner))
  await seat.remove(sharesBridges(open, learner.seat))
  await open.change(({ learners, left = [], abandoned }) => ({
    // `removeAbandonedSeats` removes these seats later, because their machine may not answer.
    abandoned: [...abandoned, ...(learner.otherSeats ?? [])],
    learners: learners.filter(({ id }) => id !== learner.id),
    left: [...left, ...listRoster({ learners: [learner] })]
  }))
}

/** Frees the disk space that a learner's exam takes. Its attempt and its submissions stay. */
export const removeExam = async (
  work: ClassWork,
  seat: SeatOnMachine,
  learner: ClassMember,
  exam: string,
  attempt: ClassAttempt
): Promise<void> => {
  // The mark comes first, so that nothing grades a partly removed exam.
  await changeClassAttempt(work.open.home, learner, exam, { isRemoved: true })
  await work.serverPool.at(attempt.seat ?? learner.seat, (machine) => removeSavedExams(work, machine, learner, [exam]))
  await removeExamSeat(work, learner, exam)
  // Earlier releases kept the end of each sitting as a snapshot of the learner's own controllers.
  for (let sitting = countSittings(attempt); sitting > 0; sitting -= 1)
    await seat.removeSnapshots(makeSittingKey(exam, sitting))
}

/** Removes the seats that learners have left, if their machines answer again. @returns why some seats stay */
export const removeAbandonedSeats = async (work: ClassWork): Promise<readonly QuorateError[]> => {
  const { open } = work
  const errors: QuorateError[] = []
  for (const seat of open.register.abandoned) {
    try {
      await atSeat(work, seat, (there) => there.remove(sharesBridges(open, seat)))
      await open.change({ abandoned: open.register.abandoned.filter(({ id }) => id !== seat.id) })
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error
      errors.push(error)
    }
  }
  return errors
}

/** Removes a class without seats from a server, the instructor's trust last. Template and pool stay for reuse. */
export const leaveServer = async ({ open, serverPool, job: { signal } }: ClassWork, server: Server): Promise<void> => {
  const name = nameClassProject(open.register.id)
  const machines = await serverPool.machinesOf(server)
  for (const machine of machines) {
    await runOnServer(machine.name, async () => {
      const [shared, own] = [serverPool.client(machine), serverPool.client(machine, name)]
      if ((await shared.find(`/1.0/projects/${name}`)) !== undefined) {
        for (const instance of await fetchInstances(own)) await removeInstance(own, instance.name, signal)
        for (const volume of [programVolume, examVolume]) await dropItem(own, `${volumesPath}/${volume}`, signal)
      }
      if (machine !== machines.at(-1)) return
      await dropItem(shared, `/1.0/projects/${name}`, signal)
      for (let turn = 0; turn <= maxCopies; turn += 1)
        await dropBridges(shared, nameGradingNetworks(open.register.id, turn), signal)
      await dropItem(shared, `/1.0/storage-pools/${nameMeasuringPool(open.register.id)}`, signal)
      await dropItem(shared, `/1.0/network-acls/${nameClassFilter(open.register.id)}`, signal)
      await dropItem(shared, `/1.0/certificates/${getFingerprint(open.register.certificate)}`, signal)
    })
  }
  await open.change({ servers: open.register.servers.filter((one) => one.fingerprint !== server.fingerprint) })
}

/** Ends a class in this home. The register is kept under another name, because it says who owns each folder. */
export const archiveClass = async (open: OpenClass, learners: readonly ClassMember[]): Promise<string> => {
  const file = getRegisterFile(open.home)
  const archive = file.replace(/\.json$/, `-${open.register.id}.json`)
  await open.change({ learners: [...learners] })
  await rename(file, archive)
  await removeFile(getWebFiles(open.home).logins)
  return archive
}
