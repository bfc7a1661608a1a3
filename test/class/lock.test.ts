import { expect, it } from 'vitest'
import { withClassLock } from '../../src/class/store.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'

it('the end of an exam waits for a command that changes the class, while other commands are refused', async () => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  const waited = Promise.withResolvers<string>()
  const waiting = { signal: new AbortController().signal, onWait: waited.resolve }
  const { ending } = await withClassLock(home, 'class add', async () => {
    await expect(withClassLock(home, 'class open', async () => 0)).rejects.toMatchObject({ code: 'lab-busy' })
    const ending = withClassLock(home, 'class exam', async () => 'ended', waiting)
    expect(await waited.promise).toBe('class add')
    return { ending }
  })
  expect(await ending).toBe('ended')
})
