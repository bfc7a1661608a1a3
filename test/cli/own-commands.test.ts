// The commands that a course prints work as they stand, with and without `quorate` on the PATH.

import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { planCommand } from '../../src/base/own-process/user-command.ts'
import { rootFolder } from '../../src/base/root.ts'
import { version } from '../../src/base/version.ts'
import { setCommandsInCourse, setInvocation, withOwnCommands, withPlainCommands } from '../../src/i18n/invocation.ts'
import { folderWith } from '../support/folder.ts'
import { environment, pathWithoutQuorate, program, quorate } from '../support/program.ts'
import { openTerminal } from '../tools/terminal.ts'

const newUser = () => {
  const HOME = folderWith({ '.bashrc': 'alias a=b' })
  return { HOME, QUORATE_HOME: join(HOME, 'state'), SHELL: '/bin/bash', PATH: pathWithoutQuorate, INIT_CWD: rootFolder }
}

describe('the commands in the texts of a course', () => {
  it('are rewritten in prose and for the lab host, and never for a controller', () => {
    setInvocation(() => 'npm start --')
    setCommandsInCourse(['status'])
    onTestFinished(() => {
      setInvocation(() => 'quorate')
      setCommandsInCourse([])
    })
    const text = (command: string) =>
      `Run \`${command} status\`.\n\n\`\`\`sh each\necho quorate status\n\`\`\`\n\n\`\`\`host\n${command} status\n\`\`\`\n`
    expect(withOwnCommands(text('quorate'))).toBe(text('npm start --'))
    expect(withPlainCommands('npm start -- status\nnpm start -- labs')).toBe('quorate status\nquorate labs')
  })

  it.each([
    ['in a clone', {}, 'npm start --'],
    ['in another folder', { INIT_CWD: '/' }, `node ${program}`],
    ['through a virtual machine', { QUORATE_LAUNCHER: 'npm.cmd start --' }, 'npm.cmd start --']
  ])('are those that work %s, in lessons and hints', async (_, variables, command) => {
    const user = { ...newUser(), ...variables }
    const { stdout: lesson } = await quorate(['read', 'lab-tour'], user)
    expect(lesson).toContain(`\n${command} snapshot save before-drill\n`)
    expect(lesson).not.toMatch(/(?:^|`)quorate /m)
    await quorate(['hint', 'lab-tour', 'rollback'], user)
    expect((await quorate(['hint', 'lab-tour', 'rollback'], user)).stdout).toContain(`\`${command} snapshot list\``)
  })

  it('stay plain in a handout, which others read', async () => {
    expect((await quorate(['read', 'lab-tour', '--handout'], newUser())).stdout).toContain('\nquorate snapshot list\n')
  })
})

describe('add-command', () => {
  it('gives new shells the command, and can be repeated', async () => {
    const user = newUser()
    for (const _ of [1, 2]) expect(await quorate(['add-command', '--yes'], user)).toMatchObject({ code: 0 })
    expect(readFileSync(join(user.HOME, '.bashrc'), 'utf8')).toMatch(/^alias a=b\n#.*\nexport PATH=.*\n$/)
    const env = { ...user, PATH: [dirname(process.execPath), user.PATH].join(delimiter) }
    const printed = execFileSync('bash', ['-c', '. ~/.bashrc; quorate --version'], { env, cwd: '/', encoding: 'utf8' })
    expect(printed).toContain(version)
  })

  it('replaces the link to a clone that was moved, and no other program', async () => {
    const user = newUser()
    const link = join(user.HOME, '.local', 'bin', 'quorate')
    mkdirSync(dirname(link), { recursive: true })
    symlinkSync('/moved/away', link)
    expect(await quorate(['add-command', '--yes'], user)).toMatchObject({ code: 0 })
    const other = { ...newUser(), HOME: folderWith({ '.local/bin/quorate': 'mine' }) }
    expect(await quorate(['add-command', '--yes'], other)).toMatchObject({ code: 2 })
    expect(readFileSync(join(other.HOME, '.local/bin/quorate'), 'utf8')).toBe('mine')
  })

  it.each([
    [{ PATH: '/usr/bin:/h/bin/', SHELL: '/bin/bash' }, 'linux', '/h/bin/quorate', undefined],
    [{ SHELL: '/bin/bash' }, 'darwin', '/h/.local/bin/quorate', '/h/.bash_profile'],
    [{ SHELL: '/bin/zsh' }, 'darwin', '/h/.local/bin/quorate', '/h/.zshrc'],
    [{ SHELL: '/usr/bin/fish' }, 'linux', '/h/.local/bin/quorate', '/h/.config/fish/config.fish'],
    [{ SHELL: '/bin/tcsh' }, 'linux', '/h/.local/bin/quorate', undefined]
  ] as const)('with %j on %s makes %s, and changes %s', (environment, platform, ...expected) => {
    const { link, startFile } = planCommand('/h', { environment, platform })
    expect([link, startFile?.path]).toEqual(expected)
  })

  it('is offered at the first start only, and a no changes nothing', async () => {
    const user = newUser()
    const start = () => {
      const terminal = openTerminal([program, 'start'], { columns: 100, rows: 30 }, { ...environment, ...user })
      onTestFinished(() => terminal.kill('SIGKILL'))
      return { ...terminal, shows: (wanted: string) => terminal.until((text) => text.includes(wanted), 30_000) }
    }
    const first = start()
    await first.shows('Add the command?')
    first.press('\r')
    await first.shows('Press Enter to go on')
    expect(first.text()).toMatch(/npm\s+start\s+--\s+add-command/)
    const second = start()
    await second.shows('Three controllers')
    expect(second.written()).not.toContain('Add the command?')
    expect([existsSync(join(user.HOME, '.local')), readFileSync(join(user.HOME, '.bashrc'), 'utf8')]).toEqual([
      false,
      'alias a=b'
    ])
  })
})

it('the list of labs says what opens a locked lab', async () => {
  expect((await quorate(['labs'], newUser())).stdout).toContain('To open haproxy, first pass: galera, pacemaker')
})
