import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { redactCommand, redactRun } from '../../../src/base/secrets/stored.ts'
import { buildTopology } from '../../../src/base/topology.ts'
import { findCodeBlocks, readLessonText } from '../../../src/course/lesson/lesson.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { findKnownWords } from '../../../src/course/vocabulary.ts'
import { original } from '../../authoring/proofs/copy.ts'

const values = drawValues(original.file.variables, 'seed', buildTopology('10.77'))
const known = findKnownWords({ course: original, values })

/** `§` stands for the password. These commands say that they have a password. */
const announcing = [
  `mariadb -e "CREATE USER u IDENTIFIED  BY '§'"`,
  `mariadb -e "ALTER USER u IDENTIFIED WITH mysql_native_password BY '§'"`,
  `mariadb -e "SET PASSWORD FOR u = PASSWORD('§')"`,
  'mariadb -u root -p§',
  'rabbitmqctl add_user --quiet u §',
  'curl mysql+pymysql://a:§@127.0.0.1:1/ > /root/o',
  'crudini --set /etc/nova/nova.conf keystone_authtoken password § > /root/o',
  'echo § | passwd --stdin hacluster',
  'echo hacluster:§ | chpasswd',
  'etcdctl --user root:§ user add x',
  'htpasswd -b /etc/users bob §',
  'OS_PASSWORD=§ openstack token issue',
  'openstack --os-password § token issue',
  `curl -d '{"password": "§"}' api:5000`,
  'pcs host auth controller1 -u hacluster -p §',
  'ipmitool -U admin -P § power status',
  'smbclient -U bob%§'
]
const silent = ['§', 'redis-cli -a §', 'X=§', 'echo § > /root/file', 'grep -r § /etc', "cat > /root/a <<'END'\n§\nEND"]

const core = fc.stringMatching(/^[a-z]{2,6}[0-9][A-Z]{2}[a-zA-Z0-9]{2,6}$/)
const symbols = fc.stringMatching(/^[a-z@/:#?&=%!$,.+_-]{0,3}$/)

const fillIn = (form: string, password: string): string => form.replaceAll('§', () => password)

describe('a password', () => {
  it('is in no stored command and in no output that quotes it, wherever it stands', async () => {
    const forms = fc.constantFrom(...announcing, ...silent)
    await fc.assert(
      fc.property(forms, symbols, core, symbols, (form, before, secret, after) => {
        const password = before + secret + after
        const run = redactRun({ command: fillIn(form, password), output: `near "${password}": refused` }, known)
        expect(JSON.stringify(run)).not.toContain(secret.slice(-4))
      }),
      { seed: 1, numRuns: 500 }
    )
  })

  it.each(['quorum', 'swordfish', '123456'])('is masked where it is announced, even if it is «%s»', (password) => {
    const stored = announcing.map((form) => redactCommand(fillIn(form, password), known))
    expect(stored.filter((text) => text.includes(password))).toEqual([])
  })

  it('is masked directly behind its option, even if it is the name of a user of the course', () => {
    expect(redactCommand('keystone-manage bootstrap --bootstrap-password openstack', known)).toMatch(/ \*{3}$/)
  })

  it('of the course becomes the name of its variable', () => {
    expect(redactCommand(`mariadb -u nova -p${values['dbPassword']} nova`, known)).toBe(
      'mariadb -u nova -p{{dbPassword}} nova'
    )
  })
})

describe('a stored command', () => {
  it.each([
    'grep -i token /var/log/keystone/keystone.log',
    'cd /etc/keystone; sha256sum fernet-keys/*',
    'grep password /etc/nova/nova.conf',
    'md5sum /etc/rabbitmq/rabbitmq.conf',
    'curl -H "X-Auth-Token: $token" -H "X-Subject-Token: $token" http://10.77.0.10:5000/v3/auth/tokens',
    'mariadb -u nova -p -e "show status" | grep wsrep',
    `mariadb -e "show global status like 'Aborted_conn%'; show processlist"`,
    `mariadb -e "show status like 'Max_used%'"`,
    'rabbitmqctl list_user_permissions openstack',
    'rabbitmqctl list_queues name messages_unacknowledged consumers',
    'echo "show stat" | socat stdio /run/haproxy/admin.sock',
    'journalctl -xeu mariadb --since -5min',
    'ss -tlnp; lsof -i :3306; netstat -an; fuser 3306/tcp; pgrep haproxy; pidof haproxy',
    'ping -M do -s 1472 controller2; tracepath controller2; ip neighbor; arping 10.77.0.10',
    'crm conf show; crm_failcount; crm_simulate -sL; stonith_admin --history',
    'corosync-cmapctl runtime.config.totem.token'
  ])('stays whole as evidence in a drill: %s', (command) => {
    expect(redactCommand(command, known)).toBe(command)
  })

  it.each(['systemctl restart memcachd', 'systemclt restart mariadb', 'scp /etc/hosts controler2:/etc/'])(
    'keeps the typing error that has made it fail: %s',
    (command) => {
      expect(redactCommand(command, known)).toBe(command)
    }
  )

  it('is whole if it is a block of a lesson', async () => {
    const lessons = await Promise.all(original.labs.slice(0, 8).map((lab) => readLessonText(lab, 'en')))
    const lines = lessons
      .flatMap(findCodeBlocks)
      .flatMap(({ info, text }) => (info.startsWith('sh') ? text.split('\n') : []))
      .map((line) => line.replace(/\{\{(\w+)\}\}/g, (whole, name: string) => String(values[name] ?? whole)))
    // The lessons also show wrong passwords in URLs.
    const changed = lines.filter((line) => !line.includes('://') && redactCommand(line, known).includes('***'))
    expect(changed).toEqual([])
  })
})
