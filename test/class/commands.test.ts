import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type ClassRegister, requireNamedLearners } from '../../src/class/store.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const run = async (args: readonly string[], files: Readonly<Record<string, string>> = {}, more = {}) => {
  const folder = folderWith(files)
  const ran = await quorate(['--json', ...args.map((word) => (word in files ? join(folder, word) : word))], {
    QUORATE_HOME: folder,
    ...more
  })
  return { ...ran, folder, document: JSON.parse(ran.stdout) }
}

describe('a wrong call', () => {
  it.each([
    [['class'], 'class-absent', 3],
    [['class', 'create', 'ada'], 'class-no-server', 2],
    [['class', 'create', '--server', 'ada'], 'class-token', 2],
    [['class', 'create', 'ada', 'ADA'], 'class-twice', 2],
    [['class', 'create', 'a\u001b[2J'], 'class-student', 2],
    [['class', 'create', '--memory', '5GiB'], 'class-number', 2],
    [['ask'], 'desk-absent', 2]
  ])('%j is explained as %s, and leaves no class', async (args, code, exitCode) => {
    const { document, folder, ...ran } = await run(args)
    expect([document.error.code, ran.code]).toEqual([code, exitCode])
    expect(existsSync(join(folder, 'class', 'class.json'))).toBe(false)
  })
})

it('class say never takes a mistyped learner after --to for its text', async () => {
  const record = readFileSync('test/fixtures/released/class-1/class.json', 'utf8')
  const { code, document } = await run(['class', 'say', '--to', 'bob', 's9'], { 'class/class.json': record })
  expect([code, document.error.code]).toEqual([2, 'class-message'])
})

describe('a roster', () => {
  it('with one id for two names is refused', async () => {
    const { document } = await run(['class', 'create', '--roster', 'r.csv'], {
      'r.csv': 'Student ID,Name\n1,Ada\n1,Bob\n'
    })
    expect(document.error.code).toBe('roster-twice')
  })

  it('with two equal lines says that they are taken for one learner', async () => {
    const { stderr } = await run(['class', 'create', '--roster', 'r.csv'], {
      'r.csv': 'Student\nLi Wei\nAda King\nLi Wei\n'
    })
    expect(stderr).toMatch(/more than once.*Li Wei/)
  })
})

it('a learner is named by id, or by a name or user name that nobody else has', () => {
  const register = {
    learners: [
      { student: 's1', name: 'Li Wei' },
      { student: 's2', name: 'Li Wei' },
      { student: 's3', name: 'Ada', username: 'aking' }
    ]
  } as ClassRegister
  expect(requireNamedLearners(register, ['S2', 'ada', 'aking', 's3']).map(({ student }) => student)).toEqual([
    's2',
    's3'
  ])
  expect(() => requireNamedLearners(register, ['Li Wei'])).toThrow('class-name-shared')
  expect(() => requireNamedLearners(register, ['s4'])).toThrow('class-learner-unknown')
})

it('in a desk, a hand keeps its place in the queue when the question changes', async () => {
  const hand = { at: '2027-01-01T09:00:00.000Z', question: 'why' }
  const { document } = await run(
    ['ask', 'why', 'not'],
    { 'hand.json': JSON.stringify(hand) },
    { QUORATE_GATE: '/none' }
  )
  expect(document.hand).toEqual({ ...hand, question: 'why not' })
})

describe('an assistant', () => {
  const key = `ssh-ed25519 AAAA${'x'.repeat(64)}`

  it('gets a key that runs one command, without the options that the file had', async () => {
    const record = {
      version: 1,
      id: 'aaaaaaaa',
      release: 13,
      memory: 1,
      disk: 1,
      firstPort: 2201,
      certificate: '',
      key: ''
    }
    const files = {
      'class/class.json': JSON.stringify({ ...record, servers: [], learners: [], abandoned: [] }),
      'ta.pub': `command="sh" ${key} ta\n${key}\n`
    }
    expect((await run(['class', 'assistant', 'ta.pub'], files)).document.line).toMatch(
      new RegExp(`^restrict,pty,command="env [^"]+ class assist ta" ${key} quorate-assistant$`)
    )
  })

  it.each(['list --out /dev/stdout', 'remove --yes', 'sh', '--help'])('cannot run `%s`', async (command) => {
    expect((await run(['class', 'assist'], {}, { SSH_ORIGINAL_COMMAND: command })).document.error.code).toBe(
      'class-assist'
    )
  })
})

it('a roster with something else than a public key is refused', async () => {
  const { document } = await run(['class', 'create', '--roster', 'r.csv'], { 'r.csv': 'Student,SSH key\ns1,my key\n' })
  expect(document.error).toMatchObject({ code: 'class-ssh-key', message: expect.stringContaining('s1') })
})
