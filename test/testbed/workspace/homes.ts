import { cpSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import { folderWith } from '../../support/folder.ts'

export const released = resolve('test/fixtures/released')

/** One real term in a course with a drill, two challenges and an exam: the home before, during and after that exam. */
export const term = join(released, 'term-0.10.0')

export const copyHome = (from: string): Home => {
  const folder = folderWith({})
  cpSync(from, folder, { recursive: true })
  return locateHome({ QUORATE_HOME: folder })
}

export const homeInTerm = (stage: 'before' | 'during' | 'after'): Home => {
  const home = copyHome(join(term, stage))
  cpSync(join(term, 'challenges'), home.challenges, { recursive: true })
  return home
}
