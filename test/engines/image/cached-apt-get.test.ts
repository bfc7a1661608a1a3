import { hash } from 'node:crypto'
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import { describe, expect, it } from 'vitest'
import { recipeFolder } from '../../../src/engines/image/recipe.ts'
import { folderWith } from '../../support/folder.ts'
import { skippedFor } from '../../support/programs.ts'

const content = (name: string): string => `the package ${name}`

const entry = (name: string): string => `Package: ${name}
Version: 1:1
Architecture: all
Filename: ./${name}.deb
Size: ${content(name).length}
SHA256: ${hash('sha256', content(name))}

`

const fileOf = (name: string): string => `${name}_1%3a1_all.deb`

/** A real apt with a mirror of two packages, in a folder. */
const newApt = async () => {
  const folder = folderWith({
    'mirror/Packages': entry('first') + entry('second'),
    'mirror/first.deb': content('first'),
    'mirror/second.deb': content('second'),
    'root/var/lib/dpkg/status': ''
  })
  const file = (name: string): string => join(folder, name)
  const archives = file('root/var/cache/apt/archives')
  for (const name of ['etc/apt', 'var/lib/apt/lists/partial', 'var/cache/apt'])
    mkdirSync(file(`root/${name}`), { recursive: true })
  writeFileSync(file('root/etc/apt/sources.list'), `deb [trusted=yes] copy:${file('mirror')} ./\n`)
  const status = file('root/var/lib/dpkg/status')
  writeFileSync(file('apt.conf'), `Dir "${file('root')}"; Dir::State::status "${status}"; APT::Sandbox::User "root";\n`)
  const env = {
    APT_CONFIG: file('apt.conf'),
    LC_ALL: 'C.UTF-8',
    QUORATE_PATH: process.env['PATH'] ?? '',
    QUORATE_DOWNLOADS: file('downloads')
  }
  const apt = (...args: string[]) => execa('sh', [join(recipeFolder, 'cached-apt-get.sh'), ...args], { env })
  const packages = (): string[] => globSync('*.deb', { cwd: archives })
  await apt('update')
  /** @returns the content of the packages that a new root gets */
  const build = async (...names: string[]): Promise<string[]> => {
    for (const name of packages()) rmSync(join(archives, name))
    await apt('install', '--yes', '--download-only', ...names)
    return packages().map((name) => readFileSync(join(archives, name), 'utf8'))
  }
  return { file, build }
}

describe('the apt-get of a build', skippedFor(!existsSync('/usr/bin/apt-get') && 'They need apt.'), () => {
  it('fetches no package twice, and gives the root only what it asks for', async () => {
    const { file, build } = await newApt()
    await build('first', 'second')
    rmSync(file('mirror'), { recursive: true })
    expect(await build('first')).toEqual([content('first')])
  })

  it('keeps what it has fetched before a failure', async () => {
    const { file, build } = await newApt()
    rmSync(file('mirror/second.deb'))
    await expect(build('first', 'second')).rejects.toThrow('Failed to fetch')
    rmSync(file('mirror/first.deb'))
    expect(await build('first')).toEqual([content('first')])
  })

  it('fetches a damaged package again, although its size is right', async () => {
    const { file, build } = await newApt()
    await build('first')
    writeFileSync(file(`downloads/${fileOf('first')}`), content('first').toUpperCase())
    expect(await build('first')).toEqual([content('first')])
  })
})
