import { createHash } from 'node:crypto'
import { createReadStream, existsSync } from 'node:fs'
import { join } from 'node:path'
import writeFileAtomic from 'write-file-atomic'
import { addBoxToYaml } from '../../authoring/new/add-box.ts'
import { callError } from '../../base/errors.ts'
import { requireSize } from '../../base/files/in-file.ts'
import { runProgram } from '../../base/programs/run.ts'
import { parseRelease, type Release } from '../../base/release.ts'
import { decodeText, encodeLike } from '../../base/text/decode.ts'
import { readCourseFileBytes } from '../../course/load/files.ts'
import { findOwnCourseFolder } from '../../course/load/origin.ts'
import { boxSchema } from '../../course/schema/course.ts'
import { createHost } from '../../engines/host.ts'
import { readBoxMetadata } from '../../engines/vagrant/box-metadata.ts'
import { VagrantEngine } from '../../engines/vagrant/engine.ts'
import type { BoxProvider } from '../../engines/vagrant/providers.ts'
import { findDebianRelease } from '../../testbed/machines/release.ts'
import type { CommandHandler } from '../context.ts'

interface BuildOptions {
  readonly release?: `${Release}`
  readonly provider?: BoxProvider
  readonly out?: string
}

const checksumOf = async (file: string, signal: AbortSignal): Promise<string> => {
  const hash = createHash('sha256')
  for await (const chunk of createReadStream(file, { signal })) hash.update(chunk)
  return hash.digest('hex')
}

/** Runs `quorate box build`, which makes a box from the distribution's packages, for the local libvirt or as a file. */
export const build: CommandHandler<[BuildOptions]> = async (context, { provider = 'libvirt', ...options }) => {
  const release = options.release === undefined ? await findDebianRelease(context) : parseRelease(options.release)
  const engine = new VagrantEngine(createHost(runProgram), context.home)
  const texts = context.messages.cli.box
  if (provider === 'libvirt' && options.out === undefined) {
    const name = await engine.buildBox(release, context.job)
    if (context.json) context.printJson({ box: name })
    else context.print(texts.built({ name }))
    return 0
  }
  const file = options.out ?? `quorate-debian-${release}-${provider}.box`
  await engine.exportBox(release, provider, file, context.job)
  if (context.json) context.printJson({ box: file, sha256: await checksumOf(file, context.job.signal) })
  else context.print([texts.written({ file, release }), texts.inCourse(file)].join('\n'))
  return 0
}

interface AddOptions {
  readonly url: string
  readonly architecture?: 'amd64' | 'arm64'
}

/** Runs `quorate box add FILE --url URL`, which names a box in the course, so that each learner's `up` downloads it. */
export const add: CommandHandler<[string, AddOptions]> = async (context, file, { url, architecture }) => {
  const folder = context.courseFolder
  if (findOwnCourseFolder(folder) === undefined) throw callError('box-of-built-in', {})
  if (!boxSchema.shape.url.safeParse(url).success || !URL.canParse(url)) throw callError('box-url', { url })
  const course = join(folder, 'course.yaml')
  if (!existsSync(course)) throw callError('course-absent', { folder })
  requireSize(file, 'archive')
  const metadata = await readBoxMetadata(file, runProgram)
  const entry = boxSchema.safeParse({
    ...metadata,
    ...(architecture && { architecture }),
    url,
    sha256: await checksumOf(file, context.job.signal)
  })
  if (!entry.success) throw callError('box-file', { file, detail: `metadata.json: provider ${metadata.provider}` })
  const before = decodeText(readCourseFileBytes(course))
  await writeFileAtomic(course, encodeLike(before, addBoxToYaml({ file: course, text: before.text }, entry.data)))
  if (context.json) context.printJson({ course, ...entry.data })
  else context.print(context.messages.cli.box.added({ course, ...entry.data }))
  return 0
}
