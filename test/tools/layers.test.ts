import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { findLayerFaults, folderOrder } from './layers.ts'

const faultsOf = (path: string, ...specifiers: readonly string[]): readonly string[] =>
  findLayerFaults(path, specifiers.map((specifier, index) => `import { x${index} } from '${specifier}'\n`).join(''))

describe('an import', () => {
  it('that runs upward is a fault that names the allowed folders', () => {
    expect(faultsOf('src/render/html/page.ts', 'zod', '../../engines/engine.ts')).toEqual([
      'src/render/html/page.ts:2: may not import src/engines/engine.ts, because a folder imports only from the folders after it: render, base, i18n, launch'
    ])
  })

  it('between two folders is allowed in exactly one direction', () => {
    const folders = folderOrder.slice(1)
    for (const [index, upper] of folders.entries()) {
      for (const lower of folders.slice(index + 1)) {
        expect(faultsOf(`src/${upper}/one.ts`, `../${lower}/other.ts`, './own.ts')).toEqual([])
        expect(faultsOf(`src/${lower}/one.ts`, `../${upper}/other.ts`)).toHaveLength(1)
      }
    }
  })

  it.each(['../bin.ts', '../../test/tools/terminal.ts'])('of %s is a fault in the topmost folder, too', (specifier) => {
    expect(faultsOf('src/cli/main.ts', specifier)).toHaveLength(1)
  })

  it('cannot hide in a type, a re-export, an import at run time or several lines', () => {
    const text = [
      "import type { B } from '../engines/engine.ts'",
      "export * from '../engines/engine.ts'",
      "export const c = await import('../engines/engine.ts')",
      "import {\n  d\n} from '../engines/engine.ts'",
      "import '../engines/engine.ts'"
    ].join('\n')
    expect(findLayerFaults('src/course/planted.ts', text)).toHaveLength(5)
  })

  it.each([
    ['node:child_process', 'src/base/programs/run.ts', 'src/testbed/machines/setup.ts'],
    ['execa', 'src/base/programs/run.ts', 'src/engines/vagrant/ssh.ts'],
    ['@lydell/node-pty', 'src/base/programs/terminal.ts', 'src/tui/shell/deck.ts'],
    ['../base/programs/run.ts', 'src/engines/host.ts', 'src/checks/planted.ts'],
    ['../base/programs/run.ts', 'src/testbed/planted.ts', 'src/progress/planted.ts'],
    ['react', 'src/tui/lab/LabPanes.tsx', 'src/cli/main.ts'],
    ['react/jsx-runtime', 'src/tui/App.tsx', 'src/base/errors.ts'],
    ['ink', 'src/tui/App.tsx', 'src/render/terminal/paint.ts']
  ])('of %s is allowed in %s, and a fault in %s', (name, home, elsewhere) => {
    expect(faultsOf(home, name)).toEqual([])
    expect(faultsOf(elsewhere, name)).toHaveLength(1)
  })
})

describe('the order of the folders', () => {
  it('has exactly the entries of src', () => {
    expect(folderOrder.toSorted()).toEqual(readdirSync('src').toSorted())
  })

  it('makes a file in a new folder a fault', () => {
    expect(faultsOf('src/new/file.ts')).toEqual([
      'src/new/file.ts: its folder has no place in the order of test/tools/layers.ts'
    ])
  })
})
