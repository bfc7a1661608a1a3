import type { Reporter, TestSpecification } from 'vitest/node'

const mostLines = 20

/** Vitest's own reporters print a line or a dot for each of thousands of tests, or nothing for minutes. */
export default class Progress implements Reporter {
  #all = 0
  #done = 0

  onTestRunStart(files: readonly TestSpecification[]) {
    this.#all = files.length
  }

  onTestModuleEnd() {
    this.#done += 1
    if (this.#done % Math.ceil(this.#all / mostLines) !== 0) return
    process.stdout.write(`${this.#done} of ${this.#all} test files, ${Math.round(process.uptime())} s\n`)
  }
}
