import { expect, it } from 'vitest'
import { readErrors } from '../../../../src/probe/systems/openstack/service.ts'

it('the errors of a service are those since its last start, each once', () => {
  const output = [
    '2026-12-25 10:20:01.001 41 ERROR keystone OperationalError: of an earlier start',
    '*** Starting uWSGI 2.0.28-debian (64bit) ***',
    '/etc/keystone/fernet-keys/ does not exist',
    '/etc/keystone/fernet-keys/ does not exist',
    'journal',
    'Dec 25 10:21:00 keystone[7]: open("keystone.log"): Permission denied',
    "Dec 25 10:21:00 systemd[1]: keystone.service: Failed with result 'timeout'."
  ].join('\n')
  expect(readErrors({ output, exitCode: 0 })).toEqual([
    '/etc/keystone/fernet-keys/ does not exist',
    'open("keystone.log"): Permission denied'
  ])
})
