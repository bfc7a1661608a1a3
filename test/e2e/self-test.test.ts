// The scripts of the template's self-test, on a controller that is broken on purpose.

import { readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { listTroubledUnits, unitStatusScript } from '../../src/engines/unit-trouble.ts'
import { quorate, upUntouched } from '../support/program.ts'

const bash = async (script: string): Promise<string> =>
  (await quorate(['exec', 'controller1', '--', 'bash', '-c', script, 'bash', '60'])).stdout.trim()

const run = (name: string) => bash(readFileSync(`src/engines/lxd/self-test/${name}.sh`, 'utf8'))

beforeAll(upUntouched)

it('switches off the one option of the sandbox with which no unit starts, and then such a unit starts', async () => {
  await bash('rmdir /mnt')
  const start = 'systemctl daemon-reload; systemd-run -q --service-type=oneshot -p InaccessiblePaths=/mnt true; echo $?'
  expect(await bash(start)).toBe('1')
  expect(await run('sandbox')).toMatch(/InaccessiblePaths$/)
  expect(await bash(start)).toBe('0')
})

it('names the parts that do not work, and the unit with its status', async () => {
  await bash(`mkdir -p /run/systemd/system/systemd-networkd.service.d
    printf '[Service]\\nRestart=no\\nWorkingDirectory=/nowhere\\n' >/run/systemd/system/systemd-networkd.service.d/test.conf
    systemctl daemon-reload; systemctl stop systemd-networkd.socket; systemctl restart systemd-networkd; rm /usr/sbin/nft`)
  expect((await run('self-test')).split('\n')).toEqual([
    'network failed',
    expect.stringMatching(/^filter .*nft/),
    expect.stringMatching(/^frames .*nft/),
    'end'
  ])
  expect(listTroubledUnits(await bash(unitStatusScript))).toContain(
    'systemd-networkd.service failed (status=200/CHDIR)'
  )
})
