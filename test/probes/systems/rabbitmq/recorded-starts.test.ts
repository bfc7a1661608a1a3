import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type Log, logSection, type Problem, readLog } from '../../../../src/probes/systems/rabbitmq/log.ts'
import { topology } from '../../recorded.ts'
import { printed, runsProbes } from '../../run-section.ts'

/** The parsed log of a start that failed on a real controller, with RabbitMQ 4.0.5. */
const logOf = async (name: string): Promise<Log | undefined> => {
  const folder = mkdtempSync(join(tmpdir(), 'rabbitmq-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  copyFileSync(`test/fixtures/rabbitmq/start/${name}.txt`, join(folder, 'rabbitmq-server.log'))
  const { output, exitCode } = await printed(logSection, { node: 'controller3', topology }, (text) =>
    text.replaceAll('/var/log/rabbitmq', folder)
  )
  const last = /^errors\n(?<day>\S+) (?<time>\S+)/m.exec(output)?.groups
  const failedAt = Math.round(Date.parse(`${last?.['day']}T${last?.['time']}`) / 1000)
  return readLog({ output: output.replace(/^now \d+/, `now ${failedAt + 10}`), exitCode }, 60, 30)
}

describe('the log of a failed start', runsProbes, () => {
  it.each<[string, readonly Problem[], string]>([
    [
      'old-file-name',
      ['old-format-broken'],
      'Failed to load advanced configuration file "/etc/rabbitmq/rabbitmq.config"'
    ],
    [
      'misspelt-name',
      ['configuration-broken'],
      "You've tried to set cluster_partition_handlin, but there is no setting"
    ],
    [
      'data-of-root',
      ['data-unreadable'],
      'Feature flags: failed to read the `feature_flags` file at `/var/lib/rabbitmq/mnesia/rabbit@controller3-feature_flags`: permission denied'
    ],
    [
      'log-of-root',
      [],
      "failed to open log file at '/var/log/rabbitmq/rabbit@controller3.log', reason: permission denied"
    ],
    ['plugins-file', [], '{error, {cannot_read_enabled_plugins_file, "/etc/rabbitmq/enabled_plugins",']
  ])('gives the reason of the broker: %s', async (name, problems, reason) => {
    const log = await logOf(name)
    expect(log?.problems).toEqual(problems)
    expect(log?.startErrors[0]).toContain(reason)
  })
})
