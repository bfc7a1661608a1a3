import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../../support/folder.ts'

const script = readFileSync(new URL('../../../labs/experiments/scripts/record-vip.sh', import.meta.url), 'utf8')
/** The part that runs as a unit, with its log in the working folder. */
const recorder = (script.match(/<<'SH'\n(.*)\nSH\n/s)?.[1] ?? '')
  .replaceAll('{{vip}}', '192.0.2.10')
  .replaceAll('/var/lib/quorate/', '')

/** An `ip` that loses the address, and tells so in two parts. The recorder's time-out comes between them. */
const slowIp = `
ip() {
  if [ "$2" != monitor ]; then cat address; return; fi
  until grep -qs ' 1$' vip.log; do sleep 0.05; done
  : > address
  printf 'Deleted 2: eth0   '
  lines=$(wc -l < vip.log)
  until (($(wc -l < vip.log) > lines + 1)); do sleep 0.05; done
  echo ' inet 192.0.2.10/32 scope global eth0'
}`

describe.runIf(process.platform === 'linux')('the record of who has the VIP', () => {
  it('keeps the address as lost when the line that says so comes in two parts', async () => {
    const cwd = folderWith({ address: '2: eth0    inet 192.0.2.10/32 scope global eth0\n' })
    await execa('bash', ['-c', `${slowIp}\n${recorder}`], { cwd, reject: false })
    const hadIt = readFileSync(join(cwd, 'vip.log'), 'utf8').replace(/^\S+ |\n/gm, '')
    expect(hadIt).toMatch(/^01+0+$/)
  })
})
