import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { expandTyped } from '../../src/cli/completion/quoting.ts'
import { createManifest } from '../../src/progress/store/manifest.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { program, quorate } from '../support/program.ts'

const folder = mkdtempSync(join(tmpdir(), 'quorate-calls-'))
afterAll(() => rmSync(folder, { recursive: true }))

const emptyHome = { QUORATE_HOME: join(folder, 'home') }

describe('a wrong call', () => {
  it.each([
    [['chekc', 'memcached'], 2, 'check'],
    [['stauts'], 2, 'Did you mean status?'],
    [['npt'], 2, 'Did you mean ntp?'],
    [['xyzzy'], 2, '--help'],
    [['check', 'memcachd'], 2, 'memcached'],
    [['read', 'galeria'], 2, 'labs'],
    [['hint', 'memcached', 'instal'], 2, 'install'],
    [['status', '--bogus'], 2, '--bogus'],
    [['exec'], 2, 'node'],
    [['submit', '--resume'], 2, 'without --resume'],
    [['labs', 'more'], 2, '«labs» takes fewer'],
    [['snapshot', 'list', 'more'], 2, '«list» takes fewer'],
    [['--engine', 'docker', 'status'], 2, 'docker'],
    [['up', '--prefix', '300.1'], 2, '300.1'],
    [['up', '--prefix', '127.0'], 2, '127.0'],
    [['up', '--release', '11'], 2, '12, 13'],
    [['box', 'build', '--release', 'trixie'], 2, '12, 13'],
    [['completion', 'tcsh'], 2, 'bash, zsh, fish'],
    [['status', '--course', join(folder, 'nowhere')], 0, '']
  ])('%j ends with %i and names what is meant', async (args, code, named) => {
    const ran = await quorate(args, emptyHome)
    expect(ran.code, ran.stdout + ran.stderr).toBe(code)
    if (code !== 0) {
      expect(ran.stderr).toContain(named)
      expect(ran.stdout).toBe('')
      expect(ran.stderr.trim().split('\n')).toHaveLength(1)
    }
  })

  it('with --json is one document on standard output, and nothing on standard error', async () => {
    const ran = await quorate(['check', 'memcachd', '--json'], emptyHome)
    expect(ran.code).toBe(2)
    expect(JSON.parse(ran.stdout)).toMatchObject({ version: 1, error: { code: 'lab-unknown' } })
    expect(ran.stderr).toBe('')
  })

  it('is answered in Chinese where that is spoken', async () => {
    const ran = await quorate(['check', 'memcachd', '--lang', 'zh-CN'], emptyHome)
    expect(ran.stderr).toMatch(/\p{Script=Han}/u)
    const environment = await quorate(['check', 'memcachd'], { ...emptyHome, LANG: 'zh_CN.UTF-8' })
    expect(environment.stderr).toBe(ran.stderr)
  })

  it('is answered in ASCII on a terminal that is not UTF-8', async () => {
    for (const LANG of ['C', 'zh_CN.GBK', 'en_US.ISO-8859-1']) {
      const ran = await quorate(['labs'], { ...emptyHome, LANG })
      expect(ran.code).toBe(0)
      // biome-ignore lint/suspicious/noControlCharactersInRegex: this is the range that is asked about
      expect(ran.stdout).toMatch(/^[\x00-\x7f]+$/)
    }
  })

  it('without a lab says what to run, with exit code 3', async () => {
    for (const args of [
      ['check', 'memcached'],
      ['exec', 'all', '--', 'true'],
      ['snapshot', 'list'],
      ['down'],
      ['rebuild', 'controller3', '--yes'],
      ['reset', 'memcached', '--yes']
    ]) {
      const ran = await quorate(args, emptyHome)
      expect(ran.code, args.join(' ')).toBe(3)
      expect(ran.stderr).toMatch(/Run: .* up$/m)
    }
  })
})

describe('the release of the controllers', () => {
  const course = join(folder, 'course-of-12')
  const file = join(course, 'course.yaml')
  const onCourse = (...args: readonly string[]) => quorate(['--course', course, ...args], emptyHome)
  copyFirstLabs(course)
  const text = readFileSync(file, 'utf8')

  it('of a new lab is 13, unless its course fixes another', async () => {
    expect(JSON.parse((await quorate(['status', '--json'], emptyHome)).stdout)).toMatchObject({ release: 13 })
    writeFileSync(file, `${text}\nrelease: 12\n`)
    expect(JSON.parse((await onCourse('status', '--json')).stdout)).toMatchObject({ lab: 'absent', release: 12 })
  })

  it('cannot be changed for a lab that exists', async () => {
    const home = { QUORATE_HOME: join(folder, 'home-of-12') }
    mkdirSync(home.QUORATE_HOME)
    const { release, ...ofEarlierVersion } = createManifest('lxd', '10.99')
    writeFileSync(join(home.QUORATE_HOME, 'lab.json'), JSON.stringify(ofEarlierVersion))
    const ran = await quorate(['up', '--release', String(release)], home)
    expect(ran.code, ran.stderr).toBe(2)
    expect(ran.stderr).toMatch(/--release 12\b.*\b13\b/)
  })

  it('is not guessed where course.yaml has mistakes: nothing is created', async () => {
    writeFileSync(file, `${text}\nrelease: 14\n`)
    const ran = await onCourse('up')
    expect(ran.code, ran.stderr).toBe(2)
    expect(ran.stderr).toMatch(/course\.yaml:\d+:\d+/)
    expect(existsSync(join(emptyHome.QUORATE_HOME, 'lab.json'))).toBe(false)
    expect(await onCourse('status')).toMatchObject({ code: 0 })
  })
})

describe('a home that cannot be written', () => {
  // Below a file nothing can be made, not even by root.
  const noHome = { QUORATE_HOME: join(folder, 'file', 'home') }
  writeFileSync(join(folder, 'file'), '')
  // Without a home there is no cache, and each call reads its course anew.
  const course = ['--course', join(folder, 'first-labs')] as const
  copyFirstLabs(course[1])

  it.each([
    [['up']],
    [['down']],
    [['hint', 'memcached']],
    [['solve', 'memcached']],
    [['goto', 'ntp', '--yes']],
    [['submit', '--student', 's', '--out', join(folder, 's.quorate')]]
  ])('is named by %j, with exit code 3', async (args) => {
    const ran = await quorate([...course, ...args], noHome)
    expect(ran.code, ran.stderr).toBe(3)
    expect(ran.stderr).toContain(noHome.QUORATE_HOME)
    expect(ran.stderr).toContain('export QUORATE_HOME=')
    expect(ran.stderr.trim().split('\n')).toHaveLength(1)
  })

  it.each([[['labs']], [['read', 'ntp']], [['--help']], [['status']]])('is enough for %j', async (args) => {
    expect(await quorate([...course, ...args], noHome)).toMatchObject({ code: 0, stderr: '' })
  })

  it('is enough for lint, which finds nothing in the course of this repository', async () => {
    expect(await quorate(['lint'], noHome)).toMatchObject({ code: 0, stderr: '' })
  })
})

describe('`npm start -- COMMAND`', () => {
  it('does what the command does', async () => {
    const [started, called] = await Promise.all([['start', 'labs'], ['labs']].map((args) => quorate(args, emptyHome)))
    expect(started).toEqual(called)
    expect(started?.code).toBe(0)
  })
})

describe('completion in bash', () => {
  const bin = join(folder, 'bin')
  const trace = join(folder, 'evaluated')
  mkdirSync(bin)
  symlinkSync(program, join(bin, 'quorate'))
  const home = join(folder, 'completing')
  const machine = { machineId: 'a', hostName: 'b', services: [] }
  const machines = { controller1: machine, controller2: machine, controller3: machine }
  const names = [`before $(touch ${trace})`, `before \`touch ${trace}\` "and" 'after'`]
  const manifest = {
    ...createManifest('lxd', '10.99'),
    snapshots: names.map((name) => ({ name, key: 'k', createdAt: '', machines }))
  }
  mkdirSync(home)
  writeFileSync(join(home, 'lab.json'), JSON.stringify(manifest))

  /** The completions that bash gets for a line, as bash would read them. */
  const offered = (...words: string[]) => {
    const script = `eval "$(quorate completion bash)"
      COMP_WORDS=(quorate "$@") COMP_CWORD=$#
      _quorate
      for word in "\${COMPREPLY[@]}"; do printf '%s\\n' "$word"; done`
    const environment = {
      ...process.env,
      QUORATE_HOME: home,
      PATH: `${bin}:${dirname(process.execPath)}:${process.env['PATH']}`
    }
    const ran = spawnSync('bash', ['--norc', '-c', script, 'bash', ...words], { env: environment, encoding: 'utf8' })
    expect(ran.stderr).toBe('')
    return ran.stdout.split('\n').filter((line) => line !== '')
  }

  it('offers commands, labs and tasks', () => {
    expect(offered('mem')).toEqual([])
    expect(offered('sna')).toEqual(['snapshot'])
    expect(offered('read', 'mem')).toEqual(['memcached'])
    expect(offered('hint', 'memcached', 'inst')).toEqual(['install'])
  })

  it('takes the names of snapshots for text', () => {
    const typed = offered('snapshot', 'restore', 'bef')
    expect(typed.map((word) => expandTyped(word, {}))).toEqual(names)
    expect(existsSync(trace)).toBe(false)
  })

  it('is silent where the course is broken', () => {
    expect(offered('--course', join(folder, 'nowhere'), 'read', '')).toEqual([])
  })
})

describe('a broken lab.yaml', () => {
  it('is named with file, line and column, and what was expected', async () => {
    const course = join(folder, 'course')
    copyFirstLabs(course)
    const file = join(course, '04-memcached', 'lab.yaml')
    const text = readFileSync(file, 'utf8')
    writeFileSync(file, text.replace(/^minutes: .*$/m, 'minuts: many'))
    const ran = await quorate(['labs', '--course', course], emptyHome)
    expect(ran.code).toBe(2)
    expect(ran.stderr).toMatch(/04-memcached\/lab\.yaml:\d+:\d+/)
    expect(ran.stderr).toContain('minutes')
    writeFileSync(file, text.replace('tasks:', 'tasks: ['))
    const yaml = await quorate(['lint', course], emptyHome)
    expect(yaml.code).toBe(2)
    expect(yaml.stdout + yaml.stderr).toMatch(/04-memcached\/lab\.yaml:\d+:\d+/)
  })
})

describe('quorate doctor', () => {
  it('ends with exit code 3 where the engine does not run', async () => {
    const nowhere = join(folder, 'no-engine')
    expect(await quorate(['doctor'], { ...emptyHome, LXD_DIR: nowhere, INCUS_DIR: nowhere })).toMatchObject({ code: 3 })
  })
})
