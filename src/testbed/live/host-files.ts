import { stat } from 'node:fs/promises'
import { readLastActivity } from '../../progress/store/activity.ts'
import { readFencing } from '../host-services/fencing.ts'
import { readPager } from '../host-services/pager.ts'
import type { LiveState } from './live-state.ts'

export interface HostPaths {
  /** This file has the history of the virtual BMC. */
  readonly fencing: string
  readonly pager?: string
  /** Commands note their work in this file. Without the file, the view never rests. */
  readonly activity?: string
}

/** This class follows the files of the lab host that the live view shows. */
export class HostFiles {
  state: Pick<LiveState, 'fencing' | 'pages' | 'activeAt'> = { fencing: [], pages: undefined, activeAt: undefined }
  readonly #paths: HostPaths
  readonly #startedAt = Date.now()
  #fencingChanged: number | undefined

  constructor(paths: HostPaths) {
    this.#paths = paths
  }

  /** Reads the files again. @returns whether a command has noted new work */
  async refresh(): Promise<boolean> {
    const { pager: pagerFile, activity } = this.#paths
    const fencing = await this.#readFencing()
    const pager = pagerFile === undefined ? undefined : await readPager(pagerFile).catch(() => undefined)
    const pages = pager?.heartbeat || pager?.pages.length ? pager.pages : undefined
    const notedAt = activity === undefined ? undefined : await readLastActivity(activity)
    // A note from before the start would only run the first checks twice.
    const isNew = notedAt !== undefined && notedAt > (this.state.activeAt ?? this.#startedAt)
    this.state = { fencing, pages, activeAt: isNew ? notedAt : this.state.activeAt }
    return isNew
  }

  async #readFencing(): Promise<LiveState['fencing']> {
    try {
      const { mtimeMs } = await stat(this.#paths.fencing)
      if (mtimeMs === this.#fencingChanged) return this.state.fencing
      const actions = await readFencing(this.#paths.fencing)
      this.#fencingChanged = mtimeMs
      return actions
    } catch {
      // The file does not exist yet, or cannot be read, so no fencing is known.
      this.#fencingChanged = undefined
      return []
    }
  }
}
