import { inject, type TestContext, TestRunner, type TestRunnerConfig } from 'vitest'

/** Skips or fails the tests on real controllers where there is no engine, so that no test file has to think of it. */
export default class EngineRunner extends TestRunner {
  constructor(config: TestRunnerConfig) {
    const verdict = inject('engineVerdict')
    if (verdict.kind === 'fail') throw new Error(`CI needs the tests on real controllers. ${verdict.reason}`)
    // A pattern that no name fits skips the tests and what prepares them.
    super(verdict.kind === 'skip' ? { ...config, testNamePattern: /$^/ } : config)
  }

  override extendTaskContext(context: TestContext): TestContext {
    const verdict = inject('engineVerdict')
    if (verdict.kind === 'skip') context.task.meta.skipped = `They run on real controllers. ${verdict.reason}`
    return super.extendTaskContext(context)
  }
}
