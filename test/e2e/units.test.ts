// Probes ask systemd over D-Bus, and have to get what systemctl prints.

import { beforeAll, expect, it } from 'vitest'
import { askingCommand, type Needs } from '../../src/probe/ask/needs.ts'
import { upUntouched, withControllers } from '../dev/program.ts'

const folder = '/run/systemd/system'

const setUp = `mkdir ${folder}/odd-one.service.d
touch '${folder}/odd-one.service.d/a b.conf'
cat >${folder}/odd-one.service <<'END'
[Service]
Type=oneshot
Environment="OPTIONS=-x -F 1" PLAIN=ü 'QUOTED=a"$b'
EnvironmentFile=-/etc/one
EnvironmentFile=-/etc/two
ExecStart=-/bin/echo "a b" c
ExecStart=/bin/false
END
printf '[Socket]\\nListenStream=127.0.0.1:9299\\nListenStream=/run/odd\\n' >${folder}/odd-one.socket
cp ${folder}/odd-one.socket ${folder}/unused.socket
systemctl daemon-reload; systemctl start odd-one.socket odd-one.service`

const cleanUp = `systemctl stop odd-one.socket; systemctl reset-failed odd-one.service
rm -r ${folder}/odd-one.* ${folder}/unused.socket; systemctl daemon-reload`

beforeAll(upUntouched)

it('reads the properties of units like systemctl, without running it for units in memory', async () => {
  await withControllers(async (controllers) => {
    const channel = await controllers.openChannel('controller1')
    const run = async (script: string): Promise<string> => {
      const answer = await channel.ask(script, { milliseconds: 60_000, bytes: 100_000 })
      if (answer.kind !== 'output') throw new Error(`no answer: ${answer.reason}`)
      return answer.text
    }
    const linesOf = async (unit: string, needs: Needs, changed = (text: string): string => text) => {
      const context = { node: 'controller1', topology: controllers.identity.topology } as const
      const text = `unit ${unit}; printf '%s\\n' "exit $?" "$block"`
      const command = askingCommand({
        needs: [{ needs, system: undefined }],
        systems: [],
        context,
        text,
        seconds: 30,
        bytes: 100_000
      })
      return (await run(changed(command)))
        .split('\n')
        .filter((line) => line !== '')
        .sort()
    }
    const withoutBus = (text: string) => text.replace('/run/systemd/private', '/nowhere')
    const withoutSystemctl = (text: string) => text.replace('"systemctl"', '"false"')
    await run(setUp)
    try {
      for (const unit of ['odd-one.service', 'odd-one.socket', 'systemd-journald.service']) {
        const printed = (await linesOf(unit, { units: [unit] }, withoutBus))
          .map((line) => line.replace(/ ; start_time=.*/, ' }'))
          .filter((line) => !(unit.endsWith('.socket') && line === 'Environment='))
        expect(printed).toContain('LoadState=loaded')
        expect(await linesOf(unit, { units: [unit] }, withoutSystemctl)).toEqual(printed)
      }
      expect(await linesOf('nothing.service', { units: ['nothing.service'] })).toContain('LoadState=not-found')
      const optionalSockets = ['odd-one.socket', 'unused.socket']
      expect(await linesOf('odd-one.socket', { optionalSockets })).toContain('ActiveState=active')
      expect(await linesOf('unused.socket', { optionalSockets })).toEqual(['exit 0'])
    } finally {
      await run(cleanUp)
      channel.close()
    }
  })
})
