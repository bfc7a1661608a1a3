/** Turns let only some tasks run at once on each machine. The other tasks wait in the order in which they came. */
export class Turns {
  readonly #lines = new Map<string, { readonly free: number[]; readonly waiting: ((turn: number) => void)[] }>()

  /** @param task gets a number below `atOnce` that no other running task of this machine has */
  async take<T>(machine: string, atOnce: number, task: (turn: number) => Promise<T>): Promise<T> {
    const line = this.#lines.getOrInsertComputed(machine, () => ({
      free: Array.from({ length: atOnce }, (_, turn) => turn),
      waiting: []
    }))
    const turn = line.free.shift() ?? (await new Promise<number>((resolve) => line.waiting.push(resolve)))
    try {
      return await task(turn)
    } finally {
      const next = line.waiting.shift()
      if (next === undefined) line.free.unshift(turn)
      else next(turn)
    }
  }
}
