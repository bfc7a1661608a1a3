import type { TestProject } from 'vitest/node'
import { removeFile } from '../../src/progress/store/files.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { findEngineNeeds } from './engine-needs.ts'
import { type EngineVerdict, engineVerdict } from './engine-verdict.ts'
import { environment, quorate } from './program.ts'

declare module 'vitest' {
  interface ProvidedContext {
    engineVerdict: EngineVerdict
  }
}

/** Decides whether the tests run, after it has installed the engine if that is needed and allowed. */
const decide = async ({ name }: TestProject): Promise<EngineVerdict> => {
  // `npm test` passes with what it can run, also in a container that sets CI. The end-to-end tests of `.ci/run` fail there.
  const isCi = process.env['CI'] === 'true' && name !== 'smoke'
  // test/tools/run-tests.ts sets it, from `--yes` or the answer to its question.
  const mayInstall = process.env['CI'] === 'true' || process.env['QUORATE_TEST_MAY_INSTALL'] === 'true'
  const needs = await findEngineNeeds()
  const verdict = engineVerdict(needs, { mayInstall, isCi })
  if (verdict.kind !== 'install') return verdict
  process.stdout.write(`${['Setting up the tests on real controllers:', ...needs.installs].join('\n  - ')}\n`)
  const { code, stdout, stderr } = await quorate(['doctor', '--fix', '--yes'])
  const obstacles = code === 0 ? [] : [`${stdout}${stderr}`.trim()]
  return engineVerdict({ obstacles, installs: [] }, { mayInstall, isCi })
}

/** Image and template stay for the next run. The journal of the end-to-end tests must not, because they use up hints. */
const cleanUp = async (project: TestProject): Promise<void> => {
  await quorate(['destroy', '--yes'])
  if (project.name === 'e2e') await removeFile(locateHome(environment).journal)
}

/** Decides once for all tests of a project whether they run. */
export default async (project: TestProject): Promise<() => unknown> => {
  const verdict = await decide(project)
  project.provide('engineVerdict', verdict)
  return () => ('reason' in verdict ? undefined : cleanUp(project))
}
