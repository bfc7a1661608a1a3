import { inject, type TestContext, TestRunner, type TestRunnerConfig } from 'vitest'

/** Each file has a process of its own, so this is the time at which it begins. */
const isTooLate = Date.now() / 1000 > Number(process.env['QUORATE_TEST_LAST_START'])

/** Skips or fails the tests on real controllers where there is no engine, so that no test file has to think of it. */
export default class EngineRunner extends TestRunner {
  constructor(config: TestRunnerConfig) {
    const verdict = inject('engineVerdict')
    if (verdict.kind === 'fail') throw new Error(`CI needs the tests on real controllers. ${verdict.reason}`)
    // A pattern that no name fits skips the tests and what prepares them.
    super(verdict.kind === 'skip' || isTooLate ? { ...config, testNamePattern: /$^/ } : config)
  }

  override extendTaskContext(context: TestContext): TestContext {
    const verdict = inject('engineVerdict')
    if (verdict.kind === 'skip') context.task.meta.skipped = `They run on real controllers. ${verdict.reason}`
    if (isTooLate) context.task.meta.skipped = 'This machine is too slow to run them in time. Run: npm run test:full'
    return super.extendTaskContext(context)
  }
}
