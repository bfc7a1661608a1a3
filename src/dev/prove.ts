// `npm run prove [-- LAB…]`: proves the course with `quorate verify`, on three sets of controllers at once, because a proof
// spends much time waiting for clusters: in full on the release of new labs, and shortly on the older one. They are removed at
// the end. `.cache/prove-home-1.log` to `-3.log` show the progress.
//
// `npm run prove -- --changed` skips labs with a valid stamp in `.ci/proved`: nothing that their proof depends on has changed.
// Commit the stamps. `--release 12` proves on one release only, and `--keep` leaves the controllers for the next run, which then
// need not solve earlier labs again.

import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { parseArgs } from 'node:util'
import { type CourseLab, isOfQuestions } from '../course/course.ts'
import { loadCourse } from '../course/loader.ts'
import { messageOf } from '../errors.ts'
import { preventDeadlockAtExit } from '../garbage.ts'
import { digestOf, isFresh } from '../launch/fresh.js'
import { runProgram } from '../process/run.ts'
import { type Release, releases } from '../release.ts'
import { rootFolder } from '../root.ts'
import { environmentOf, programFile } from './program.ts'
import { isShort, proofOf } from './proof.ts'

preventDeadlockAtExit()

const { positionals: asked, values: options } = parseArgs({
  allowPositionals: true,
  options: { changed: { type: 'boolean' }, keep: { type: 'boolean' }, release: { type: 'string' } }
})
const course = await loadCourse(join(rootFolder, 'labs'))
const withControllers = course.labs.filter((lab) => !isOfQuestions(lab))
const began = performance.now()

/** Labs that README promises only on the release of new labs. `--release 12` proves them there all the same. */
const onlyOnNewRelease = options.release === undefined ? ['keystone', 'monitoring'] : []

/** The proof of one lab on one release. */
interface Task {
  readonly lab: CourseLab
  readonly release: Release
}

/**
 * The proofs that are still to be made. First those on the release of new labs, and the longest first, so that all three sets
 * of controllers finish together.
 */
const waiting = releases
  .toReversed()
  .filter((release) => options.release === undefined || options.release === String(release))
  .flatMap((release) => withControllers.map((lab): Task => ({ lab, release })))
  .filter(({ lab, release }) => !(isShort(release) && onlyOnNewRelease.includes(lab.id)))
  .filter(({ lab }) => asked.length === 0 || asked.includes(lab.id))
  .filter(({ lab, release }) => !(options.changed && isFresh(rootFolder, proofOf(course, lab, release))))
  .toSorted((one, other) => other.release - one.release || other.lab.minutes - one.lab.minutes)

const unknown = asked.filter((id) => !withControllers.some((lab) => lab.id === id))
if (unknown.length > 0) {
  const known = withControllers.map(({ id }) => id)
  console.error(`Not labs with controllers: ${unknown.join(', ')}. Those are: ${known.join(', ')}.`)
  process.exit(2)
}
if (waiting.length === 0) {
  console.log('Nothing that decides the proof of a lab has changed since it was made.')
  process.exit(0)
}

const timed = (text: string): string => {
  const seconds = Math.round((performance.now() - began) / 1000)
  return `${String(seconds).padStart(5)} s  ${text}`
}

/** Returns a function that runs `quorate` with this home, and logs its output with times. */
const quorateOn = (home: string) => {
  const environment = environmentOf(home) as Record<string, string>
  const logFile = join(rootFolder, '.cache', `${home}.log`)
  rmSync(logFile, { force: true })
  const onLine = (line: string): void => appendFileSync(logFile, `${timed(line)}\n`)
  return async (...argv: readonly string[]) => {
    const ended = await runProgram(process.execPath, [programFile, ...argv, '--yes'], { environment, onLine })
    if (ended.kind !== 'ended') throw new Error(`quorate ${argv.join(' ')}: ${ended.kind}`)
    return ended
  }
}

const homes = [1, 2, 3].slice(0, waiting.length).map((number) => quorateOn(`prove-home-${number}`))
let isProved = true

/** Runs a command that has to succeed. */
const demand = async (quorate: (typeof homes)[number], ...argv: readonly string[]): Promise<void> => {
  const { exitCode, stderr } = await quorate(...argv)
  if (exitCode !== 0) throw new Error(stderr)
}

/** Creates controllers of a release. */
const make = (quorate: (typeof homes)[number], release: Release): Promise<void> =>
  demand(quorate, 'up', '--release', String(release))

/** Makes waiting proofs with one home until none is left. Its controllers run the release that `current` names. */
const proveOn = async (quorate: (typeof homes)[number], current: Release): Promise<void> => {
  let running = current
  for (let task = waiting.shift(); task !== undefined; task = waiting.shift()) {
    const { lab, release } = task
    if (release !== running) {
      await demand(quorate, 'destroy')
      await make(quorate, release)
      running = release
    }
    const proof = proofOf(course, lab, release)
    // Taken before the proof: a change during it must not count as proved.
    const digest = digestOf(rootFolder, proof)
    const extent = isShort(release) ? ['--short'] : []
    const { exitCode, stdout, stderr } = await quorate('verify', lab.id, '--keep', ...extent)
    // Without a result, the end of standard error has the reason.
    console.log(timed(`Debian ${release}, ${stdout.trimEnd() || stderr.slice(-2000)}`))
    if (exitCode === 0) {
      mkdirSync(dirname(join(rootFolder, proof.stampFile)), { recursive: true })
      writeFileSync(join(rootFolder, proof.stampFile), digest)
    } else isProved = false
  }
  if (!options.keep) await demand(quorate, 'destroy')
}

const underWay: Promise<void>[] = []
// Set-up is done for one home after the other: the first may install the engine and build the image, and each takes the next
// free networks.
for (const quorate of homes) {
  const release = waiting[0]?.release
  if (release === undefined) break
  await demand(quorate, 'doctor', '--fix')
  await make(quorate, release)
  underWay.push(
    proveOn(quorate, release).catch((error: unknown) => {
      // The other sets of controllers go on, and take over what this one has left.
      console.log(timed(messageOf(error)))
      isProved = false
    })
  )
}
await Promise.all(underWay)
console.log(timed(isProved ? 'All of it is proved.' : 'Not all of it is proved.'))
process.exit(isProved ? 0 : 1)
