import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../dev/folder.ts'
import { program } from '../dev/program.ts'
import { computerWith } from './computer.ts'

/** The user's commands run here, with the real program. Those of root, and those that would make controllers, are left out. */
const inside = `as=$1; shift
[ "$as" = user ] || exit "$(cat "$STAND_IN/root-fails" 2>/dev/null || echo 0)"
case " $* " in *' up '*) exit 0 ;; esac
mkdir -p "$STAND_IN/inside/tmp"; cd "$STAND_IN/inside/tmp"
unset QUORATE_VM QUORATE_HOME XDG_DATA_HOME
HOME=$STAND_IN/inside PATH=$STAND_IN:$PATH exec "$@"`

const newComputer = (kind: 'lima' | 'wsl') => {
  const folder = folderWith({})
  const computer = computerWith(kind, folder, ['sh', '-c', inside, 'sh'])
  writeFileSync(join(folder, 'quorate'), `#!/bin/sh\nexec '${process.execPath}' '${program}' "$@"\n`, { mode: 0o755 })
  // Packing takes seconds; `npm run test:hosts` does it.
  writeFileSync(join(folder, 'bin', 'npm'), '#!/bin/sh\n: >"$5/quorate.tgz"\n', { mode: 0o755 })
  return computer
}

const hasInstalled = (calls: readonly string[]): boolean => calls.some((call) => call.includes('sh /root/lab-host.sh'))

describe.each(['lima', 'wsl'] as const)('the launcher with %s', { timeout: 120_000 }, (kind) => {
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
    // A submission names the lab that it comes from.
    cpSync('test/fixtures/released/state-1', file('inside/.local/share/quorate'), { recursive: true })
    expect(await quorate('vm', 'stop')).toMatchObject({ code: 0 })
    const submission = file("ada's work.quorate")
    const submitted = await quorate('submit', 'concepts', '--student', 'ada', `--out=${submission}`, '--yes')
    expect(submitted, submitted.stderr).toMatchObject({ code: 0 })
    expect(JSON.parse((await quorate('regrade', submission, '--json')).stdout).submissions).toHaveLength(1)
    expect(await quorate('read', 'no-such-lab')).toMatchObject({ code: 2 })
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
      expect(stdout + stderr).toMatch(/has 1\.2\.10.*(brew install lima|wsl --update)/)
    }
    expect(new Set(calls())).toEqual(new Set(['--version']))
  })
})

describe('the launcher', { timeout: 120_000 }, () => {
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

  it('leaves a call with --engine vagrant on this computer', async () => {
    const { quorate, calls } = newComputer('lima')
    await quorate('up')
    calls()
    expect(await quorate('--engine', 'vagrant', 'labs')).toMatchObject({ code: 0 })
    expect(calls()).toEqual([])
  })
})
