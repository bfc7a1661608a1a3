import { execFileSync } from 'node:child_process'
import { appendFile, cp, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { releases } from '../../../src/base/release.ts'
import {
  basePackages,
  buildImageMetadata,
  findArchitecture,
  getBootstrapArgs,
  hashRecipe,
  listLabPackages
} from '../../../src/engines/image/recipe.ts'
import { keys } from '../../../src/engines/lxd/names.ts'

const recipe = fileURLToPath(new URL('../../../src/engines/image', import.meta.url))
const amd64 = { debian: 'amd64', engine: 'x86_64' } as const
const target = { architecture: amd64, release: 13 } as const

let folder: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'recipe-'))
  await cp(recipe, folder, { recursive: true })
})

afterEach(() => rm(folder, { recursive: true }))

const hooks = ['libraries.sh', 'collect.sh', 'customize.sh']

const filesOf = async (tree: string): Promise<string[]> =>
  (await readdir(join(folder, tree), { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))

describe('hashRecipe', () => {
  it('does not depend on the folder', async () => {
    const hash = await hashRecipe(folder, target)
    expect(hash).toMatch(/^[0-9a-f]{12}$/)
    expect(await hashRecipe(recipe, target)).toBe(hash)
  })

  it('changes with every file that decides the image', async () => {
    const files = [
      ...hooks.map((hook) => join(folder, hook)),
      ...(await filesOf('rootfs')),
      ...(await filesOf('templates'))
    ]
    const seen = new Set([await hashRecipe(folder, target)])
    for (const file of files) {
      await appendFile(file, '\n')
      seen.add(await hashRecipe(folder, target))
    }
    expect(seen.size).toBe(files.length + 1)
  })

  it('changes with a file that is added or renamed, with the architecture and with the release', async () => {
    const before = await hashRecipe(folder, target)
    await writeFile(join(folder, 'rootfs', 'etc', 'new'), '')
    const added = await hashRecipe(folder, target)
    await rename(join(folder, 'rootfs', 'etc', 'new'), join(folder, 'rootfs', 'etc', 'renamed'))
    const renamed = await hashRecipe(folder, target)
    const arm64 = await hashRecipe(folder, { ...target, architecture: { debian: 'arm64', engine: 'aarch64' } })
    const older = await hashRecipe(folder, { ...target, release: 12 })
    expect(new Set([before, added, renamed, arm64, older]).size).toBe(5)
  })

  it('does not change with other files beside the recipe', async () => {
    const before = await hashRecipe(folder, target)
    await writeFile(join(folder, 'build.ts'), 'export {}')
    expect(await hashRecipe(folder, target)).toBe(before)
  })
})

describe('the recipe', () => {
  it.each(releases)('does not install packages that a lab installs on Debian %i', (release) => {
    expect(basePackages.filter((name) => listLabPackages(release).includes(name))).toEqual([])
    const include = getBootstrapArgs({ recipe: '', archive: '', root: '' }, release, []).find((argument) =>
      argument.startsWith('--include=')
    )
    for (const service of ['chrony', 'memcached', 'mariadb-server', 'rabbitmq-server', 'corosync', 'haproxy'])
      expect(include).not.toContain(service)
  })

  it('names no mirror', () => {
    expect(getBootstrapArgs({ recipe: '', archive: '', root: '' }, 13, []).join(' ')).not.toContain('://')
  })

  it('writes its templates when a machine is created or copied, never at a start', async () => {
    const metadata = buildImageMetadata(target, 'hash', new Date(0)) as {
      templates: Record<string, { when: string[]; template: string }>
    }
    const present = await readdir(join(recipe, 'templates'))
    for (const { when, template } of Object.values(metadata.templates)) {
      expect(when).toEqual(['create', 'copy'])
      expect(present).toContain(template)
    }
    expect(Object.keys(metadata.templates)).toContain('/etc/machine-id')
  })

  it('uses only keys in its templates that are set on every controller', async () => {
    const texts = await Promise.all(
      (await readdir(join(recipe, 'templates'))).map((name) => readFile(join(recipe, 'templates', name), 'utf8'))
    )
    const asked = texts.flatMap((text) => [...text.matchAll(/config_get\("([^"]*)"/g)].map(([, key]) => key))
    expect(asked.length).toBeGreaterThan(3)
    expect(Object.values(keys)).toEqual(expect.arrayContaining(asked))
  })

  it.skipIf(process.platform === 'win32')('has valid hooks for a POSIX shell', () => {
    for (const hook of hooks) execFileSync('sh', ['-n', join(recipe, hook)])
  })

  it('supports the architectures that have an image', () => {
    expect(findArchitecture('x64')).toEqual(amd64)
    expect(findArchitecture('arm64')?.engine).toBe('aarch64')
    expect(findArchitecture('ppc64')).toBeUndefined()
  })
})
