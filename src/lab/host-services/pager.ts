import { QuorateError } from '../../common/errors.ts'
import { type Pager, pagerSchema, silentPager } from '../../host-services/pages.ts'
import { readJson } from '../store/files.ts'

export { isOpen, type Page } from '../../host-services/pages.ts'

/** Reads the state of the pager. A damaged file counts as empty, as it must not keep the pager from ringing. */
export const readPager = async (path: string): Promise<Pager> => {
  try {
    return (await readJson(path, pagerSchema)) ?? silentPager
  } catch (error) {
    if (error instanceof QuorateError && error.code === 'file-damaged') return silentPager
    throw error
  }
}
