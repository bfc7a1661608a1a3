import { spawnSync } from 'node:child_process'
import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'

it.each([
  ['07-pacemaker/scripts/fencing.sh', 'stonith_admin'],
  ['07-pacemaker/scripts/fencing.sh', 'cibadmin'],
  ['07-pacemaker/scripts/fencing.sh', 'ssh'],
  ['07-pacemaker/scripts/failover.sh', 'crm_simulate'],
  ['05-galera/scripts/other-engines.sh', 'mariadb']
])('%s gives no verdict if %s does not answer', (script, silent) => {
  const programs = ['systemctl', 'stonith_admin', 'cibadmin', 'ssh', 'crm_simulate', 'mariadb']
  const folder = folderWith(
    Object.fromEntries(programs.map((name) => [name, `#!/bin/sh\nexit ${name === silent ? 1 : 0}\n`]))
  )
  for (const name of programs) chmodSync(join(folder, name), 0o755)
  const env = { PATH: `${folder}:${process.env['PATH']}`, HOSTNAME: 'controller1' }
  expect(spawnSync('bash', [join('labs', script)], { env }).status).toBe(124)
})
