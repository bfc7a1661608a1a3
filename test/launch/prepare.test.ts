import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, lstatSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'

/** A clone that npm prepares; its build only leaves a file. */
const clone = () => {
  const root = folderWith({
    'package.json': '{ "type": "module" }',
    'src/launch/run.js': `import { writeFileSync } from 'node:fs'\nwriteFileSync('built-by-' + process.argv[2], '')`
  })
  for (const file of ['prepare.js', 'child.js']) cpSync(`src/launch/${file}`, join(root, 'src/launch', file))
  return {
    root,
    isBuilt: () => existsSync(join(root, 'built-by-prepare')),
    prepare: (environment: NodeJS.ProcessEnv) =>
      spawnSync(process.execPath, [join(root, 'src/launch/prepare.js')], {
        env: { PATH: process.env['PATH'], npm_package_name: 'quorate', ...environment }
      }).status
  }
}

describe('the preparation of a package', () => {
  it('builds for a package and for a link', () => {
    for (const npm_package_resolved of ['/some/folder', 'null']) {
      const { prepare, isBuilt } = clone()
      expect(prepare({ npm_package_resolved })).toBe(0)
      expect(isBuilt()).toBe(true)
    }
  })

  it('does nothing after an install in a clone, nor for the link that npm makes before it packs a clone of its own', () => {
    const { prepare, isBuilt } = clone()
    expect(prepare({})).toBe(0)
    expect(prepare({ npm_package_resolved: 'null', _PACOTE_NO_PREPARE_: 'git+file:///some/folder' })).toBe(0)
    expect(isBuilt()).toBe(false)
  })

  it('makes room for the package where npm has put that link', () => {
    const { root, prepare } = clone()
    const prefix = folderWith({})
    const modules = join(prefix, 'lib/node_modules')
    mkdirSync(modules, { recursive: true })
    symlinkSync(root, join(modules, 'quorate'))
    const environment = { npm_config_global: 'true', npm_config_global_prefix: prefix }
    prepare({ ...environment, npm_package_resolved: 'null' })
    expect(lstatSync(join(modules, 'quorate')).isSymbolicLink()).toBe(true)
    prepare({ ...environment, npm_package_resolved: root })
    expect(readdirSync(join(modules, 'quorate'))).toEqual([])
    expect(existsSync(join(root, 'src/launch/prepare.js'))).toBe(true)
  })
})
