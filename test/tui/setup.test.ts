import { describe, expect, it } from 'vitest'
import { environmentError, Interrupted } from '../../src/base/errors.ts'
import type { Job } from '../../src/base/job.ts'
import type { DoctorFinding, DoctorFindingId } from '../../src/engines/engine.ts'
import { planSetup, type Survey } from '../../src/testbed/machines/setup-plan.ts'
import { key, Window, type WindowOptions } from './window.ts'

const finding = (id: DoctorFindingId, level: DoctorFinding['level'], fixable = false, detail = ''): DoctorFinding => ({
  id,
  level,
  fixable,
  detail
})

const surveyOf = (findings: readonly DoctorFinding[], lab: Parameters<typeof planSetup>[2]): Survey => ({
  engine: 'lxd',
  findings,
  plan: planSetup('lxd', findings, lab)
})

const bare = surveyOf(
  [
    finding('lxd.platform', 'ok', false, 'linux x64'),
    finding('lxd.packages', 'error', true, 'lxd lxcfs'),
    finding('lxd.daemon', 'error', true, 'lxd'),
    finding('lxd.image-tools', 'error', true, 'mmdebstrap squashfs-tools'),
    finding('lxd.disk', 'ok', false, '20.0 GiB'),
    finding('lxd.memory', 'ok', false, '6.0 GiB')
  ],
  'absent'
)
const ready = surveyOf([finding('lxd.image', 'ok')], 'running')
const stopped = surveyOf([finding('lxd.image', 'ok')], 'stopped')
const blocked = surveyOf([finding('lxd.memory', 'error', false, '1 GB')], 'absent')

const open = async (survey: Survey | undefined, options: WindowOptions = {}): Promise<Window> => {
  const window = await Window.open({ setup: 'ask', ...options })
  // The UI's first survey is answered here: it asks again.
  await window.shows(options.locale === 'zh-CN' ? '正在检查本机' : 'Examining this machine')
  if (survey !== undefined) window.answer(survey)
  // A key that comes before there is an answer is for nobody.
  if (survey === bare) await window.shows('Enter does all this.')
  return window
}

/** Something that goes on until a test ends it, or it is stopped. */
const held = () => {
  const end = Promise.withResolvers<void>()
  const begun: Job[] = []
  return {
    begun,
    end: () => end.resolve(),
    setUp: async (_survey: unknown, job: Job): Promise<undefined> => {
      begun.push(job)
      job.signal.addEventListener('abort', () => end.reject(new Interrupted()))
      await end.promise
    }
  }
}

describe('the first run of a user who is not root', () => {
  const asUser = surveyOf(
    bare.findings.map((one) => (one.fixable ? { ...one, needsRoot: true } : one)),
    'absent'
  )

  it('has one plan, and asks for the password once, also where the setup has to be tried again', async () => {
    const window = await open(asUser)
    const done: string[] = []
    window.asRoot = async () => void done.push('root')
    window.setUp = async () => {
      if (done.push('setup') === 2) throw environmentError('engine-busy', {})
      return []
    }
    await window.shows('Ask once for your password', 'Install packages', 'Enter does all this.')
    window.press(key.enter)
    await window.shows('has not answered in time')
    window.press(key.enter)
    await window.shows('The three controllers are running.')
    expect(done).toEqual(['root', 'setup', 'setup'])
  })
})

describe('a start after a power cut', () => {
  it('names the services that are not back, and the last snapshot', async () => {
    const window = await open(undefined)
    window.setUp = async () => [{ kind: 'restarted', failed: ['controller2: mariadb'], snapshot: 'galera/done' }]
    window.answer(stopped)
    await window.shows('restarted or lost power', 'controller2: mariadb', 'galera/done', 'Enter continues.')
  })
})

describe('the first run', () => {
  it('says what will be done and how large it is before it does anything', async () => {
    const window = await open(bare)
    await window.shows(
      'LXD runs the controllers, as containers.',
      'Install packages: lxd lxcfs mmdebstrap squashfs-tools. Up to 30 MB',
      /Build the image of a controller.*190 MB/,
      'Create and start three controllers',
      '○ Programs that the engine needs are missing',
      'Enter does all this.'
    )
  })

  it("shows the announcement of Windows' prompt for an administrator while the controllers are created", async () => {
    const work = held()
    const window = await open(bare)
    window.setUp = (survey, job) => {
      job.onAdministratorPrompt?.('add')
      job.report({ step: 'create-controllers', done: 0.1 })
      return work.setUp(survey, job)
    }
    window.press(key.enter)
    await window.shows('Creating the controllers', 'Windows may now ask for an administrator')
    work.end()
  })

  it('needs one key, shows in words what happens, and goes on into the course', async () => {
    const work = held()
    const window = await open(bare)
    window.setUp = work.setUp
    window.press(key.enter)
    await window.waitFor(() => work.begun.length === 1)
    await window.shows('Connecting to the engine', 'Ctrl-C interrupts.')
    const [job] = work.begun
    job?.report({ step: 'install-packages', done: 0.3 })
    await window.shows(/› Installing packages █+░+ 30%/, 'package manager of this machine')
    job?.report({ step: 'bootstrap-image', done: 0.1 })
    await window.shows('✔ Installing packages', '› Building the controller image', 'A Debian system is built')
    job?.report({ step: 'wait-for-controllers', done: 0.67 })
    await window.shows('› Waiting until the controllers are up')
    work.end()
    await window.shows('A course to look at', 'The three controllers are running.')
  })

  it('can be left out: the course is there without controllers', async () => {
    const window = await open(bare)
    window.press('q')
    await window.shows('A course to look at')
    const early = await open(undefined)
    early.press('q')
    await early.shows('A course to look at')
  })

  it('does not ask where everything was agreed to, or only controllers are to be started', async () => {
    for (const [survey, setup] of [
      [bare, 'agreed'],
      [stopped, 'ask']
    ] as const) {
      const work = held()
      const window = await open(undefined, { setup })
      window.setUp = work.setUp
      window.answer(survey)
      await window.waitFor(() => work.begun.length === 1)
      work.end()
      await window.shows('A course to look at')
    }
  })

  it('is over at once where the controllers run', async () => {
    const window = await open(ready)
    await window.shows('A course to look at', 'The three controllers are running.')
  })

  it('says what only the person can put right, and looks again', async () => {
    const window = await open(blocked)
    await window.shows('Quorate cannot.', '1 GB', 'Enter examines again.')
    window.survey = async () => ready
    window.press(key.enter)
    await window.shows('A course to look at')
  })

  it('says why it failed and what to do, and tries again', async () => {
    const window = await open(bare)
    window.setUp = async (_survey, job) => {
      job.report({ step: 'bootstrap-image', done: 0.4 })
      throw environmentError('image-build-failed', { program: 'mmdebstrap', detail: 'no route to host' })
    }
    window.press(key.enter)
    await window.shows(
      '✖ Building the controller image',
      'mmdebstrap failed (no route to host)',
      'Repeat the command',
      'Enter tries again.'
    )
    window.setUp = async () => undefined
    window.press(key.enter)
    await window.shows('A course to look at', 'The three controllers are running.')
  })

  it('says why the machine could not be looked at, and tries again', async () => {
    const window = await Window.open({ setup: 'ask' })
    await window.shows('Examining this machine')
    window.fail(environmentError('vagrant-missing', {}))
    await window.shows('Vagrant is not installed on this machine.', 'Enter tries again.')
    window.survey = async () => ready
    window.press(key.enter)
    await window.shows('A course to look at')
  })

  it('is interrupted by Ctrl-C and begun again by Enter, or left', async () => {
    const work = held()
    const window = await open(bare)
    window.setUp = work.setUp
    window.press(key.enter)
    await window.waitFor(() => work.begun.length === 1)
    window.press(key.ctrlC)
    await window.shows('Interrupted.', 'Enter tries again.')
    const again = held()
    window.setUp = again.setUp
    window.press(key.enter)
    await window.waitFor(() => again.begun.length === 1 && !window.screen.text.includes('Interrupted.'))
    window.press(key.ctrlC)
    await window.shows('Interrupted.')
    window.press('q')
    await window.shows('A course to look at')
  })
})

describe('the setup by its key', () => {
  it('shows what is there, also where nothing is to be done', async () => {
    const window = await Window.open({ lab: 'quorum' })
    window.survey = async () => ready
    await window.shows('Debian runs here')
    window.press('u')
    await window.shows('Nothing is left to do', 'The controller image and its template are ready.')
    window.press(key.enter)
    await window.shows('Debian runs here')
  })

  it('brings back a lab whose controllers were stopped', async () => {
    const window = await Window.open({ lab: 'quorum' })
    window.unreachable = environmentError('controllers-not-running', { nodes: 'controller1' })
    window.survey = async () => stopped
    await window.shows('Not running: controller1.')
    window.press('u')
    await window.shows('Start the three controllers.')
    window.unreachable = undefined
    window.press(key.enter)
    await window.shows('The three controllers are running.', '○ Debian runs here')
  })
})

describe.each([
  { columns: 80, rows: 24 },
  { columns: 120, rows: 36 },
  { columns: 60, rows: 16 }
])('a window of $columns x $rows', (size) => {
  it.each(['en', 'zh-CN'] as const)('holds the whole setup, in %s', async (locale) => {
    const zh = locale === 'zh-CN'
    const window = await open(undefined, { size, locale })
    const { screen } = window
    const scrolled = screen.scrolled
    const holds = (): void => {
      expect([screen.overflows, screen.scrolled]).toEqual([false, scrolled])
    }
    window.answer(bare)
    // The decision can be taken without scrolling.
    await window.shows('mmdebstrap', '190', '105', zh ? 'Enter 开始' : 'Enter does all this.')
    holds()
    window.press(key.end)
    await window.shows('6.0 GiB')
    holds()
    window.press('?')
    await window.shows(zh ? '全部按键' : 'all keys')
    holds()
    window.press('x')
    const work = held()
    window.setUp = work.setUp
    window.press(key.enter)
    await window.waitFor(() => work.begun.length === 1)
    for (const step of [
      'install-packages',
      'start-daemon',
      'create-pool',
      'bootstrap-image',
      'collect-archive'
    ] as const)
      work.begun[0]?.report({ step, done: 0.5 })
    for (const step of ['import-image', 'prepare-template', 'create-networks', 'create-controllers'] as const)
      work.begun[0]?.report({ step })
    await window.shows(zh ? '› 正在创建控制节点' : '› Creating the controllers')
    holds()
    window.press(key.ctrlC)
    await window.shows(zh ? 'Enter 重试' : 'Enter tries again.')
    holds()
  })
})
