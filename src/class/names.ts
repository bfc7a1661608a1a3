// This module names the things that a class has on its servers.

import { hash } from 'node:crypto'
import { projectName } from '../engines/lxd/names.ts'
import { locateHome } from '../progress/store/home.ts'

/** This project has the desks, the gates and the program of a class. No learner has a right to the project. */
export const nameClassProject = (classId: string): string => `quorate-class-${classId}`

/** Names the rules of the server's packet filter for all bridges of a class. */
export const nameClassFilter = (classId: string): string => `quorate-${classId}`

/** Names an empty pool of plain folders. Only such a pool tells how much room the real disk of a server has. */
export const nameMeasuringPool = (classId: string): string => `quorate-disk-${classId}`

/** Names the project with the template. Each member of a cluster has one, because volumes stay on their member. */
export const nameTemplateProject = (member: string | undefined): string =>
  member === undefined ? projectName : `${projectName}-${member}`

export const nameSeatParts = (id: string) =>
  ({
    /** This project has the learner's controllers. */
    project: `quorate-seat-${id}`,
    desk: `desk-${id}`,
    gate: `gate-${id}`,
    /** This volume has the gate's socket. */
    volume: `gate-${id}`
  }) as const

/** Derives eight hexadecimal digits from some texts. */
export const deriveId = (...texts: readonly unknown[]): string => hash('sha256', JSON.stringify(texts)).slice(0, 8)

/** Names the two bridges on which copies are graded. Each member of a cluster has and uses its own pair. */
export const nameGradingNetworks = (classId: string, turn: number): string => deriveId(classId, turn)

/** Names a controller of a saved exam, in the project of the class. */
export const nameSavedController = (learner: string, exam: string, node: string): string =>
  `exam-${learner}-${deriveId(exam)}-${node}`

/** The server knows its seats, also of other classes, by these keys of a learner's project. */
export const seatKeys = {
  student: 'user.quorate.student',
  member: 'user.quorate.member',
  memory: 'user.quorate.memory',
  disk: 'user.quorate.disk'
} as const

/** This volume has the program, which all desks and gates of a machine share. */
export const programVolume = 'program'

/** This volume serves the desks of an exam whose labs are not taught. No learner has a shell beside this volume. */
export const examVolume = 'exam-program'

/** This service keeps the time on an exam's desk. `session.sh` lets the learner in once the service is enabled. */
export const examService = 'quorate-exam'

/** These paths are inside desks and gates. */
export const inside = {
  programs: '/opt/quorate',
  program: '/opt/quorate/current',
  session: '/opt/quorate/current/src/class/seats/session.sh',
  command: '/usr/local/bin/quorate',
  gateFolder: '/srv/gate',
  gateSocket: '/srv/gate/socket',
  gateSettings: '/etc/quorate-gate.json',
  /** A gate finds the engine at this address. */
  engine: '127.0.0.1:8443'
} as const

/** This archive, below the program's folder, has the packages that desks need. No lab can have this name. */
export const deskPackages = 'packages/_desk.tar'

export const deskHome = locateHome({ QUORATE_HOME: '/root/.local/share/quorate' })
