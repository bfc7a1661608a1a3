import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import type { CheckReport } from '../../src/checks/judge/outcome.ts'
import { folderWith } from '../support/folder.ts'
import { environment, json, program, quorate, upUntouched } from '../support/program.ts'
import { openTerminal } from '../tools/terminal.ts'

const listRefused = async (): Promise<readonly string[]> => {
  const { labs } = (await json(['check', 'memcached'], 1)) as unknown as CheckReport
  const findings = labs.flatMap(({ checks }) => checks).flatMap((check) => check.findings ?? [])
  return [...new Set(findings.flatMap(({ source, place }) => (source === 'refused-command' ? place : [])))]
}

beforeAll(upUntouched)

it('a command that has failed in the UI comes and goes with snapshots, and is in no submission', async () => {
  const terminal = openTerminal([program, 'memcached'], { columns: 120, rows: 36 }, environment)
  onTestFinished(() => terminal.kill('SIGKILL'))
  const shows = (wanted: string): Promise<void> => terminal.until((text) => text.includes(wanted), 180_000)
  await shows('page 1/6')
  terminal.press('n')
  await shows('page 2/6')
  terminal.press('2')
  await shows('controller2:~#')
  terminal.press('apt install memcachd password=hunter22\r')
  await shows('Unable to locate')
  terminal.press('\u001d', '\r')
  await shows('Your command failed on controller2')
  terminal.press('q', 'q', 'q')
  expect(await terminal.ended).toBe(0)
  expect(await listRefused()).toEqual(['apt install memcachd password=***'])

  const file = join(folderWith({}), 'work.quorate')
  expect(await quorate(['submit', 'memcached', '--student', 's1', '--out', file, '--yes'])).toMatchObject({ code: 0 })
  expect(gunzipSync(readFileSync(file)).toString()).not.toContain('memcachd')

  // The command was typed at once, and had to wait until the start was saved.
  expect(await quorate(['snapshot', 'restore', 'memcached/start', '--yes'])).toMatchObject({ code: 0 })
  expect(await listRefused()).toEqual([])
  expect(await quorate(['undo', '--yes'])).toMatchObject({ code: 0 })
  expect(await listRefused()).toHaveLength(1)
})
