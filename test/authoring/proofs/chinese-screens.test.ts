import { it } from 'vitest'
import { readLabRecording, replayRecording } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { listRecordedTargets, selectLabs } from '../../../src/authoring/proofs/targets.ts'
import { getLabRecordingsFolder, listRecordingNames } from '../../../src/course/recordings.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { expectOneScreen } from './one-screen.ts'

const course = await loadSharedCourse('labs')
const targets = (await listRecordedTargets(course, selectLabs(course, []))).filter(({ release }) => release === 13)

it.each(targets.map(({ lab }) => [lab.id, lab] as const))(
  'the Chinese report of each mistake of %s fits 80x24, and begins with the best evidence',
  async (id, lab) => {
    const names = await listRecordingNames(getLabRecordingsFolder(course, 13, id))
    const replays = names
      .filter((name) => name.startsWith('mistake.'))
      .map(async (name) => replayRecording(course, lab, (await readLabRecording(course, lab, 13, name))!, 'zh-CN'))
    await expectOneScreen(lab, await Promise.all(replays), 'zh-CN')
  }
)
