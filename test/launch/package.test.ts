import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import manifest from '../../package.json' with { type: 'json' }
import lock from '../../package-lock.json' with { type: 'json' }
import { listProgramFiles } from '../../src/class/servers/program.ts'
import { isOnlyForAuthors } from '../../src/course/recordings.ts'
import { listRecipeFiles } from '../../src/engines/image/recipe.ts'

const listSchema = z.tuple([z.object({ files: z.array(z.object({ path: z.string() })) })])

/** The paths that npm would pack. No build runs first, so its output is not checked. */
const packedFiles = (): string[] => {
  const call = ['pack', '--dry-run', '--json', '--ignore-scripts']
  const list = execFileSync('npm', call, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
  return listSchema.parse(JSON.parse(list))[0].files.map(({ path }) => path)
}

const filesBelow = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))

describe('the package', () => {
  it('holds the course, what machines are made from and what starts it, and no sources, tests or recorded mistakes', async () => {
    const image = 'src/engines/image'
    const needed = [
      'LICENSE',
      'src/class/seats/session.sh',
      'src/class/seats/session.tmux.conf',
      'src/class/seats/session.exam.tmux.conf',
      'src/class/seats/session.tell.sh',
      'src/class/seats/session.watch.sh',
      'README.md',
      'README.zh-CN.md',
      'package.json',
      'Vagrantfile.tpl',
      manifest.bin.quorate,
      ...filesBelow('labs').filter((path) => !isOnlyForAuthors(path.slice('labs/'.length))),
      ...filesBelow('src/engines/vagrant/box'),
      ...filesBelow('src/engines/lxd/self-test').filter((path) => path.endsWith('.sh')),
      'src/engines/image/cached-apt-get.sh',
      'src/engines/lxd/grow-pool.sh',
      'src/engines/packages/fetch-on-controller.sh',
      'src/testbed/experiment/relay.py',
      'src/testbed/experiment/started-units.sh',
      'src/testbed/inspect/slow-machine.bash',
      'src/testbed/machines/emulated.sh',
      'src/testbed/machines/network-trial.pl',
      'src/testbed/solving/renew-files.sh',
      ...filesBelow('src/probes').filter((path) => !path.endsWith('.ts')),
      'src/cli/vm/lab-host.sh',
      ...(await listRecipeFiles(image)).map((file) => `${image}/${file}`)
    ]
    const packed = packedFiles()
    expect(packed).toEqual(expect.arrayContaining(needed))
    const others = packed.filter((path) => !needed.includes(path) && !path.startsWith('dist/'))
    expect(others.filter((path) => !/^src\/launch\/[\w-]+\.js$/.test(path))).toEqual([])
    expect(packed.filter((path) => path.endsWith('.map'))).toEqual([])
    const launcher = packed.filter((path) => path.startsWith('src/launch/'))
    const imported = launcher.flatMap(
      (path) => readFileSync(path, 'utf8').match(/(?<=(?:from |import\()'\.\/)[\w-]+\.js/g) ?? []
    )
    expect(launcher).toEqual(expect.arrayContaining(imported.map((file) => `src/launch/${file}`)))
  })

  it("gives the desks of a class each script that a learner's commands run", () => {
    const scripts = ['src/testbed', 'src/probes'].flatMap(filesBelow).filter((path) => !/\.tsx?$/.test(path))
    expect(listProgramFiles()).toEqual(expect.arrayContaining(scripts))
  })

  it('brings no other packages: the bundle has them', () => {
    expect(manifest).not.toHaveProperty('dependencies')
  })
})

describe('the packages of others', () => {
  it('have no install script that could run, but for those that are not needed and are denied', () => {
    const withScript = Object.entries(lock.packages).filter(([, entry]) => 'hasInstallScript' in entry)
    expect(withScript.map(([path]) => path)).toEqual(
      ['cpu-features', 'esbuild', 'ssh2'].map((name) => `node_modules/${name}`)
    )
    expect(manifest.allowScripts).toEqual({ 'cpu-features': false, esbuild: false, ssh2: false })
  })
})
