/** The gate holds the keys for all shells back while some work runs, and sends them in their order afterwards. */
export class InputGate {
  #holds = 0
  #waiting: (() => void)[] = []

  /** The keys go on also if the work fails. */
  holdUntil(work: Promise<unknown>): void {
    this.#holds += 1
    const release = (): void => {
      this.#holds -= 1
      if (this.#holds === 0) for (const send of this.#waiting.splice(0)) send()
    }
    work.then(release, release)
  }

  pass(send: () => void): void {
    if (this.#holds === 0) send()
    else this.#waiting.push(send)
  }
}
