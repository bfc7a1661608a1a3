import { existsSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { findLayerFaults, layers } from './layers.ts'

const faultsOf = (path: string, ...specifiers: readonly string[]): readonly string[] =>
  findLayerFaults(path, specifiers.map((specifier, index) => `import { x${index} } from '${specifier}'\n`).join(''))

describe('an import', () => {
  it('against the direction is a fault that says why, and what is allowed', () => {
    expect(faultsOf('src/course/load/loader.ts', 'zod', '../../engine/engine.ts')).toEqual([
      'src/course/load/loader.ts:2: src/course may not import src/engines/engine.ts: it reads the course, and reaches no machine, and may import probe, quorum-model/scene.ts'
    ])
  })

  it.each([
    ['src/checks/judge/run.ts', '../engine/engine.ts'],
    ['src/engines/lxd/client.ts', '../../lab/store/home.ts'],
    ['src/progress/store/home.ts', '../inspect/health.ts'],
    ['src/progress/study/study.ts', '../../grade/score.ts'],
    ['src/tui/frame/ui.ts', '../shell/rows.ts'],
    ['src/tui/open.tsx', '../cli/main.ts'],
    ['src/i18n/en/cli.ts', '../../prove/verify.ts'],
    ['src/base/errors.ts', '../engine/engine.ts'],
    ['src/launch/run.js', '../common/errors.ts'],
    ['src/cli/main.ts', '../bin.ts'],
    ['src/cli/main.ts', '../dev/terminal.ts'],
    ['test/tools/svg.ts', '../../test/tui/window.ts']
  ])('is a fault in %s of %s', (path, specifier) => {
    expect(faultsOf(path, specifier)).toHaveLength(1)
  })

  it.each([
    ['src/checks/judge/run.ts', '../course/course.ts'],
    ['src/cli/main.ts', '../lab/store/home.ts'],
    ['src/testbed/inspect/health.ts', '../store/manifest.ts'],
    ['src/progress/store/home.ts', './files.ts'],
    ['src/tui/App.tsx', './frame/ui.ts'],
    ['src/i18n/en/cli.ts', '../../prove/part.ts'],
    ['src/render/terminal/wrap.ts', '../i18n/messages.ts'],
    ['src/probes/systems/vip/vip.ts', '../../../common/topology.ts'],
    ['src/base/errors.ts', '../i18n/messages.ts'],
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
    ['node:child_process', 'src/base/programs/run.ts', 'src/testbed/machines/setup.ts'],
    ['execa', 'src/base/programs/run.ts', 'src/engines/vagrant/ssh.ts'],
    ['@lydell/node-pty', 'src/base/programs/terminal.ts', 'src/tui/shell/deck.ts'],
    ['react', 'src/tui/lab/LabPanes.tsx', 'src/cli/main.ts'],
    ['react/jsx-runtime', 'src/tui/App.tsx', 'src/base/errors.ts'],
    ['ink', 'src/tui/App.tsx', 'src/render/terminal/paint.ts']
  ])('of %s is allowed in %s, and a fault in %s', (name, home, elsewhere) => {
    expect(faultsOf(home, name)).toEqual([])
    expect(faultsOf(elsewhere, name)).toHaveLength(1)
  })
})

describe('the table of layers', () => {
  it('has to have a line for every folder', () => {
    expect(faultsOf('src/testbed/loose.ts')).toEqual([
      'src/testbed/loose.ts: test/tools/layers.ts does not say what this folder may import'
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
