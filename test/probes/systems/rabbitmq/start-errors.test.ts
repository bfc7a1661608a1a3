import { describe, expect, it } from 'vitest'
import { readStartErrors } from '../../../../src/probes/systems/rabbitmq/start-errors.ts'

const now = Date.parse('2026-07-01T12:00:00Z') / 1000

/** The broker's start error, from messages as `MM:SS TEXT`, with a process before the text if it is not the usual one. */
const said = (messages: readonly string[], startedAgo = 20, errorLog: readonly string[] = []) =>
  readStartErrors(
    [
      ...messages.map((message) => {
        const [, time, process = '<0.153.0>', text] = /^(\S+) (?:(<\S+>) )?(.*)$/.exec(message) ?? []
        return `2026-07-01 11:${time}.000000+00:00 ${process} ${text}`
      }),
      ...(errorLog.length > 0 ? [`file ${now - 5}`, ...errorLog] : [])
    ],
    now,
    startedAgo
  )

const failed = 'BOOT FAILED =========== Error during startup: {error,failed_to_prepare_configuration}'

describe('what a broker says when its start fails', () => {
  it('is what the process complained about that gave up', () => {
    const setting = 'Conf file attempted to set unknown variable: cluster_partition_handlin'
    expect(said([`59:50 ${setting}`, '59:50 <0.362.0> Error in process <0.362.0>', `59:51 ${failed}`])).toEqual([
      setting
    ])
  })

  it('is the reason at the end if there was no complaint', () => {
    const reason = "failed to open log file at '/var/log/rabbitmq/rabbit@controller3.log', reason: permission denied"
    expect(said([`59:51 BOOT FAILED =========== ${reason}`, '59:52 crasher: initial call'])).toEqual([reason])
    expect(
      said(['59:51 BOOT FAILED =========== Exception during startup: error:{killed} rabbit_db:init/0, line 71'])
    ).toEqual(['error:{killed}'])
  })

  it('is about the last start, also while the next one begins', () => {
    const messages = ['59:10 old', `59:11 ${failed}`, '59:12 supervisor: {local,x}', '59:30 new', `59:31 ${failed}`]
    expect(said(messages, 35)).toEqual(['new'])
    expect(said(messages, 2)).toEqual(['new'])
    expect(said(['50:30 old', `50:31 ${failed}`])).toEqual([])
  })

  it('is what the start script printed, if it came no further', () => {
    const line =
      '/usr/lib/rabbitmq/bin/rabbitmq-server: 15: /etc/rabbitmq/rabbitmq-env.conf: Syntax error: "(" unexpected'
    expect(said([`59:11 ${failed}`], 8, ['Kernel pid terminated', line, ''])).toEqual([line])
    expect(said(['59:50 bad', `59:51 ${failed}`], 20, [line, 'Crash dump is being written'])).toEqual(['bad'])
  })
})
