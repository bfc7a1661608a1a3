// `npm run lint` runs all static checks of the sources at once.

import { spawn } from 'node:child_process'
import { globSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { getProbe, probeIds } from '../../src/probes/registry.ts'
import { findLayerFaults } from './layers.ts'
import { findLockFaults } from './lock.ts'
import { findSourceFaults } from './sources.ts'
import { findUnreadFacts } from './unread-facts.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))

interface Verdict {
  readonly passes: boolean
  /** The output is shown only if the check fails. */
  readonly output: string
}

interface Check {
  readonly name: string
  readonly run: () => Promise<Verdict>
}

const program = (name: string, file: string, ...argv: readonly string[]): Check => ({
  name,
  run: async () => {
    const child = spawn(file, argv, {
      cwd: root,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...(process.stdout.isTTY ? { FORCE_COLOR: '1' } : {}) }
    })
    const exit = new Promise<number | null | Error>((resolve) => {
      child.once('error', resolve).once('close', resolve)
    })
    const [stdout, stderr, exitCode] = await Promise.all([text(child.stdout), text(child.stderr), exit])
    if (exitCode instanceof Error)
      return { passes: false, output: `${file} did not start: ${exitCode.message}. Install it.` }
    return { passes: exitCode === 0, output: `${stdout}${stderr}` }
  }
})

/** Runs a script of an installed package. */
const tool = (name: string, script: string, ...argv: string[]): Check =>
  program(name, process.execPath, join('node_modules', script), ...argv)

/** Runs a function of our own, which lists the faults. */
const rule = (name: string, faults: () => readonly string[]): Check => ({
  name,
  run: async () => {
    const found = faults()
    return { passes: found.length === 0, output: found.map((fault) => `${fault}\n`).join('') }
  }
})

const readText = (path: string): string => readFileSync(join(root, path), 'utf8')

const sourceFiles = (): string[] =>
  readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .map((path) => `src/${path.replaceAll('\\', '/')}`)
    .filter((path) => /\.(?:ts|tsx|js)$/.test(path))

/** These scripts are older than their check. New scripts are not added to this list. */
const unchecked = new Set(readText('test/tools/unchecked-scripts.txt').split('\n'))

const listScripts = (endings: string): readonly string[] =>
  globSync(`{src,labs,test}/**/*.${endings}`, { cwd: root })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !unchecked.has(path))

/** Reads the files that may name a fact. */
const readUsersOfFacts = (): readonly string[] =>
  [...globSync('{labs,test/fixtures/courses}/**/*.yaml', { cwd: root }), ...sourceFiles()].map(readText)

const parsePython = 'import ast, sys; [ast.parse(open(path).read(), path) for path in sys.argv[1:]]'

const checks: readonly Check[] = [
  tool(
    'format, lint rules, import cycles (biome)',
    '@biomejs/biome/bin/biome',
    'check',
    '--error-on-warnings',
    '--max-diagnostics=none'
  ),
  // This check includes the JavaScript files of src/launch, which have its types in doc comments.
  tool('types (tsc)', 'typescript/bin/tsc', '--project', '.'),
  tool('types of the web page (tsc)', 'typescript/bin/tsc', '--project', 'src/class/web/browser'),
  tool('types of the site (tsc)', 'typescript/bin/tsc', '--project', 'src/authoring/site/browser'),
  tool('unused files, exports and packages (knip)', 'knip/bin/knip.js', '--no-progress'),
  tool('duplicates (jscpd)', 'jscpd/run-jscpd.js', 'src'),
  // Scripts of labs are run by bash, and have the learner's values in double braces.
  program('shell scripts (shellcheck)', 'shellcheck', '--exclude=SC2148,SC1083', ...listScripts('{sh,bash}')),
  ...listScripts('pl').map((path) => program(`${path} (perl)`, 'perl', '-wc', path)),
  program('Python scripts (python3)', 'python3', '-c', parsePython, ...listScripts('py')),
  rule('import directions', () => sourceFiles().flatMap((path) => findLayerFaults(path, readText(path)))),
  rule('words stay in the catalogues', () => sourceFiles().flatMap((path) => findSourceFaults(path, readText(path)))),
  rule('facts are read', () =>
    findUnreadFacts(
      probeIds.map((id) => getProbe(id)),
      readUsersOfFacts()
    )
  ),
  rule('lock file', () => findLockFaults(JSON.parse(readText('package-lock.json'))))
]

const results = await Promise.all(
  checks.map(async ({ name, run }) => {
    const start = performance.now()
    const verdict = await run()
    return { name, ...verdict, seconds: (performance.now() - start) / 1000 }
  })
)

for (const { name, passes, output, seconds } of results) {
  console.log(`${passes ? 'ok  ' : 'FAIL'} ${name}, ${seconds.toFixed(1)} s`)
  if (!passes) console.log(output)
}
process.exitCode = results.every(({ passes }) => passes) ? 0 : 1
