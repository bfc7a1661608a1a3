/** Two notifications are one frame apart, in milliseconds. */
const frame = 16
/** A flood of output is too fast to read, and drawing every frame would slow the flood down. */
const floodFrame = 100

/** This class notifies listeners of changes at most once a frame. */
export class ChangeNotifier {
  readonly #listeners = new Set<() => void>()
  #lastAt = 0
  #timer: NodeJS.Timeout | undefined
  /** The timer fires at this time. */
  #timerAt = 0
  #isClosed = false

  /** Returns a function that ends the subscription. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Notifies at once after a pause, else together with other changes at the end of the frame. */
  notify(isFlooded: boolean): void {
    if (this.#isClosed) return
    const at = this.#lastAt + (isFlooded ? floodFrame : frame)
    // A timer that was set during a flood fires sooner when the flood is over.
    if (this.#timer !== undefined && at >= this.#timerAt) return
    clearTimeout(this.#timer)
    this.#timerAt = at
    const wait = at - performance.now()
    if (wait > 0) this.#timer = setTimeout(() => this.notifyNow(), wait)
    else this.notifyNow()
  }

  notifyNow(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#lastAt = performance.now()
    for (const listener of this.#listeners) listener()
  }

  close(): void {
    this.#isClosed = true
    clearTimeout(this.#timer)
    this.#listeners.clear()
  }
}
