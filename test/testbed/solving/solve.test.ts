import { describe, expect, it, vi } from 'vitest'
import { listFactChecks } from '../../../src/course/course.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { readJournal } from '../../../src/progress/journal/journal.ts'
import { findDoneTasks } from '../../../src/progress/score/earned.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity } from '../../../src/progress/store/manifest.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { applySolution, solveForLearner } from '../../../src/testbed/solving/solve.ts'
import { silentJob } from '../../support/debian.ts'
import { folderWith } from '../../support/folder.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { Machines } from '../refusing.ts'

const course = await loadSharedCourse('labs')

describe('a solution that runs out of time in its second task', () => {
  it('says so, and is journalled for both tasks, so that neither earns points', async () => {
    const [home, manifest] = [locateHome({ QUORATE_HOME: folderWith({}) }), createManifest('lxd', '10.77')]
    const identity = getTestbedIdentity(manifest)
    const exec = async (_node: string, command: readonly string[]) => ({
      exitCode: command.at(-1) === '02-address.sh' ? 124 : 0,
      stdout: '',
      stderr: ''
    })
    const open = { home, manifest, controllers: { ...new Machines().bound(identity), exec } }
    const lab = requireCourseLab(course, 'memcached')
    const values = drawValues(course.file.variables, 'seed', identity.topology)
    await expect(solveForLearner(open, lab, values, silentJob, { onTask: () => undefined })).rejects.toThrow(
      'script-too-slow'
    )
    expect(await readJournal(home)).toMatchObject(
      lab.tasks.slice(0, 2).map(({ id }) => ({ event: 'solved', task: id }))
    )
  })
})

describe('a solution after some work by hand', () => {
  const lab = requireCourseLab(course, 'memcached')
  const [first = '', second = '', third = '', fourth = '', ...rest] = lab.tasks.map(({ id }) => id)

  it('leaves the own tasks alone, and puts one back without a loss of credit where it has overwritten it', async () => {
    const [home, manifest] = [locateHome({ QUORATE_HOME: folderWith({}) }), createManifest('lxd', '10.77')]
    const identity = getTestbedIdentity(manifest)
    const exec = async () => ({ exitCode: 0, stdout: '', stderr: '' })
    const open = { home, manifest, controllers: { ...new Machines().bound(identity), exec } }
    const values = drawValues(course.file.variables, 'seed', identity.topology)
    const own = { tasks: [first, third, fourth], isIntact: async (task: string) => task === third }
    expect(await solveForLearner(open, lab, values, silentJob, { own, onTask: () => undefined })).toEqual([
      second,
      fourth,
      ...rest
    ])
    const lines = await readJournal(home)
    const solved = lines.filter(({ event }) => event === 'solved')
    expect(solved).toMatchObject([second, ...rest].map((task) => ({ task })))
    expect(lines.filter(({ event }) => event === 'rebuilt')).toMatchObject([{ task: 'clients' }])
  })

  it('installs the tools of the lab, which the learner may have left out of a task that passes', async () => {
    const [home, manifest] = [locateHome({ QUORATE_HOME: folderWith({}) }), createManifest('lxd', '10.77')]
    const identity = getTestbedIdentity(manifest)
    const sent: string[] = []
    const exec = async (_node: string, command: readonly string[]) => {
      sent.push(command.join(' '))
      return { exitCode: 0, stdout: '', stderr: '' }
    }
    const open = { home, manifest, controllers: { ...new Machines().bound(identity), exec } }
    const values = drawValues(course.file.variables, 'seed', identity.topology)
    const own = { tasks: [first], isIntact: async () => true }
    const job = { ...silentJob, report: vi.fn() }
    expect(await solveForLearner(open, lab, values, job, { own, onTask: () => undefined })).not.toContain(first)
    expect(job.report).toHaveBeenCalledWith({ step: 'install-packages' })
    expect(sent.filter((command) => command.includes('install -y -qq python3-oslo.cache'))).toHaveLength(3)
  })

  it('does not take a task for done whose passing checks give no points', () => {
    const monitoring = requireCourseLab(course, 'monitoring')
    expect(
      findDoneTasks(
        monitoring,
        listFactChecks(monitoring).map(({ id }) => id)
      )
    ).toEqual(['pager'])
  })
})

describe('the solution of rabbitmq', () => {
  const lab = requireCourseLab(course, 'rabbitmq')
  const listScriptsWithoutStarts = async (tasks: typeof lab.tasks, isForStart: boolean) => {
    const [home, manifest] = [locateHome({ QUORATE_HOME: folderWith({}) }), createManifest('lxd', '10.77')]
    const identity = getTestbedIdentity(manifest)
    const names = new Set<string | undefined>()
    const exec = async (_node: string, command: readonly string[]) => {
      if (command.join().includes('SYSTEMD_OFFLINE=1')) names.add(command.at(-1))
      return { exitCode: 0, stdout: '', stderr: '' }
    }
    const open = { home, manifest, controllers: { ...new Machines().bound(identity), exec } }
    const values = drawValues(course.file.variables, 'seed', identity.topology)
    await applySolution(open, { ...lab, tasks }, values, silentJob, { isForStart })
    return [...names]
  }

  it('starts no broker before the task that forms the cluster, while a start is built', async () =>
    expect(await listScriptsWithoutStarts(lab.tasks, true)).toEqual(['01-install.sh', '02-cookie.sh', '03-address.sh']))

  it('starts the brokers in each task if the start ends before that task', async () =>
    expect(await listScriptsWithoutStarts(lab.tasks.slice(0, 3), true)).toEqual([]))

  it('starts the brokers in each task if a learner asks for the solution', async () =>
    expect(await listScriptsWithoutStarts(lab.tasks, false)).toEqual([]))
})
