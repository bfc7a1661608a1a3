import { QuorateError } from '../../base/errors.ts'
import { readJson } from '../../progress/store/files.ts'
import { type Pager, pagerSchema, silentPager } from './servers/pages.ts'

export { isOpen, type Page } from './servers/pages.ts'

/** Reads the state of the pager. A damaged file counts as empty, as it must not keep the pager from ringing. */
export const readPager = async (path: string): Promise<Pager> => {
  try {
    return (await readJson(path, pagerSchema)) ?? silentPager
  } catch (error) {
    if (error instanceof QuorateError && error.code === 'file-damaged') return silentPager
    throw error
  }
}
