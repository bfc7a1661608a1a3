/** Like `Promise.all`, but it fails only when all have ended: a call that goes on could overtake the cleaning up after it. */
export const waitForAll = async (all: readonly Promise<unknown>[]): Promise<void> => {
  for (const one of await Promise.allSettled(all)) if (one.status === 'rejected') throw one.reason
}
