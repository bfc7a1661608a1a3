/** This command limits the time for a daemon's answer, so that a hung daemon does not make its machine look silent. */
export const limit = 'timeout -k 0.2 0.9'

/** At most this many members, resources or servers are read from one answer. */
export const maxNames = 50

/** Replaces unusual characters in a name that a controller has sent, and shortens it. */
export const cleanName = (text: string): string => text.slice(0, 60).replace(/[^\w.:@/-]/g, '?')
