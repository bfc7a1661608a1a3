import { readFile } from 'node:fs/promises'
import * as z from 'zod'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { type BuildContext, type BuiltImage, ensureImage, removeOtherImages } from '../image/build.ts'
import { recipeProperty } from '../image/recipe.ts'
import type { LxdClient } from './client.ts'
import { EngineRefusal } from './errors.ts'
import { translateErrors } from './failure.ts'
import { madeBy, poolName, projectName } from './names.ts'
import { choosePoolSize } from './pool.ts'
import { waitForTasks } from './tasks.ts'
import {
  hasArchive,
  isArchiveName,
  isTemplateName,
  isTemplateReady,
  makeTemplate,
  nameTemplate,
  removeInstance,
  removeVolume
} from './template.ts'

export interface Preparation {
  readonly client: LxdClient
  readonly build: BuildContext
  /** The hash of the recipe names the image, the template and the archive. */
  readonly hash: string
  /** These hashes are of the present recipes of all releases. Images and templates of other recipes are removed. */
  readonly kept: readonly string[]
  /** Reads the free space where the engine keeps its disks. */
  readonly freeBytes: () => Promise<number>
}

/** This setting marks a project or a pool as Quorate's. */
const mark = { 'user.quorate': 'true' }

const markedSchema = z.object({ config: z.record(z.string(), z.string()).nullish() })

/** Tests whether a project or pool exists. @throws environment error `name-taken` if Quorate did not create it */
const isPresent = async (client: LxdClient, path: string, name: string): Promise<boolean> => {
  const found = await client.find(path)
  if (found === undefined) return false
  if (markedSchema.parse(found).config?.['user.quorate'] === undefined) throw environmentError('name-taken', { name })
  return true
}

/** Creates the project, which separates Quorate's images, profiles and volumes from those of other users. */
const ensureProject = async (client: LxdClient): Promise<void> => {
  if (await isPresent(client, `/1.0/projects/${projectName}`, projectName)) return
  await client.change('POST', '/1.0/projects', {
    name: projectName,
    description: madeBy,
    config: { 'features.images': 'true', 'features.profiles': 'true', 'features.storage.volumes': 'true', ...mark }
  })
}

const serverSchema = z.object({
  environment: z.object({ storage_supported_drivers: z.array(z.object({ Name: z.string() })).nullish() })
})

const ensurePool = async (
  { client, freeBytes }: Pick<Preparation, 'client' | 'freeBytes'>,
  job: Job
): Promise<void> => {
  if (await isPresent(client, `/1.0/storage-pools/${poolName}`, poolName)) return
  job.report({ step: 'create-pool' })
  const pool = (driver: string, config: Record<string, string>) =>
    client.change(
      'POST',
      '/1.0/storage-pools',
      { name: poolName, driver, description: madeBy, config: { ...config, ...mark } },
      job.signal
    )
  const { environment } = serverSchema.parse(await client.get('/1.0'))
  if (environment.storage_supported_drivers?.some(({ Name }) => Name === 'btrfs')) {
    try {
      await pool('btrfs', { size: String(choosePoolSize(await freeBytes())) })
      return
    } catch (error) {
      // Some containers have no loop devices. Plain folders work as well, but more slowly.
      if (!(error instanceof EngineRefusal)) throw error
    }
  }
  await pool('dir', {})
}

export const ensureProjectAndPool = async (
  preparation: Pick<Preparation, 'client' | 'freeBytes'>,
  job: Job
): Promise<void> => {
  await ensureProject(preparation.client)
  await ensurePool(preparation, job)
}

const imageSchema = z.object({ fingerprint: z.string(), properties: z.record(z.string(), z.string()).nullish() })

const imagesOf = async (client: LxdClient): Promise<{ fingerprint: string; recipe: string | undefined }[]> =>
  z
    .array(imageSchema)
    .parse(await client.get('/1.0/images?recursion=1'))
    .map(({ fingerprint, properties }) => ({ fingerprint, recipe: properties?.[recipeProperty] }))

/** Builds the body of an upload of several files (RFC 7578). */
const multipart = (boundary: string, parts: readonly { name: string; content: Buffer }[]): Buffer =>
  Buffer.concat([
    ...parts.flatMap(({ name, content }) => [
      Buffer.from(
        `--${boundary}\r\nContent-Disposition: form-data; name="${name}"; filename="${name}"\r\n` +
          'Content-Type: application/octet-stream\r\n\r\n'
      ),
      content,
      Buffer.from('\r\n')
    ]),
    Buffer.from(`--${boundary}--\r\n`)
  ])

const hasImage = async (client: LxdClient, hash: string): Promise<boolean> =>
  (await imagesOf(client)).some(({ recipe }) => recipe === hash)

const importImage = async (client: LxdClient, hash: string, image: BuiltImage, job: Job): Promise<void> => {
  if (await hasImage(client, hash)) return
  job.report({ step: 'import-image' })
  const [metadata, root] = await Promise.all([readFile(image.metadata), readFile(image.root)])
  const boundary = `quorate-${hash}`
  const body = multipart(boundary, [
    { name: 'metadata', content: metadata },
    { name: 'rootfs', content: root }
  ])
  await client.upload('/1.0/images', body, { 'Content-Type': `multipart/form-data; boundary=${boundary}` }, job.signal)
}

/** Waits for the tasks that an interrupted command has begun, because the engine refuses to begin them twice. */
const settle = (client: LxdClient, signal: AbortSignal): Promise<void> =>
  waitForTasks(client, ({ subjects }) => subjects.some((path) => /\/(?:template-|images|archive-)/.test(path)), signal)

const instanceSchema = z.object({ name: z.string(), config: z.record(z.string(), z.string()) })
const volumeSchema = z.object({ name: z.string(), used_by: z.array(z.string()).nullish() })

/** Removes images, templates and archives of outdated recipes that no controller uses. */
const removeOutdated = async (client: LxdClient, kept: readonly string[], signal: AbortSignal): Promise<void> => {
  const current = kept.map(nameTemplate)
  const instances = z.array(instanceSchema).parse(await client.get('/1.0/instances?recursion=1'))
  const baseOf = ({ config }: z.infer<typeof instanceSchema>): string | undefined => config['volatile.base_image']
  const usedImages = new Set(instances.filter(({ name }) => !isTemplateName(name)).map(baseOf))
  const outdated = instances.filter(
    (instance) =>
      isTemplateName(instance.name) &&
      !current.some(({ instance: name }) => name === instance.name) &&
      !usedImages.has(baseOf(instance))
  )
  for (const { name } of outdated) await removeInstance(client, name, signal)
  const volumes = z
    .array(volumeSchema)
    .parse(await client.get(`/1.0/storage-pools/${poolName}/volumes/custom?recursion=1`))
  for (const { name, used_by } of volumes) {
    const isOutdated = isArchiveName(name) && !current.some(({ archive }) => archive === name)
    if (isOutdated && (used_by ?? []).length === 0) await removeVolume(client, name, signal)
  }
  for (const { fingerprint, recipe } of await imagesOf(client)) {
    if (recipe !== undefined && !kept.includes(recipe) && !usedImages.has(fingerprint))
      await client.change('DELETE', `/1.0/images/${fingerprint}`, undefined, signal)
  }
}

/**
 * Creates the project, pool, image and template, if they are missing. The function can be interrupted at any point
 * and called again, because it keeps the complete parts and begins the rest again.
 */
export const prepareLxd = async (preparation: Preparation, job: Job): Promise<void> => {
  const { client, build, hash, kept } = preparation
  await translateErrors(async () => {
    await ensureProjectAndPool(preparation, job)
    if (!(await isTemplateReady(client, hash))) {
      const isArchiveKept = await hasArchive(client, hash)
      const image = isArchiveKept && (await hasImage(client, hash)) ? undefined : await ensureImage(build, hash, job)
      await settle(client, job.signal)
      if (image !== undefined) await importImage(client, hash, image, job)
      const run = 'socketPath' in client.target ? build.runProgram : undefined
      await makeTemplate(client, { hash, archiveFolder: isArchiveKept ? undefined : image?.archive, run }, job)
    }
    await removeOutdated(client, kept, job.signal)
    await removeOtherImages(build, kept)
  })
}
