import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { nodeNames } from '../../src/base/topology.ts'
import { openEngine } from '../../src/engines/open.ts'
import { getSparePath } from '../../src/progress/store/files.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { stopHostServices } from '../../src/testbed/host-services/host-services.ts'
import { folderWith } from '../support/folder.ts'
import { begin, environment, program, quorate, testPrefix, withControllers } from '../support/program.ts'
import { wander } from '../testbed/wander/model.ts'
import { courseFolder, type System } from '../testbed/wander/system.ts'

const home = locateHome(environment)

/** About as many lines as a rollback prints. */
const mostLines = 12

const forgetLab = async () => {
  await quorate(['destroy', '--yes'])
  // An import refuses the backup of another student, and other tests hand in under other names.
  for (const file of [home.journal, getSparePath(home.journal), home.student]) await rm(file, { force: true })
}
afterAll(forgetLab)

const onAll = async (script: string) => {
  let printed: string[] = []
  await withControllers(async (controllers) => {
    const results = await Promise.all(nodeNames.map((node) => controllers.exec(node, ['bash', '-c', script])))
    expect(results).toMatchObject(nodeNames.map(() => ({ exitCode: 0 })))
    printed = results.map(({ stdout }) => stdout)
  })
  return printed
}

const newSystem = async (folder: string): Promise<System> => {
  await forgetLab()
  expect(await quorate(['up', '--prefix', testPrefix])).toMatchObject({ code: 0 })
  const out = await mkdtemp(join(folder, 'out-'))
  return {
    context: {
      home,
      courseFolder,
      program,
      command: 'quorate',
      engine: undefined,
      connect: (kind) => openEngine(kind, home)
    },
    quorate: (args, killAt) => {
      const more = args[0] === 'submit' ? ['--student', 's1', '--out', join(out, 'work.quorate')] : []
      const { child, done } = begin([...args, ...more, '--yes', '--course', courseFolder])
      let lines = 0
      child.stderr?.on('data', (text: string) => {
        lines += text.split('\n').length - 1
        // The model has one disk, and a kill between the three scripts of a task would leave different ones.
        if (killAt !== undefined && !/Solving/.test(text) && lines > killAt * mostLines) child.kill('SIGKILL')
      })
      return done
    },
    shell: async (script) => void (await onAll(script)),
    readDisk: async () => {
      const disks = await onAll('cd /srv/wander || exit 0; for file in $(ls); do echo "$file $(cat "$file")"; done')
      expect(new Set(disks).size, `the controllers are at one point in time: ${disks}`).toBe(1)
      return Object.fromEntries((disks[0]?.match(/.+/g) ?? []).map((line) => line.split(' ')))
    },
    pathOf: (name) => join(out, name),
    loseHome: async () => {
      await stopHostServices(home)
      // The other tests need the packages in the cache.
      for (const name of await readdir(home.folder))
        if (name !== 'cache') await rm(join(home.folder, name), { recursive: true, force: true })
    },
    countSubmissions: async () => (await readdir(out)).filter((name) => name.endsWith('.quorate')).length
  }
}

it('a learner who wanders on real controllers loses neither work nor points unasked', {
  timeout: 15 * 60_000 * Number(process.env['QUORATE_WANDER_RUNS'] ?? 1)
}, () => {
  const folder = folderWith({})
  return wander(() => newSystem(folder), { seed: 739, numRuns: 1, minLength: 15, endOnFailure: true })
})
