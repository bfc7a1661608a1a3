import { callError } from '../../base/errors.ts'
import { type Archive, openArchive } from './archive.ts'
import { type FileContent, listInputFiles, readBounded } from './intake.ts'

/** The inputs are the submitted files, on disk or in archives. */
export interface Inputs {
  readonly files: readonly string[]
  readonly read: (file: string) => Promise<FileContent>
}

/**
 * Opens the named files, folders and ZIP archives. An archive inside a folder or another archive is not opened.
 * @param others files in the folders that are no submissions
 */
export const withInputs = async <T>(
  paths: readonly string[],
  others: readonly string[],
  use: (inputs: Inputs) => Promise<T>
): Promise<T> => {
  const archives = new Map<string, Archive>()
  using opened = new DisposableStack()
  const found = await listInputFiles(paths, others)
  for (const path of found)
    if (/\.zip$/i.test(path) && paths.includes(path)) archives.set(path, opened.use(await openArchive(path)))
  const readers = new Map([...archives.values()].flatMap(({ files }) => [...files]))
  const files = [...found.filter((path) => !archives.has(path)), ...readers.keys()]
  if (files.length === 0) throw callError('submission-none', { paths: paths.join(', ') })
  return await use({ files, read: async (file) => readers.get(file)?.() ?? readBounded(file) })
}
