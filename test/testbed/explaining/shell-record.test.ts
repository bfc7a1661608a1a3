import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../src/base/topology.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { findKnownWords } from '../../../src/course/vocabulary.ts'
import { parseRuns, toShellRun } from '../../../src/testbed/explaining/command-log.ts'
import { original } from '../../authoring/proofs/copy.ts'

const values = drawValues(original.file.variables, 'seed', buildTopology('10.77'))

const known = findKnownWords({ course: original, values })

const inHand = { lab: 'galera', task: 'form' }
const typed = (text: string, output?: string) =>
  toShellRun({ text, ...(output !== undefined && { failure: { command: text, output } }) }, inHand, known, 1)

describe('the record of the shells', () => {
  it.each([
    'grep -r wsrep /etc/mysql',
    'systemctl status mariadb',
    'ping -c 1 controller2 > /dev/null',
    'sl /etc',
    'crm configure show',
    'mariadb -e "show create table heart"',
    'ssh controller2 nft list ruleset',
    'systemctl restart --help'
  ])('has nothing of the look %s', (text) => {
    expect(typed(text, 'error')).toBeUndefined()
  })

  it.each([
    'systemctl restart mariadb',
    'sudo apt install -y mariadb',
    'ssh controller2 systemctl start mariadb',
    'echo on > /etc/absent/file',
    'crm -F configure primitive vip IPaddr2'
  ])('has the failure of %s', (command) => {
    expect(typed(command, 'error\n')).toMatchObject({ ...inHand, failure: { command, errorOutput: ['error'] } })
  })

  it('has no failure where only the look at the end of a line has failed', () => {
    expect(typed('systemctl restart mariadb; grep x /etc/hosts', '')).toEqual({
      at: 1,
      ...inHand,
      words: expect.any(Array)
    })
  })

  it('does not have the text of a command that has succeeded', () => {
    expect(JSON.stringify(typed('echo unknown-kind-of-key > /root/key'))).not.toContain('unknown')
  })

  it.each([
    'rabbitmqctl add_user bob hunter22',
    'mariadb -u bob -phunter22 -e "drop table heart"',
    `mariadb -e "create user bob identified by 'hunter22'"`,
    'crm configure primitive fence stonith:fence_redfish params \\\n  password=hunter22',
    'echo "    auth_pass hunter22" >> /etc/keepalived/keepalived.conf',
    "cat > /etc/absent/nova.conf <<'END'\npassword = hunter22\nEND",
    'echo bob:hunter22 | chpasswd'
  ])('has no password of %s, also where the error quotes it', (command) => {
    const run = typed(command, 'near "hunter22": refused')
    expect(run?.failure?.errorOutput).toEqual(['near "***": refused'])
    expect(JSON.stringify(run)).not.toContain('hunter22')
  })

  it('has the name of a password of the course in its place', () => {
    const password = String(values['dbPassword'])
    expect(typed(`touch /absent/${password}`, `no ${password}`)?.failure).toEqual({
      command: 'touch /absent/{{dbPassword}}',
      errorOutput: ['no {{dbPassword}}']
    })
  })

  it('is read without damaged lines, control characters and earlier runs of a block', () => {
    const failure = { command: 'a\u001b[2Jb\nc', errorOutput: ['x'.repeat(900)] }
    const lines = [
      { at: 1, lab: 'ntp', block: 'b' },
      { at: 2, lab: 'ntp', block: 'b', failure },
      { at: 3, lab: '\u001b' },
      7
    ]
    expect(parseRuns(`cut"}\n${lines.map((line) => JSON.stringify(line)).join('\n')}`)).toEqual([
      { at: 2, lab: 'ntp', block: 'b', failure: { command: 'ab c', errorOutput: [`${'x'.repeat(199)}…`] } }
    ])
  })
})
