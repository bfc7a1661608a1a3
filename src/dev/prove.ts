// `npm run prove [-- LAB… DRILL…]`: records what the recordings of the course do not prove, with several sets of controllers at
// once, because a proof spends much time waiting for clusters. `.cache/prove-home-1.log` to `-3.log` show the progress.

import { appendFileSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { loadDrills } from '../course/drills/read.ts'
import { loadCourse } from '../course/loader.ts'
import { runProgram } from '../process/run.ts'
import { planRehearsals } from '../prove/prove-drills.ts'
import { statesToRecord } from '../prove/recording/record-lab.ts'
import { replayRehearsal } from '../prove/recording/replay-drill.ts'
import { replayLab } from '../prove/recording/replay-lab.ts'
import { recordedTargets, select } from '../prove/targets.ts'
import { rootFolder } from '../root.ts'
import { preventDeadlockAtExit } from '../runtime/garbage.ts'
import { environmentOf, programFile } from './program.ts'

preventDeadlockAtExit()

const began = performance.now()
const course = await loadCourse(join(rootFolder, 'labs'))
const drills = (await loadDrills(course)).all
const asked = process.argv.slice(2)
const isAsked = ({ id }: { readonly id: string }): boolean => asked.length === 0 || asked.includes(id)

const known = [...course.labs, ...drills].map(({ id }) => id)
const unknown = asked.filter((id) => !known.includes(id))
if (unknown.length > 0) {
  console.error(`No labs or drills: ${unknown.join(', ')}. Those are: ${known.join(', ')}.`)
  process.exit(2)
}

/** The arguments of one call of `quorate`. */
type Call = readonly string[]

// The longest first, so that all sets of controllers finish together.
const labCalls: Call[] = []
const targets = await recordedTargets(
  course,
  select(course, []).filter(({ lab }) => isAsked(lab))
)
for (const target of targets.toSorted(
  (one, other) => other.release - one.release || other.lab.minutes - one.lab.minutes
)) {
  const { lab, release } = target
  const due = statesToRecord(lab, await replayLab(course, lab, { ...target, locale: 'en' }), [])
  if (due.length > 0) labCalls.push(['verify', '--record', '--release', String(release), lab.id])
}

const drillCalls: Call[] = []
for (const drill of drills.filter(isAsked)) {
  const proofs = await Promise.all(planRehearsals(drill, 1, '').map((rehearsal) => replayRehearsal(course, rehearsal)))
  if (!proofs.every(({ ok }) => ok)) drillCalls.push(['drill', 'verify', '--record', drill.id])
}

const timed = (text: string): string => {
  const seconds = Math.round((performance.now() - began) / 1000)
  return `${String(seconds).padStart(5)} s  ${text}`
}

const homes = [1, 2, 3].map((number) => `prove-home-${number}`)
const logOf = (home: string): string => join(rootFolder, '.cache', `${home}.log`)
mkdirSync(join(rootFolder, '.cache'), { recursive: true })
for (const home of homes) rmSync(logOf(home), { force: true })

let isProved = true
let fixed: Promise<unknown> = Promise.resolve()

/** Makes waiting calls with one home until none is left. */
const work = async (home: string, waiting: Call[]): Promise<void> => {
  const environment = environmentOf(home) as Record<string, string>
  const onLine = (line: string): void => appendFileSync(logOf(home), `${timed(line)}\n`)
  const quorate = (call: Call) => runProgram(process.execPath, [programFile, ...call, '--yes'], { environment, onLine })
  for (let call = waiting.shift(); call !== undefined; call = waiting.shift()) {
    // One at a time: the first may install the engine, and each further lab may need higher limits of the kernel.
    fixed = fixed.then(() => quorate(['doctor', '--fix']))
    await fixed
    const ended = await quorate(call)
    // Without a result, the end of standard error has the reason.
    console.log(timed(ended.kind === 'ended' ? ended.stdout.trimEnd() || ended.stderr.slice(-2000) : ended.kind))
    if (ended.kind !== 'ended' || ended.exitCode !== 0) isProved = false
  }
}

await Promise.all(homes.map((home) => work(home, labCalls)))
// A drill measures time, and two cores carry no more than two of them.
await Promise.all(homes.slice(0, 2).map((home) => work(home, drillCalls)))
console.log(timed(isProved ? 'The recordings prove all of it.' : 'Not all of it is proved.'))
process.exit(isProved ? 0 : 1)
