import { existsSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { findLayerFaults, layers } from '../../src/dev/layers.ts'

const faultsOf = (path: string, ...specifiers: readonly string[]): readonly string[] =>
  findLayerFaults(path, specifiers.map((specifier, index) => `import { x${index} } from '${specifier}'\n`).join(''))

describe('an import', () => {
  it('against the direction is a fault that says why, and what is allowed', () => {
    expect(faultsOf('src/course/load/loader.ts', 'zod', '../../engine/engine.ts')).toEqual([
      'src/course/load/loader.ts:2: src/course may not import src/engine/engine.ts: it reads the course, and reaches no machine, and may import probe, quorum-model/scene.ts'
    ])
  })

  it.each([
    ['src/check/run.ts', '../engine/engine.ts'],
    ['src/engine/lxd/client.ts', '../../lab/store/home.ts'],
    ['src/lab/store/home.ts', '../inspect/health.ts'],
    ['src/lab/study/study.ts', '../../grade/score.ts'],
    ['src/tui/frame/ui.ts', '../shell/rows.ts'],
    ['src/tui/open.tsx', '../cli/main.ts'],
    ['src/i18n/en/cli.ts', '../../prove/verify.ts'],
    ['src/common/errors.ts', '../engine/engine.ts'],
    ['src/launch/run.js', '../common/errors.ts'],
    ['src/cli/main.ts', '../bin.ts'],
    ['src/cli/main.ts', '../dev/terminal.ts'],
    ['src/dev/svg.ts', '../../test/tui/window.ts']
  ])('is a fault in %s of %s', (path, specifier) => {
    expect(faultsOf(path, specifier)).toHaveLength(1)
  })

  it.each([
    ['src/check/run.ts', '../course/course.ts'],
    ['src/cli/main.ts', '../lab/store/home.ts'],
    ['src/lab/inspect/health.ts', '../store/manifest.ts'],
    ['src/lab/store/home.ts', './files.ts'],
    ['src/tui/App.tsx', './frame/ui.ts'],
    ['src/i18n/en/cli.ts', '../../prove/part.ts'],
    ['src/terminal/wrap.ts', '../i18n/messages.ts'],
    ['src/probe/systems/vip/vip.ts', '../../../common/topology.ts'],
    ['src/common/errors.ts', '../i18n/messages.ts'],
    ['src/launch/run.js', './node-version.js']
  ])('is none in %s of %s', (path, specifier) => {
    expect(faultsOf(path, specifier)).toEqual([])
  })

  it('cannot hide in a type, a re-export, an import at run time or several lines', () => {
    const text = [
      "import type { B } from '../engine/engine.ts'",
      "export * from '../engine/engine.ts'",
      "export const c = await import('../engine/engine.ts')",
      "import {\n  d\n} from '../engine/engine.ts'",
      "import '../engine/engine.ts'"
    ].join('\n')
    expect(findLayerFaults('src/course/planted.ts', text)).toHaveLength(5)
  })

  it.each([
    ['node:child_process', 'src/process/run.ts', 'src/lab/machines/setup.ts'],
    ['execa', 'src/process/run.ts', 'src/engine/vagrant/ssh.ts'],
    ['@lydell/node-pty', 'src/process/terminal.ts', 'src/tui/shell/deck.ts'],
    ['react', 'src/tui/lab/LabPanes.tsx', 'src/cli/main.ts'],
    ['react/jsx-runtime', 'src/tui/App.tsx', 'src/common/errors.ts'],
    ['ink', 'src/tui/App.tsx', 'src/terminal/paint.ts']
  ])('of %s is allowed in %s, and a fault in %s', (name, home, elsewhere) => {
    expect(faultsOf(home, name)).toEqual([])
    expect(faultsOf(elsewhere, name)).toHaveLength(1)
  })
})

describe('the table of layers', () => {
  it('has to have a line for every folder', () => {
    expect(faultsOf('src/lab/loose.ts')).toEqual([
      'src/lab/loose.ts: src/dev/layers.ts does not say what this folder may import'
    ])
    expect(faultsOf('src/new/file.ts')).toHaveLength(1)
  })

  it('names nothing that is not there', () => {
    const named = Object.entries(layers).flatMap(([name, { imports }]) => [name, ...imports])
    expect(named.filter((name) => !existsSync(`src/${name}`))).toEqual([])
  })

  it('lets no folder import one that may import it', () => {
    const names = Object.keys(layers)
    const below = (name: string): readonly string[] =>
      names.filter(
        (other) =>
          other !== name &&
          layers[name]?.imports.some((allowed) => other === allowed || other.startsWith(`${allowed}/`))
      )
    let left = names
    for (let before = 0; before !== left.length;) {
      before = left.length
      left = left.filter((name) => below(name).some((other) => left.includes(other)))
    }
    expect(left).toEqual([])
  })
})
