// This module tracks a desk's operations. The instructor works in the same project, and a desk must not see that.

/** This many operations may be unfinished. Each keeps a process of the engine alive, outside the seat's limits. */
export const maxOperations = 128

/** The result of an operation is kept for this many milliseconds. The engine keeps it for five seconds. */
const keptFor = 120_000

export class OwnOperations {
  readonly #results = new Map<string, Promise<unknown>>()
  readonly #wait: (id: string) => Promise<unknown>
  #unfinished = 0

  /** @param wait asks the engine for the result of an operation */
  constructor(wait: (id: string) => Promise<unknown>) {
    this.#wait = wait
  }

  get isFull(): boolean {
    return this.#unfinished >= maxOperations
  }

  /**
   * Makes a call that may begin an operation, and counts the operation until it ends, whatever the desk does.
   * @param call gives the id of the operation, if there is one, to `begun` before it answers the desk
   */
  async during(call: (begun: (id: string) => void) => Promise<void>): Promise<void> {
    let ended: Promise<unknown> | undefined
    this.#unfinished += 1
    try {
      await call((id) => {
        const result = this.#wait(id)
        this.#results.set(id, result)
        ended = result.catch(() => undefined).then(() => setTimeout(() => this.#results.delete(id), keptFor).unref())
      })
    } finally {
      await ended
      this.#unfinished -= 1
    }
  }

  /** The result is undefined if this desk has not begun the operation. */
  resultOf(id: string): Promise<unknown> | undefined {
    return this.#results.get(id)
  }
}
