/** Fails only after all calls have ended, unlike `Promise.all`, because a running call could overtake the cleanup. */
export const waitForAll = async (all: readonly Promise<unknown>[]): Promise<void> => {
  for (const one of await Promise.allSettled(all)) if (one.status === 'rejected') throw one.reason
}
