import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { rootFolder } from '../../../src/base/root.ts'
import { bundle } from '../../../src/launch/bundle.ts'
import { appendJournal } from '../../../src/progress/journal/journal.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { ensureLearner } from '../../../src/progress/store/learner.ts'
import { createManifest, writeManifest } from '../../../src/progress/store/manifest.ts'
import { openStudy } from '../../../src/progress/study/study.ts'
import type { SoakReport } from '../../tui/soak.ts'

const machine = { machineId: 'a', hostName: 'b', services: [], health: {} }

/** A home of somebody who passed everything: all labs are open. The course was read before, as it was on most days. */
const prepareHome = async (folder: string): Promise<void> => {
  const home = locateHome({ QUORATE_HOME: folder })
  const machines = { controller1: machine, controller2: machine, controller3: machine }
  const untouched = { name: 'untouched', key: 'untouched', createdAt: new Date().toISOString(), machines }
  await ensureLearner(home)
  await writeManifest(home, { ...createManifest('lxd', '10.77'), snapshots: [untouched] })
  const { course } = await openStudy(home, join(rootFolder, 'labs'))
  await appendJournal(home, ...course.labs.map(({ id }) => ({ event: 'passed', lab: id }) as const))
  await appendJournal(home, { event: 'opened', lab: 'galera' })
}

/** Keeps a UI open for so many minutes, so many times, speeded up, in a process of its own; its memory after each. */
export const soak = async (minutes: number, times: number): Promise<readonly SoakReport[]> => {
  const home = await mkdtemp(join(tmpdir(), 'quorate-soak-'))
  await prepareHome(home)
  // Within this folder, for what the bundle leaves out to be found.
  const folder = join(rootFolder, '.cache', 'soak')
  await bundle('test/tui/soak.ts', folder)
  const argv = ['--expose-gc', join(folder, 'soak.js'), home, String(minutes), String(times)]
  const child = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'inherit'] })
  const [[exitCode], lines] = await Promise.all([once(child, 'exit'), text(child.stdout)])
  await rm(home, { recursive: true, force: true, maxRetries: 5 })
  if (exitCode !== 0) throw new Error(`the soak ended with ${exitCode}`)
  return lines
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
}
