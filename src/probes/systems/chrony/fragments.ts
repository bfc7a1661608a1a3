import { type SectionOutput, splitLines } from '../../probe.ts'
import { splitWords } from './configuration.ts'

/** chronyd leaves out a file of `sources.d` or `conf.d`, or its last line, for these reasons. */
const faults = ['name', 'locked', 'unfinished'] as const

/** A fragment is a file in `sources.d` or `conf.d` of which chronyd does not take everything. */
export interface Fragment {
  readonly path: string
  readonly fault: (typeof faults)[number]
  /** chronyd leaves out these directives, each of which is split into words. */
  readonly lost: readonly (readonly string[])[]
}

const heading = new RegExp(`^(?<fault>${faults.join('|')}) (?<path>/etc/chrony/\\S+)$`)

export const readFragments = ({ output }: SectionOutput) => {
  const fragments: { path: string; fault: Fragment['fault']; lines: string[] }[] = []
  const errors: string[] = []
  for (const line of splitLines(output)) {
    const { fault, path } = heading.exec(line)?.groups ?? {}
    const known = faults.find((one) => one === fault)
    const error = /Fatal error : (?<text>.*)/.exec(line)?.groups?.['text']
    if (known !== undefined && path !== undefined) fragments.push({ path, fault: known, lines: [] })
    else if (error !== undefined) errors.push(error)
    else fragments.at(-1)?.lines.push(line)
  }
  return {
    errors,
    fragments: fragments.map(({ path, fault, lines }): Fragment => {
      const directives = lines.map(splitWords).filter(([name = '']) => name !== '')
      return { path, fault, lost: fault === 'unfinished' ? directives.slice(-1) : directives }
    })
  }
}
