// Real Vagrant and real VirtualBox make and keep the machines. QEMU runs their guests, because VirtualBox lacks its kernel driver.

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Sandbox, startSandbox } from '../engines/providers/sandbox.ts'
import { Learner, walkTheWay } from './way.ts'

const scripts = {
  running: 'VBoxManage list runningvms',
  awaitService: 'while pgrep -x VBoxSVC; do sleep 1; done',
  belongings: `VBoxManage list vms; VBoxManage list hdds; VBoxManage list hostonlyifs; find ~/machines ~/qemu-guests -name '*.vmdk' -o -name '*.sav' -o -name disk`,
  bytes: 'du --summarize --block-size=1 ~/machines ~/qemu-guests 2>/dev/null || true'
}

describe("a learner's way on VirtualBox", () => {
  let sandbox: Sandbox
  let learner: Learner
  beforeAll(async () => {
    sandbox = await startSandbox('qemu')
    const { folder, enter } = sandbox
    learner = new Learner({ provider: 'virtualbox', prefix: '10.96', folder, enter, scripts })
  })
  afterAll(() => sandbox?.stop())

  walkTheWay(
    () => learner,
    () =>
      it('has one port for its disk', async () => {
        const described = await sandbox.run('VBoxManage list --long vms')
        expect(described.match(/Ports: 1 /g)).toHaveLength(3)
      })
  )
})
