import { join } from 'node:path'
import { toQuorateError } from '../../src/base/errors.ts'
import { rootFolder } from '../../src/base/root.ts'
import { openEngine } from '../../src/engines/open.ts'
import { en } from '../../src/i18n/en/index.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { surveyMachine } from '../../src/testbed/machines/setup.ts'
import { describeStepPlan } from '../../src/tui/setup/setup-rows.ts'
import type { EngineNeeds } from './engine-verdict.ts'
import { environment, program } from './program.ts'

/** Finds what this machine lacks for the tests on real controllers. It changes nothing. */
export const findEngineNeeds = async (): Promise<EngineNeeds> => {
  const home = locateHome(environment)
  try {
    const { engine, findings, plan } = await surveyMachine({
      home,
      connect: (kind) => openEngine(kind, home),
      program,
      courseFolder: join(rootFolder, 'labs'),
      command: 'npm test',
      engine: undefined
    })
    return {
      isUsable: findings.every(({ level }) => level !== 'error') && plan.every(({ kind }) => kind !== 'image'),
      obstacles: findings
        .filter(({ level, fixable }) => level === 'error' && !fixable)
        .map(({ id, detail = '' }) => Object.values(en.doctor.findings[id].error({ detail })).join(' ')),
      // The tests remove their controllers again.
      installs: plan
        .filter(({ kind }) => kind !== 'controllers' && kind !== 'start')
        .map((item) => describeStepPlan(item, engine, { locale: 'en', messages: en }))
    }
  } catch (error) {
    return { obstacles: [Object.values(toQuorateError(error, home.folder).render(en)).join(' ')], installs: [] }
  }
}
