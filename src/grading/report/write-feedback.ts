// This module writes the pages of `gradebook --feedback` into a folder or a ZIP archive.

import { constants, readdir, stat } from 'node:fs/promises'
import { basename, dirname, join, relative, sep } from 'node:path'
import { PassThrough, Readable } from 'node:stream'
import { ZipFile } from 'yazl'
import { callError, Interrupted } from '../../base/errors.ts'
import { makeOutFolder, requireWritable, writeOut } from '../../base/files/out-file.ts'
import { privateFileMode } from '../../base/files/private-file.ts'
import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import type { Gradebook, GradebookRow } from '../gradebook/gradebook.ts'
import { findUngraded } from '../gradebook/ungraded.ts'
import { findUpload } from '../platforms/uploads.ts'
import type { ClassPage } from './class-page.ts'
import {
  adviseOnUpload,
  type FeedbackContext,
  nameFeedback,
  renderFeedbackPage,
  renderUngradedPage
} from './feedback.ts'

/** For an archive, the result is the folder into which the archive is unpacked. */
export const getFeedbackFolder = (target: string): string => target.replace(/\.zip$/i, '')

const isArchive = (target: string): boolean => getFeedbackFolder(target) !== target

/** @throws call error `feedback-target` if a file is in the place of the folder, or a folder in that of the archive */
export const requireFeedbackTarget = async (target: string): Promise<void> => {
  const found = await stat(target).catch(() => undefined)
  if (found?.isDirectory() === isArchive(target)) throw callError('feedback-target', { path: target })
  await requireWritable(target)
}

/** Returns the links from the class page at `page` to the pages of the students. */
export const linkFeedback = (rows: readonly GradebookRow[], target: string, page: string): ClassPage['feedback'] => {
  const addressOf = (name: string): string =>
    relative(dirname(page), join(getFeedbackFolder(target), name))
      .split(sep)
      .map(encodeURIComponent)
      .join('/')
  return {
    links: new Map([...nameFeedback(rows)].map(([row, name]) => [row, addressOf(name)])),
    archive: isArchive(target) ? basename(target) : undefined
  }
}

/** Each page is made only when it is written, so that a large class fits into the memory. */
type Pages = ReadonlyMap<string, () => string>

/** Only the packed pages are in the memory together. The pages stay private when they are unpacked. */
const packPages = async (path: string, pages: Pages): Promise<void> => {
  const [zip, packed] = [new ZipFile(), new PassThrough()]
  zip.outputStream.pipe(packed)
  for (const [name, render] of pages)
    zip.addReadStreamLazy(name, { mode: constants.S_IFREG | privateFileMode }, (give) => {
      Promise.try(render).then(
        (page) => give(null, Readable.from(Buffer.from(page))),
        (error: Error) => packed.destroy(error)
      )
    })
  zip.end()
  // Each chunk is copied, because a chunk of zlib or of Node's pool keeps a larger buffer alive.
  await writeOut(path, Buffer.concat(await packed.map((chunk: Buffer) => new Uint8Array(chunk)).toArray()))
}

/** @returns the number of pages in the folder that are from another run */
const writePages = async (folder: string, pages: Pages): Promise<number> => {
  for (const [name, render] of pages) {
    const path = join(folder, name)
    await makeOutFolder(dirname(path))
    await writeOut(path, render())
  }
  const names = await readdir(folder, { recursive: true }).catch(() => [])
  return names.filter((name) => /feedback.*\.html$/.test(name) && !pages.has(name.replaceAll(sep, '/'))).length
}

/** @returns remarks for the instructor */
export const writeFeedback = async (
  job: Job,
  target: string,
  gradebook: Gradebook,
  context: FeedbackContext
): Promise<readonly string[]> => {
  const words = context.messages.homework
  const { rows } = gradebook
  const render = (row: GradebookRow, index: number) => (): string => {
    if (job.signal.aborted) throw new Interrupted()
    job.report({ step: 'feedback', done: (index + 1) / rows.length })
    return renderFeedbackPage(row, context)
  }
  const pages = new Map([...nameFeedback(rows)].map(([row, name], index) => [name, render(row, index)]))
  // The platform knows the sender of an unreadable file, even if the roster does not name the sender.
  for (const ungraded of findUngraded(gradebook.judged)) {
    const upload = findUpload(ungraded.file)
    const name = upload && `${upload.feedback}.html`
    if (name && !pages.has(name)) pages.set(name, () => renderUngradedPage(ungraded, context))
  }
  const remarks: string[] = []
  if (isArchive(target)) await packPages(target, pages)
  else {
    const count = await writePages(target, pages)
    if (count > 0) remarks.push(words.otherPages({ folder: target, count }))
  }
  return [...remarks, ...adviseOnUpload(rows, isArchive(target), context.messages).map(stripControl)]
}
