import { describe, expect, it } from 'vitest'
import { listUnreadOptions } from '../../../../src/probes/systems/openstack/unread.ts'

const sample = '[DEFAULT]\nenabled_backends\n[backend]\nbackend_host\n[database]\nconnection\n'

const findUnread = (backends: readonly string[], ...lines: readonly string[]) =>
  listUnreadOptions(
    { output: `${sample}==> /etc/cinder/cinder.conf.d/a.conf\n${lines.join('\n')}\n`, exitCode: 0 },
    backends
  )

describe('an option of a Cinder backend', () => {
  it('is named where it stands in another section', () => {
    expect(findUnread(['fake'], '1:[DEFAULT]', '2:backend_host =')).toEqual([
      'a.conf:2: [DEFAULT] backend_host → [fake] backend_host'
    ])
  })

  it('is not blamed when its backend is not enabled', () => {
    expect(findUnread([], '1:[fake]', '2:backend_host =')).toEqual([])
  })
})
