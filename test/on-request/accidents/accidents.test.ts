import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest'
import { environment, on, program, quorate, testPrefix, withControllers } from '../../support/program.ts'
import { openTerminal } from '../../tools/terminal.ts'
import { accidents } from './table.ts'

const node = 'controller2'
const prompt = /:~# /

const succeed = async (...args: string[]) => {
  const ran = await quorate(args)
  expect(ran, ran.stdout + ran.stderr).toMatchObject({ code: 0 })
  return ran
}

const openUi = () => {
  const terminal = openTerminal([program, 'memcached'], { columns: 200, rows: 50 }, environment)
  const close = async () => {
    terminal.kill('SIGTERM')
    await terminal.ended
  }
  onTestFinished(close)
  return { ...terminal, close, shows: (text: RegExp) => terminal.until((screen) => text.test(screen), 30_000) }
}

beforeAll(async () => {
  // An interrupted run leaves a damaged lab behind.
  await quorate(['destroy', '--yes'])
  await succeed('up', '--prefix', testPrefix)
  await succeed('solve', 'memcached')
  await succeed('snapshot', 'save', 'unharmed')
})

afterEach(async () => {
  expect((await succeed('snapshot', 'restore', 'unharmed', '--yes')).stderr).not.toContain('do not pass')
  expect((await succeed('up')).stderr).not.toContain(`${node}:`)
})

afterAll(() => quorate(['destroy', '--yes']))

it.each(accidents.map((one) => [one.name, one] as const))(
  'after %s, up, check and the UI explain it or work, and a rollback works',
  async (_, accident) => {
    await on(node, accident.script)
    if (accident.reboots) await withControllers((controllers) => controllers.stop([node], 'at-once'))

    const up = await quorate(['up'])
    expect.soft(up.code, up.stderr).toBe(accident.isUpRefused ? 3 : 0)
    if (accident.up) for (const text of [accident.up, / reset, or /]) expect.soft(up.stderr).toMatch(text)
    else expect.soft(up.stderr).not.toContain(node)

    const { code, stdout, stderr } = await quorate(['check', 'memcached'])
    expect.soft(code, stdout + stderr).toBe(accident.check ? 1 : 0)
    if (accident.check) expect.soft(stdout + stderr).toMatch(accident.check)

    const ui = openUi()
    await ui.shows(accident.ui ?? /Machine(?:\W+up){3}/)
    ui.press('2')
    await ui.shows(accident.shell ?? prompt)
    await ui.close()
  }
)

it('a removed package can be installed again, without a warning of debconf', async () => {
  await on(node, 'apt-get purge -y iproute2 openssh-server')
  const advice = /apt install .*/.exec((await succeed('packages', 'base')).stdout)?.[0]
  const shell = openTerminal([program, 'shell', node], { columns: 120, rows: 50 }, environment)
  await shell.until((screen) => prompt.test(screen), 90_000)
  shell.press(`${advice} -y && ip -V; exit\r`)
  expect(await shell.ended, shell.text()).toBe(0)
  expect(shell.written()).not.toContain('debconf:')
})

it('a controller that is off starts with one key', async () => {
  const ui = openUi()
  await ui.shows(/Machine(?:\W+up){3}/)
  ui.press('2')
  await ui.shows(prompt)
  ui.press('poweroff\r')
  await ui.shows(/by a shutdown/)
  await ui.shows(/is off/)
  ui.press('\r')
  await ui.shows(/controller2 is switched off\. Enter starts it/)
  ui.press('\r')
  await ui.shows(/Machine(?:\W+up){3}/)
  await ui.shows(/:~# {2}/)
  await ui.close()
})

it('a snapshot that does not boot can be left again', async () => {
  await on(node, 'rm /sbin/init')
  await succeed('snapshot', 'save', 'without-init')
  expect(await quorate(['snapshot', 'restore', 'without-init', '--yes'])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('controller2 does not start')
  })
})
