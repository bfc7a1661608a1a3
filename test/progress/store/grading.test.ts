import { expect, it, vi } from 'vitest'
import type { Shell } from '../../../src/engines/engine.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { openUnlessGraded } from '../../../src/progress/store/grading.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { acquireLock } from '../../../src/progress/store/lock.ts'
import { folderWith } from '../../support/folder.ts'

it('a grade closes the shells with a reason, and none opens until it has ended', async () => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  const close = vi.fn()
  const open = () =>
    openUnlessGraded(home, async () => ({ close, exited: new Promise(() => undefined) }) as unknown as Shell)
  const shell = await open()
  const lock = await acquireLock(home.gradeLock, 'grade')
  expect(await shell.exited.catch((error) => error.render(en).message)).toContain('A grade is running')
  expect(close).toHaveBeenCalled()
  await expect(open()).rejects.toMatchObject({ code: 'lab-busy' })
  await lock.release()
  await expect(open()).resolves.toHaveProperty('close')
})
