/** Limits the time for the answer of a daemon, so that one that hangs does not make its machine look silent. */
export const limit = 'timeout -k 0.2 0.9'

/** Maximum number of members, resources or servers that are read from one answer. */
export const maxNames = 50

/** Replaces unusual characters in a name that a controller has sent, and shortens it. */
export const safeName = (text: string): string => text.slice(0, 60).replace(/[^\w.:@/-]/g, '?')
