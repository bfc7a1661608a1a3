import { it } from 'vitest'
import { replayLab } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { listRecordedTargets, selectLabs } from '../../../src/authoring/proofs/targets.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { expectOneScreen } from './one-screen.ts'

const course = await loadCourse('labs')
const targets = (await listRecordedTargets(course, selectLabs(course, []))).filter(({ release }) => release === 13)

it.each(targets.map((target) => [target.lab.id, target] as const))(
  'the Chinese report of each mistake of %s fits 80x24, and begins with the best evidence',
  { timeout: 120_000 },
  async (_, target) => {
    const { all } = await replayLab(course, target.lab, { ...target, locale: 'zh-CN' })
    await expectOneScreen(course, target.lab, all, 'zh-CN')
  }
)
