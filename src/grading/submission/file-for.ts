import { basename, dirname, join } from 'node:path'
import { listFolderNames } from '../../course/load/files.ts'

/** Lists the files `BASE.quorate`, `BASE-2.quorate` and so on, and names the next file, so that none is replaced. */
export const findSubmissionFiles = async (
  base: string
): Promise<{ readonly earlier: readonly string[]; readonly next: string }> => {
  const found = listFolderNames(dirname(base)).flatMap((name) => {
    const match = name.startsWith(basename(base)) && /^(?:-(\d+))?\.quorate$/.exec(name.slice(basename(base).length))
    return match ? { file: join(dirname(base), name), number: Number(match[1] ?? 1) } : []
  })
  const last = Math.max(0, ...found.map(({ number }) => number))
  return { earlier: found.map(({ file }) => file), next: `${base}${last === 0 ? '' : `-${last + 1}`}.quorate` }
}
