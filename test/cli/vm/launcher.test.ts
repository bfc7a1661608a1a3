import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../../support/folder.ts'
import { program } from '../../support/program.ts'
import { computerWith } from './computer.ts'

/** The user's commands run here, with the real program. Those of root, and those that would make controllers, are left out. */
const inside = `as=$1; shift
export PATH="$STAND_IN:${process.env['PATH']}" HOME=$STAND_IN/inside
[ "$as" = user ] || exit "$(cat "$STAND_IN/root-fails" 2>/dev/null || echo 0)"
case " $* " in *' up '*) exit 0 ;; esac
mkdir -p "$HOME/tmp"; cd "$HOME/tmp"
unset QUORATE_VM QUORATE_HOME XDG_DATA_HOME
exec "$@"`

/**
 * Packing takes seconds; `npm run test:hosts` does it. npm 10 runs `prepare` in spite of `--ignore-scripts`, and an installed
 * package lacks the file for that.
 */
const npm10 = `PATH='${process.env['PATH']}'
if grep -q '"prepare"' "$6/package.json"; then echo 'Cannot find module prepare.js' >&2; exit 1; fi
: >"$5/quorate.tgz"`

const newComputer = (kind: 'lima' | 'wsl') => {
  const computer = computerWith(kind, folderWith({}), ['/bin/sh', '-c', inside, 'sh'])
  computer.addProgram('quorate', `exec '${process.execPath}' '${program}' "$@"`)
  computer.addProgram('bin/npm', npm10)
  const { file } = computer
  return {
    ...computer,
    write: (name: string, content: string): void => {
      mkdirSync(dirname(file(name)), { recursive: true })
      writeFileSync(file(name), content)
    },
    read: (name: string): string => readFileSync(file(name), 'utf8')
  }
}

const homeInside = 'inside/.local/share/quorate'

const hasInstalled = (calls: readonly string[]): boolean => calls.some((call) => call.includes('sh /root/lab-host.sh'))

describe.each(['lima', 'wsl'] as const)('the launcher with %s', { timeout: 300_000 }, (kind) => {
  it('makes the machine once, shows each call, and takes the progress in and out again', async () => {
    const { quorate, calls, file } = newComputer(kind)
    await quorate('hint', 'ntp')
    expect(calls()).toEqual([])
    const before = readFileSync(file('home/journal.jsonl'), 'utf8')

    const made = await quorate('up')
    expect(made, made.stderr).toMatchObject({ code: 0 })
    expect(made.stderr).toMatch(
      /Make a machine named quorate.*\$ (limactl create|wsl.exe --install).*lab-host.sh.*--yes up/s
    )
    expect(hasInstalled(calls())).toBe(true)

    expect(JSON.parse((await quorate('hint', 'ntp', '--json')).stdout)).toMatchObject({ rung: 2 })
    expect(hasInstalled(calls())).toBe(false)

    expect(await quorate('vm', 'remove', '--yes')).toMatchObject({ code: 0 })
    expect(existsSync(file('state'))).toBe(false)
    const after = readFileSync(file('home/journal.jsonl'), 'utf8')
    expect(after.startsWith(before) && after.length > before.length).toBe(true)
  })

  it('brings a submission out, passes exit codes on, and starts a machine that was stopped', async () => {
    const { quorate, file } = newComputer(kind)
    await quorate('up')
    expect(await quorate('vm', 'stop')).toMatchObject({ code: 0 })
    const submission = file("ada's work.quorate")
    const submitted = await quorate('submit', 'concepts', '--student', 'ada', `--out=${submission}`, '--yes')
    expect(submitted, submitted.stderr).toMatchObject({ code: 0 })
    expect(JSON.parse((await quorate('regrade', submission, '--json')).stdout).submissions).toHaveLength(1)
    expect(await quorate('read', 'no-such-lab')).toMatchObject({ code: 2 })
  })

  it('exports out of the machine, and imports into that of another computer', async () => {
    const [first, second] = [newComputer(kind), newComputer(kind)]
    await Promise.all([first.quorate('up'), second.quorate('up')])
    await first.quorate('hint', 'ntp')
    const file = first.file("ada's backup")
    expect(JSON.parse((await first.quorate('export', file, '--json')).stdout)).toMatchObject({ file })
    // It would overwrite the only backup.
    expect(await second.quorate('export', file)).toMatchObject({ code: 2 })
    expect(await second.quorate('import', file, '--yes')).toMatchObject({ code: 0 })
    for (const name of ['journal.jsonl', 'learner.json', 'signing-key.json'])
      expect(second.read(`${homeInside}/${name}`)).toBe(first.read(`${homeInside}/${name}`))
  })

  it('takes the remembered course along', async () => {
    const { quorate, calls, write, file } = newComputer(kind)
    write('spring/course.yaml', '{ extends: built-in, id: spring, title: Spring, labs: [concepts] }')
    await quorate('course', 'use', file('spring'))
    await quorate('up')
    expect(calls().join('\n')).toMatch(/tar -x.*QUORATE_COURSE_SOURCE=\S+spring .*--course \/srv\/quorate-course up/s)
  })

  it('names the call that has failed, and goes on from there', async () => {
    const { quorate, calls, file } = newComputer(kind)
    writeFileSync(file('root-fails'), '100')
    expect(await quorate('up')).toMatchObject({ code: 3, stderr: expect.stringContaining('This call failed') })
    rmSync(file('root-fails'))
    calls()
    expect(await quorate('up')).toMatchObject({ code: 0 })
    const made = calls()
    expect(made.filter((call) => /^(create|--install)/.test(call))).toEqual([])
    expect(hasInstalled(made)).toBe(true)
  })

  it('makes nothing with a version that is too old, and says how to get a newer one', async () => {
    const { quorate, calls, file } = newComputer(kind)
    writeFileSync(file('version'), '1.2.10')
    for (const command of ['up', 'doctor']) {
      const { code, stdout, stderr } = await quorate(command)
      expect(code).toBe(3)
      expect(stdout + stderr).toMatch(/has 1\.2\.10.*(lima-vm\.io|wsl --update)/)
    }
    expect(new Set(calls())).toEqual(new Set(['--version']))
  })
})

describe('the launcher', { timeout: 300_000 }, () => {
  it('asks for a restart of Windows where WSL has only installed itself', async () => {
    const { quorate, file } = newComputer('wsl')
    writeFileSync(file('needs-restart'), '')
    expect(await quorate('up')).toMatchObject({ code: 3, stderr: expect.stringContaining('restart Windows') })
  })

  it('starts a machine of Lima again that a crash has left broken', async () => {
    const { quorate, file } = newComputer('lima')
    await quorate('up')
    writeFileSync(file('state'), 'Broken')
    expect(await quorate('labs')).toMatchObject({ code: 0 })
  })

  it('names a way without the list of distributions where WSL cannot fetch that, and takes that machine over', async () => {
    const { quorate, write, file, environment } = newComputer('wsl')
    write('offline', '')
    const failed = await quorate('up')
    expect(failed.code).toBe(3)
    const advised = /wsl (--install --from-file .*?)\. Then/.exec(failed.stderr)?.[1] ?? failed.stderr
    execFileSync(file('bin/wsl.exe'), advised.split(' '), { env: environment })
    expect(await quorate('up')).toMatchObject({ code: 0, stderr: expect.stringContaining('lab-host.sh') })
  })

  it('keeps WSL running without a window that somebody could close', async () => {
    const { quorate, file, read } = newComputer('wsl')
    await quorate('up')
    await expect.poll(() => read('calls'), { timeout: 60_000 }).toContain('quorate-keeper')
    expect(existsSync(file('window'))).toBe(false)
  })

  it("looks at the computer's own disk, which the machine cannot see", async () => {
    const { quorate, write, file } = newComputer('wsl')
    write('free-disk', '5')
    for (const command of ['doctor', 'up']) {
      const { code, stdout, stderr } = await quorate(command)
      expect([code, stdout + stderr]).toEqual([3, expect.stringMatching(/Only 5 GB.*12 GB/)])
    }
    expect(existsSync(file('state'))).toBe(false)
    write('free-disk', '12')
    expect(await quorate('up')).toMatchObject({ code: 0, stderr: expect.not.stringContaining('Only') })
    write('free-disk', '2.5')
    expect(await quorate('labs')).toMatchObject({ code: 0, stderr: expect.stringContaining('Only 2.5 GB') })
  })

  it('brings out a submission that has the default name', async () => {
    const { quorate, file, environment } = newComputer('lima')
    await quorate('up')
    cpSync('test/fixtures/released/state-1', file(homeInside), { recursive: true })
    const call = [program, 'submit', 'concepts', '--student', 'ada', '--yes']
    execFileSync(process.execPath, call, { env: environment, cwd: file(''), stdio: 'pipe' })
    expect(globSync('**/*.quorate', { cwd: file('') })).toEqual(['ada-concepts.quorate'])
  })

  it('leaves a call with --engine vagrant on this computer', async () => {
    const { quorate, calls } = newComputer('lima')
    await quorate('up')
    calls()
    expect(await quorate('--engine', 'vagrant', 'labs')).toMatchObject({ code: 0 })
    expect(calls()).toEqual([])
  })
})

describe('vm remove', { timeout: 300_000 }, () => {
  it('keeps the recordings of drills, from which their points come, and gives them to the next machine', async () => {
    const { quorate, write, read, file } = newComputer('lima')
    await quorate('up')
    const [name, recording] = ['drills/recordings/0123abcd.json', JSON.stringify({ notes: '脑裂'.repeat(50_000) })]
    write(`${homeInside}/${name}`, recording)
    expect(await quorate('vm', 'remove', '--yes')).toMatchObject({ code: 0 })
    rmSync(file('inside'), { recursive: true })
    await quorate('up')
    expect(read(`${homeInside}/${name}`)).toBe(recording)
  })

  it('joins its journal with one that has grown on this computer meanwhile', async () => {
    const { quorate, read } = newComputer('lima')
    await quorate('labs')
    await quorate('up')
    await quorate('hint', 'ntp')
    await quorate('--engine', 'vagrant', 'hint', 'memcached')
    await quorate('vm', 'remove', '--yes')
    expect(read('home/journal.jsonl')).toMatch(/"hint","lab":"ntp".*"hint","lab":"memcached"/s)
  })

  it.each([`${homeInside}/class/class.json`, 'inside/last term/class/class-0123abcd.json'])(
    'refuses while the machine has %s',
    async (record) => {
      const { quorate, write, file } = newComputer('lima')
      await quorate('up')
      write(record, '{}')
      const refused = await quorate('vm', 'remove', '--yes')
      expect(refused).toMatchObject({ code: 3, stderr: expect.stringContaining(`class in ${dirname(file(record))}`) })
      expect(existsSync(file('state'))).toBe(true)
    }
  )
})

describe.runIf(process.platform === 'linux')('on Linux', { timeout: 300_000 }, () => {
  /** openSUSE can have an `apt-get` that only calls zypper. */
  const withoutApt = () => {
    const computer = newComputer('lima')
    computer.addProgram('bin/apt-get', 'exit 1')
    Object.assign(computer.environment, { QUORATE_VM: '', PATH: computer.file('bin') })
    return computer
  }

  it('without apt, doctor says how to get Lima', async () => {
    const { quorate, file } = withoutApt()
    rmSync(file('bin/limactl'))
    expect(await quorate('doctor')).toMatchObject({ code: 3, stdout: expect.stringMatching(/QEMU.*lima-vm\.io/) })
  })

  it('without apt, up makes the machine', async () => {
    const { quorate } = withoutApt()
    expect(await quorate('up')).toMatchObject({ code: 0, stderr: expect.stringMatching(/no apt.*limactl create/s) })
  })

  it('without apt, an instructor is sent to a server', async () => {
    const refused = await withoutApt().quorate('class', 'create', 'ada')
    expect(refused).toMatchObject({ code: 3, stderr: expect.stringContaining('on one of the servers') })
  })

  it('a user with a lab is not moved, and is told how to move', async () => {
    const { quorate, calls, file, environment } = withoutApt()
    cpSync('test/fixtures/released/state-1', file('home'), { recursive: true })
    expect(await quorate('learn')).toMatchObject({ code: 0, stderr: '' })
    environment['QUORATE_VM'] = 'lima'
    expect(await quorate('learn')).toMatchObject({ code: 0, stderr: expect.stringContaining('destroy') })
    expect(calls()).toEqual([])
  })

  it('the machine takes the place of containers that never came up, until it is removed', async () => {
    const { quorate, calls, write, environment } = newComputer('lima')
    const record = JSON.parse(readFileSync('test/fixtures/released/state-1/lab.json', 'utf8'))
    write('home/lab.json', JSON.stringify({ ...record, snapshots: [] }))
    expect((await quorate('learn')).stderr).toBe('')
    expect((await quorate('doctor')).stdout).toContain('is not made yet')
    await quorate('up')
    environment['QUORATE_VM'] = ''
    calls()
    await quorate('labs')
    expect(calls().at(-1)).toMatch(/^shell .* labs$/)
    expect(await quorate('vm', 'remove', '--yes')).toMatchObject({ code: 0 })
    calls()
    await quorate('labs')
    expect(calls()).toEqual([])
  })

  it('a machine that could not be made is not remembered', async () => {
    const { quorate, calls, write, environment } = newComputer('lima')
    write('is-root', '')
    expect(await quorate('up')).toMatchObject({ code: 3, stderr: expect.stringContaining('must not run as the root') })
    environment['QUORATE_VM'] = ''
    calls()
    expect(await quorate('labs')).toMatchObject({ code: 0 })
    expect(calls()).toEqual([])
  })

  it('progress does not go on outside of the machine where Lima has gone', async () => {
    const { quorate, file } = withoutApt()
    await quorate('up')
    rmSync(file('bin/limactl'))
    const refused = await quorate('hint', 'ntp')
    expect(refused).toMatchObject({ code: 3, stderr: expect.stringContaining(`delete ${file('home/vm.json')}`) })
  })
})
