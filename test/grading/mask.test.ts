import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { labRecordingSchema } from '../../src/authoring/proofs/recording/format.ts'
import { mapNodes, type NodeName } from '../../src/base/topology.ts'
import { evaluateChecks } from '../../src/checks/judge/evaluate.ts'
import type { CourseLab } from '../../src/course/course.ts'
import { listFactChecks } from '../../src/course/course.ts'
import { getLabRecordingsFolder, readRecording } from '../../src/course/recordings.ts'
import type { FactCheck } from '../../src/course/schema/check.ts'
import { maskProgressFiles } from '../../src/grading/backup/file.ts'
import { parseRecordedFacts } from '../../src/grading/submission/evidence.ts'
import { openMask } from '../../src/grading/submission/mask.ts'
import { joinOutput } from '../../src/probes/output.ts'
import { getSectionPrefix } from '../../src/probes/registry.ts'
import { requireCourseLab } from '../../src/progress/study/study.ts'
import { createChallengeEvidence } from '../../src/testbed/checking/evidence.ts'
import { original } from '../authoring/proofs/copy.ts'
import { addToSections, handInRecording } from './recorded-looks.ts'

const handIn = async (id: string, state: string) => {
  const recording = await readRecording(getLabRecordingsFolder(original, 13, id), state, labRecordingSchema)
  const handedIn = await handInRecording(original, requireCourseLab(original, id), recording ?? expect.unreachable())
  return { ...handedIn, mask: await openMask(handedIn.setting, [handedIn.lab]) }
}

const memcached = await handIn('memcached', 'solved')
const { mask, setting } = memcached

/** `§` stands for the password. These lines say that they have a password. */
const announcing = [
  '# §',
  '; it was §',
  '% §',
  '<!-- § -->',
  'port = 1 # §',
  'pasword = §',
  'key = §',
  'bindpw §',
  '/* § */',
  'port = 1 ; §',
  'connection = nova:§@db',
  'backend_argument = password:§',
  'password =\n  §',
  'connection = mysql://nova:§@db/nova',
  'connection = mysql://nova:§/nova',
  'connection = mysql://db/nova?password=§',
  'transport_url = rabbit://a:§@controller1,a:§@controller2/',
  '  stats auth admin:§',
  'mariadb -u check -p§'
]

/** These lines name their password with words that no list of patterns has. */
const unusual = [
  '密码 = §',
  '数据库密码：§',
  '密码：§',
  '＃password = §',
  '"password" = §',
  '- password = §',
  '$ mysql -unova -p§',
  'Environment=RABBIT_LOGIN=openstack:§',
  'Environment=API_KEY=§',
  'Environment=DB_PASSWORT=§',
  'Environment="OS_PASSWORD=two §"'
]

const fillIn = (form: string, password: string): string => form.replaceAll('§', () => password)

/** Each secret has `zq`, which no word of the course has. Many secrets look like ordinary words. */
const secret = fc.stringMatching(/^[a-zA-Z0-9]{0,4}zq[a-z]{4}[a-zA-Z0-9]{0,4}$/)
const around = fc
  .array(
    fc.oneof(
      fc.constantFrom(
        ...' \t=:"\'#;-/@,$\\\n',
        'Environment=',
        'ExecStart=',
        '[cache]',
        'enabled',
        '-l ',
        '11211',
        '==> '
      ),
      fc.stringMatching(/^[A-Z_]{1,10}=$/),
      fc.string({ unit: 'grapheme', maxLength: 3 })
    ),
    { maxLength: 6 }
  )
  .map((parts) => parts.join(''))
const anyLine = fc.tuple(around, secret, around).map((parts) => parts.join(''))

describe('a password', () => {
  it('is in no file, difference, remark or output of an experiment, whatever stands around it', async () => {
    await fc.assert(
      fc.property(anyLine, (line) => {
        const steps = [[{ node: 'controller1', exitCode: 1, printed: line } as const]]
        const stored = [mask.text(line), mask.experiments([{ check: 'a.b', steps, undone: true }])]
        expect(JSON.stringify(stored)).not.toMatch(/zq[a-z]{4}/)
      }),
      { seed: 1, numRuns: 500 }
    )
  })

  it('is in no output of a probe, whatever stands around it, and its line keeps its effect on the grade', async () => {
    await fc.assert(
      fc.asyncProperty(fc.array(anyLine, { minLength: 1, maxLength: 4 }), async (lines) => {
        const looks = addToSections(memcached.looks, () => lines.join('\n'))
        const masked = mask.looks(looks)
        expect(JSON.stringify(looks)).toMatch(/zq[a-z]{4}/)
        expect(JSON.stringify(masked)).not.toMatch(/zq[a-z]{4}/)
        expect(await memcached.regrade(masked)).toEqual(await memcached.regrade(looks))
      }),
      { seed: 1, numRuns: 10 }
    )
  })

  it.each(['quorum', 'swordfish', '123456'])('is masked in a setting, even if it is «%s»', (password) => {
    const stored = [...announcing, ...unusual].map((form) => mask.text(fillIn(form, password)))
    expect(stored.filter((text) => text.includes(password))).toEqual([])
  })

  it('is not in the exported evidence of a challenge', async () => {
    const looks = addToSections(memcached.looks, () => '密码 = Zq10abc')
    const evidence = createChallengeEvidence('run', memcached.lab, { ...setting, prefix: '10.77' })
    const files = { 'challenges/run.json': JSON.stringify({ ...evidence, start: looks, looks }), 'learner.json': '{}' }
    const masked = await maskProgressFiles(files, { course: original, seed: 'seed', journal: [] })
    expect(Object.keys(masked)).toEqual(Object.keys(files))
    expect(JSON.stringify(masked)).not.toContain('Zq10abc')
  })
})

describe('a submitted file', () => {
  it.each([
    '-l 10.1.0.11',
    'DropInPaths=/etc/systemd/system/memcached.service.d/auth.conf',
    `-m ${setting.values['memcachedMemory']}`,
    'memcache_servers = controller1:11211,controller2:11211',
    'memcache_servrs = true',
    'backend = oslo_cache.memcache_pool',
    'connection = mysql+pymysql://nova:***@controller1/nova'
  ])('keeps the harmless line %s', (line) => {
    expect(mask.text(line)).toBe(line)
  })

  it('keeps the name of a setting with an unknown value, and nothing of an unknown line', () => {
    expect(mask.text('backend = Zq1 nova\nZq2 = nova\n')).toBe('backend = ***\n***\n')
  })
})

describe('the masked output of the probes', () => {
  it.each([
    ['memcached', 'mistake.cache-misspelt'],
    ['memcached', 'mistake.ignored-options'],
    ['galera', 'mistake.address-not-loaded'],
    ['rabbitmq', 'mistake.app-stopped'],
    ['haproxy', 'mistake.address-not-loaded'],
    ['power', 'mistake.agent-missing']
  ])('gives the points and the causes of the whole output in %s/%s', async (lab, state) => {
    const { looks, regrade, mask } = await handIn(lab, state)
    const expected = await regrade(looks)
    expect(expected.map(({ outcome }) => outcome)).toContain('fail')
    expect(await regrade(mask.looks(looks))).toEqual(expected)
  })
})

describe("an instructor's check of a file", () => {
  const probe = 'content(/etc/shop.conf)'
  const judge = async (expected: FactCheck['expect'], write: (node: NodeName) => string) => {
    const [model = expect.unreachable()] = listFactChecks(memcached.lab)
    const check: FactCheck = { ...model, on: 'each', needs: [], notBegun: undefined, expect: expected }
    const lab: CourseLab = { ...memcached.lab, checks: [check] }
    const [name, nonce] = [`${getSectionPrefix(probe)}main`, 'a'.repeat(32)]
    const nodes = mapNodes((node) => ({
      nonce,
      output: joinOutput({ sections: new Map([[name, { output: write(node), exitCode: 0 }]]), exitCode: 0 }, nonce)
    }))
    const looks = (await openMask(setting, [lab])).looks([{ at: '', sections: [name], nodes }])
    const [judgement] = evaluateChecks([check], parseRecordedFacts(looks, [lab], setting.topology), setting.values)
    return { outcome: judgement?.outcome, stored: JSON.stringify(looks) }
  }

  it('gets the value that it asks for, and no other value', async () => {
    const expected = { [`${probe}.text`]: { matches: 'flavour = (?:mang|papay)' } }
    const { outcome, stored } = await judge(expected, () => 'flavour = mango zqone\nsalt = zqtwo\n')
    expect(outcome).toBe('pass')
    expect(stored).toContain('flavour = mango')
    expect(stored).not.toContain('zq')
  })

  it('sees that a secret is set, but not the secret', async () => {
    const { outcome, stored } = await judge({ [`${probe}.text`]: { matches: 'salt = \\w+' } }, () => 'salt = zqtwo\n')
    expect(outcome).toBe('pass')
    expect(stored).not.toContain('zq')
  })

  it.each([
    ['pass', () => 'salt = zqtwo\n'],
    ['fail', (node: NodeName) => `salt = zq${node}\n`]
  ])('compares secrets with the result "%s", but does not get them', async (expected, write) => {
    const { outcome, stored } = await judge({ [`${probe}.text`]: { same: true } }, write)
    expect(outcome).toBe(expected)
    expect(stored).not.toContain('zq')
  })
})
