import { mkdtempSync, rmSync } from 'node:fs'
import { execa } from 'execa'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readRecordings } from '../../src/drill/run/recordings.ts'
import { homeOf } from '../../src/lab/store/home.ts'
import { Learner, report, walkTheWay } from './way.ts'

const virsh = 'virsh --connect qemu:///system'

const scripts = {
  running: `${virsh} list --name`,
  awaitService: '',
  belongings: `(${virsh} list --all --name; ${virsh} net-list --all --name; ls /var/lib/libvirt/images) | grep ^q- || true`,
  bytes: 'du --block-size=1 /var/lib/libvirt/images/q-* 2>/dev/null || true'
}

describe("a learner's way on libvirt", () => {
  const folder = mkdtempSync('/var/tmp/quorate-libvirt-')
  const learner = new Learner({ provider: 'libvirt', prefix: '10.98', folder, enter: [], scripts })
  beforeAll(async () => {
    await learner.run(['doctor', '--fix'])
    expect(await learner.ask('belongings'), 'machines of another lab').toBe('')
  })
  afterAll(async () => {
    await execa('env', learner.command(['destroy']), { reject: false })
    rmSync(folder, { recursive: true })
  })

  walkTheWay(
    () => learner,
    () =>
      it('measures the power-off of the holder of the VIP, which the cluster fences through the BMC', async () => {
        for (const lab of ['galera', 'pacemaker', 'haproxy']) await learner.run(['solve', lab])
        report(await learner.run(['drill', 'measure', 'holder-off']))
        const [measurement] = await readRecordings(homeOf({ QUORATE_HOME: learner.home }))
        expect(measurement?.timeline.notices.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['fenced', 'vip']))
        expect(measurement?.rows.lost).toBe(0)
        expect(measurement?.rows.acknowledged).toBeGreaterThan(0)
      })
  )
})
