// The names of what a class has on its servers.

import { hash } from 'node:crypto'
import { projectName } from '../engine/lxd/names.ts'
import { locateHome } from '../lab/store/home.ts'

/** The project with the desks, the gates and the program of a class. No learner has a right to it. */
export const classProject = (classId: string): string => `quorate-class-${classId}`

/** The rules of the server's packet filter for all bridges of a class. */
export const classFilter = (classId: string): string => `quorate-${classId}`

/** An empty pool of plain folders. Only such a pool tells how much room the real disk of a server has. */
export const measuringPool = (classId: string): string => `quorate-disk-${classId}`

/** The project with the template. In a cluster each member has its own, because volumes stay on their member. */
export const templateProject = (member: string | undefined): string =>
  member === undefined ? projectName : `${projectName}-${member}`

export const seatNames = (id: string) =>
  ({
    /** Has the learner's controllers. */
    project: `quorate-seat-${id}`,
    desk: `desk-${id}`,
    gate: `gate-${id}`,
    /** The volume with the gate's socket. */
    volume: `gate-${id}`
  }) as const

/** Eight hexadecimal digits that follow from some texts. */
export const idFrom = (...texts: readonly unknown[]): string => hash('sha256', JSON.stringify(texts)).slice(0, 8)

/** Names the two bridges on which copies are graded. A cluster has them on all members, and each member uses its own. */
export const gradingNetworks = (classId: string, turn: number): string => idFrom(classId, turn)

/** A controller of a saved exam, in the project of the class. */
export const savedName = (learner: string, exam: string, node: string): string =>
  `exam-${learner}-${idFrom(exam)}-${node}`

/** Keys of a learner's project. The server knows its seats by them, also those of other classes. */
export const seatKeys = {
  student: 'user.quorate.student',
  member: 'user.quorate.member',
  memory: 'user.quorate.memory',
  disk: 'user.quorate.disk'
} as const

/** The volume with the program, which all desks and gates of a machine share. */
export const programVolume = 'program'

/** The same for the desks of an exam whose labs are not taught. No learner has a shell beside this volume. */
export const examVolume = 'exam-program'

/** The service that keeps the time on the desk of an exam. `session.sh` lets the learner in once the service is enabled. */
export const examService = 'quorate-exam'

/** Paths in desks and gates. */
export const inside = {
  programs: '/opt/quorate',
  program: '/opt/quorate/current',
  session: '/opt/quorate/current/src/class/seats/session.sh',
  command: '/usr/local/bin/quorate',
  gateFolder: '/srv/gate',
  gateSocket: '/srv/gate/socket',
  gateSettings: '/etc/quorate-gate.json',
  /** Where a gate finds the engine. */
  engine: '127.0.0.1:8443'
} as const

/** The archive with the packages that desks need, below the program's folder. No lab can have this name. */
export const deskPackages = 'packages/_desk.tar'

/** The learner's home in a desk. */
export const deskHome = locateHome({ QUORATE_HOME: '/root/.local/share/quorate' })
