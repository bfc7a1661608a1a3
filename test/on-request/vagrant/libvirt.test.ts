import { mkdtempSync, rmSync } from 'node:fs'
import { execa } from 'execa'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { locateHome } from '../../../src/progress/store/home.ts'
import { readRecordings } from '../../../src/testbed/drills/recordings.ts'
import { Learner, report, walkTheWay } from './way.ts'

const virsh = 'virsh --connect qemu:///system'

const scripts = {
  running: `${virsh} list --name`,
  awaitService: '',
  belongings: `(${virsh} list --all --name; ${virsh} net-list --all --name; ls /var/lib/libvirt/images) | grep ^q- || true`,
  bytes: 'du --block-size=1 /var/lib/libvirt/images/q-* 2>/dev/null || true'
}

/**
 * The client's load leaves emulated processors no time for Pacemaker's monitors. A fence device does one action at a time, so
 * its monitor would also delay the fencing past its time limit.
 */
const makePacemakerPatient = `set -eo pipefail
crm configure op_defaults timeout=900s
cibadmin --query --scope resources |
  sed -E 's/(timeout=|value=)"[0-9]+0s"/\\1"900s"/g; s/interval="[1-9][0-9]*s"/interval="3600s"/g' |
  cibadmin --replace --scope resources --xml-pipe
crm --wait configure property stonith-timeout=900s`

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
        for (const lab of ['galera', 'pacemaker']) await learner.run(['solve', lab])
        // Each health check starts several programs. Nine checks in two seconds overload emulated processors.
        const checkLess = (script: string): string =>
          script
            .replace('inter 2s fastinter 1s', 'inter 20s fastinter 10s')
            .replace('timeout check 3s', 'timeout check 20s')
        await learner.build('haproxy', ['balance', 'follow'], checkLess)
        await learner.run(['exec', 'controller1', '--', 'bash', '-c', makePacemakerPatient])
        report(await learner.run(['fault', 'switch-off', 'holder']))
        const [measurement] = await readRecordings(locateHome({ QUORATE_HOME: learner.home }))
        expect(measurement?.timeline.notices.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['fenced', 'vip']))
        expect(measurement?.rows.lost).toBe(0)
        expect(measurement?.rows.acknowledged).toBeGreaterThan(0)
      })
  )
})
