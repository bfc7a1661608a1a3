import { isDeepStrictEqual } from 'node:util'
import type { ProbeContext } from '../../context.ts'
import { limit } from '../../live/limits.ts'
import { bad, defineLive, good, type PhraseOf, warning } from '../../live/live-system.ts'
import type { SectionOutput } from '../../probe.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'
import { findHostController, readTracking } from './tracking.ts'

const read = ({ output, exitCode }: SectionOutput, { topology }: ProbeContext) => {
  const found = exitCode === 0 ? readTracking(output, topology) : undefined
  return (
    found && {
      reference: found.reference,
      /** The clock follows this controller, if it follows a controller. */
      controller: findHostController(found.referenceAddress ?? '', topology),
      synchronised: found.leap !== 'not-synchronised'
    }
  )
}

export const chronyLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 1,
  rank: 9,
  units: ['chrony'],
  processes: ['chronyd'],
  queries: { tracking: { every: 4, calm: 5, script: `${limit} chronyc -N -c -m tracking`, read } },
  cell: ({ tracking }) => {
    if (tracking === undefined) return 'unclear'
    const { reference, controller, synchronised } = tracking
    if (!synchronised) return bad({ key: 'source', state: 'unsynchronised' })
    if (reference === 'time-source') return good({ key: 'source', state: reference })
    return warning(controller ?? { key: 'source', state: reference })
  },
  changes: ({ tracking: was }, { tracking: is }) => {
    if (was === undefined || is === undefined || isDeepStrictEqual(was, is)) return []
    const { reference, controller, synchronised } = is
    const change: PhraseOf<typeof en> =
      controller === undefined
        ? { key: 'follows', state: synchronised ? reference : 'unsynchronised' }
        : { key: 'followsController', name: [controller] }
    return [change]
  }
})
