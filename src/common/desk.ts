// A desk is the container in which Quorate runs for a learner of a class (docs/classes.md).

/** The socket of the gate, through which a desk reaches its controllers. The command `quorate` of a desk names it. */
export const findGateSocket = (environment: NodeJS.ProcessEnv = process.env): string | undefined =>
  environment['QUORATE_GATE'] || undefined

/**
 * The addresses of all labs in desks. They are not those of other labs: a server answers ARP for its own addresses on every
 * bridge, and would take the desk's.
 */
export const deskPrefix = '10.76'

export const isInDesk = (): boolean => findGateSocket() !== undefined

/** The most snapshots that the gate allows for each controller of a seat. */
export const maxSeatSnapshots = 48

/** Whether this is the desk of an exam, on which a login opens nothing but that exam. */
export const isInExamDesk = (): boolean => isInDesk() && process.env['QUORATE_EXAM_DESK'] === '1'
