// The launcher with a stand-in for WSL, whose commands run in a real Debian 13 that takes itself for a container, as WSL does.
// That machine has Node already; launcher.test.ts has one without.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { addWindowsNpm, computerWith } from '../../cli/vm/computer.ts'
import { debianCache } from '../../support/debian.ts'
import { newHost, type TestHost } from './host.ts'

let host: TestHost
let computer: ReturnType<typeof computerWith>

const likeWsl = `echo 'student ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/without-password
printf "%s\\n" offline=true cache=/home/student/npm-cache >/root/.npmrc
${addWindowsNpm}
mkdir -p /run/host; echo wsl >/run/host/container-manager; systemctl daemon-reexec`

beforeAll(async () => {
  host = await newHost()
  await host.boot()
  await host.run('sudo -S sh -e', `student\n${likeWsl}\n`)
  const overSsh = `as=$1; shift; [ "$as" = user ] || set -- sudo "$@"; exec ssh ${host.ssh.join(' ')} "cd /tmp; $(printf '%q ' "$@")"`
  computer = computerWith('wsl', mkdtempSync(join(debianCache, 'computer-')), ['bash', '-c', overSsh, 'bash'])
})
afterAll(async () => {
  await host?.remove()
  if (computer) rmSync(computer.file(''), { recursive: true })
})

describe('a fresh Debian 13 behind the launcher', () => {
  it('becomes a lab host whose user may use Incus, with lxcfs although systemd sees a container', async () => {
    expect((await host.run('systemd-detect-virt --container')).stdout).toBe('wsl')
    const { code, stdout, stderr } = await computer.quorate('doctor', '--fix', '--yes', '--json')
    expect(code, stderr).toBe(0)
    const findings: { id: string; engine: string; level: string }[] = JSON.parse(stdout).findings
    expect(findings[0]?.engine).toBe('incus')
    expect(Object.fromEntries(findings.map(({ id, level }) => [id, level]))).toMatchObject({
      'lxd.permission': 'ok',
      'lxd.pool': 'ok',
      'lxd.lxcfs': 'ok',
      'lxd.image-tools': 'ok'
    })
  })

  it('takes the script a second time', async () => {
    const { exitCode, stderr } = await host.run('sudo sh /root/lab-host.sh /root/quorate.tgz')
    expect(exitCode, stderr).toBe(0)
  })

  it('gets a course of this computer, and hands a file out', async () => {
    const file = computer.file('grade.json')
    const graded = await computer.quorate('--course', 'labs', 'grade', 'concepts', '--out', file, '--yes')
    expect(graded, graded.stderr).toMatchObject({ code: 1 })
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ credit: 0 })
  })
})
