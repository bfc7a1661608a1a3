// A desk is the container in which Quorate runs for a learner of a class (docs/classes.md).

/** A desk reaches its controllers through the socket of the gate. The command `quorate` of a desk names the socket. */
export const findGateSocket = (environment: NodeJS.ProcessEnv = process.env): string | undefined =>
  environment['QUORATE_GATE'] || undefined

/**
 * All testbeds in desks have this prefix. Other testbeds have other prefixes, because a server answers ARP
 * for its own addresses on every bridge, and would take the desk's addresses.
 */
export const deskPrefix = '10.76'

export const isInDesk = (): boolean => findGateSocket() !== undefined

/** The gate allows at most this number of snapshots for each controller of a seat. */
export const maxSeatSnapshots = 48

/** On the desk of an exam, a login opens nothing but that exam. */
export const isInExamDesk = (): boolean => isInDesk() && process.env['QUORATE_EXAM_DESK'] === '1'
