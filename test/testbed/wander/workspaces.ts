// The wandering learner outside the course. The rule: no action in one workspace changes the files or the points of another one,
// and a workspace comes back exactly as it was left.

import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { assert } from 'vitest'
import { readManifest } from '../../../src/progress/store/manifest.ts'
import { type Disk, labs, parseScreen, type System, scripts, succeed, tasks } from './system.ts'

/** The course, the standalone lab `side`, and the build of `cache`. */
type Place = 'course' | 'side' | 'challenge'

interface State {
  readonly open: Place
  /** The files of each workspace that exists. */
  readonly disks: Readonly<Partial<Record<Place, Disk>>>
  /** The end of a challenge leads there. */
  readonly homework: Place
  /** Whether the open challenge is passed. */
  readonly isPassed: boolean
}

type Points = Readonly<Record<string, number>>

export const newWorkspaces = () => ({
  state: { open: 'course', disks: {}, homework: 'course', isPassed: false } as State,
  /** As the screen showed them last. `challenge` is 1 from its first pass on. */
  points: { side: 0, challenge: 0 } as Points,
  /** Makes each piece of work unique. */
  count: 0
})
type Workspaces = ReturnType<typeof newWorkspaces>

/** The part of the model that is about the course. */
interface CourseModel {
  /** `backup` is the file of the last export. */
  readonly files: { backup: string | undefined }
  /** Judges the points of the course's labs after a hand-in. */
  onHandIn(pointsOf: (lab: string) => number): void
  onAdoption(): void
}

export interface Move {
  readonly name: string
  /** @returns the workspaces whose points it may have changed */
  run(model: Workspaces, system: System, course: CourseModel): Promise<readonly Place[]>
}

const places: readonly Place[] = ['course', 'side', 'challenge']
const placeOf = (lab: string): Place => places.find((place) => place === lab) ?? 'course'
const labIn = { course: 'clock', side: 'side', challenge: 'cache' }
const starts = { course: {}, side: { 'store.install': 'solution', 'store.start': 'solution' }, challenge: {} }
const listPlaces = ({ disks }: State) => places.filter((place) => disks[place] !== undefined)
const countPoints = (disk: Disk = {}, lab: string) => (`${lab}.start` in disk ? 3 : `${lab}.install` in disk ? 1 : 0)

const withDisk = (state: State, disk: Disk): State => ({ ...state, disks: { ...state.disks, [state.open]: disk } })

const withoutChallenge = ({ disks: { challenge: _, ...disks }, homework }: State): State => ({
  open: homework,
  disks,
  homework,
  isPassed: false
})

/** A passed challenge is not kept. */
const switchTo = (state: State, open: Place): State => {
  const { disks, homework } = state.isPassed ? withoutChallenge(state) : state
  return {
    open,
    disks: { [open]: starts[open], ...disks },
    homework: open === 'challenge' ? homework : open,
    isPassed: false
  }
}

/** What `labs` tells about the workspaces. */
const readOverview = async (system: System) => {
  const { stdout } = await succeed(system, 'labs')
  const names = { course: 'the course', side: 'the lab side', challenge: 'the challenge cache.build' }
  const open = places.find((place) => stdout.includes(`hold the workspace of ${names[place]}.`)) ?? 'course'
  const points: Points = {
    ...Object.fromEntries([...labs, 'side'].map((lab) => [lab, parseScreen(stdout)(lab).points])),
    challenge: Number(stdout.includes('Build: passed on'))
  }
  return {
    open,
    existing: places.filter((place) => place === open || stdout.includes(`\n  ${names[place]}: `)),
    // The program names itself as it was started, which is not always `quorate`.
    wayToCourse: /the course: .* (goto .*)/.exec(stdout)?.[1]?.split(' ') ?? [],
    points
  }
}

const assertPointsKept = ({ points }: Workspaces, now: Points, changed: readonly Place[], name: string) => {
  for (const [lab, before] of Object.entries(points))
    if (!changed.includes(placeOf(lab)))
      assert.equal(now[lab], before, `${name} has changed the points of another workspace: ${lab}`)
}

/** Holds after each step in the course. */
export const assertOthersUnchanged = async (model: Workspaces, system: System) => {
  const { open, existing, points } = await readOverview(system)
  assertPointsKept(model, points, ['course'], 'a step in the course')
  const expected = listPlaces(withDisk(model.state, {}))
  assert.deepEqual([open, existing], ['course', expected], 'a step in the course has changed the workspaces')
}

/** New controllers have only the course. Adopted ones have all workspaces, whose points show again after their next check. */
export const noteNewHome = async (model: Workspaces, system: System, how: 'adopt' | 'remove') => {
  if (how === 'remove') model.state = newWorkspaces().state
  const { points } = await readOverview(system)
  assert.equal(points['challenge'], model.points['challenge'], 'an import has lost the result of a challenge')
  assert.include([0, countPoints(model.state.disks.side, 'side')], points['side'], 'an import has given wrong points')
  model.points = points
}

/** Checks the open workspace, which also finishes what a killed command has begun. */
const checkAll = async (system: System) => {
  const ran = await system.quorate(['check', '--all'])
  assert(ran.code <= 1, `check does not answer: ${ran.stderr}`)
}

/** @returns the workspace whose points the check may have changed */
const noteCheck = async (model: Workspaces, system: System): Promise<readonly Place[]> => {
  const { open, disks, isPassed } = model.state
  const { points } = await readOverview(system)
  if (open === 'side') assert.equal(points['side'], countPoints(disks.side, 'side'), 'wrong points on the screen: side')
  if (open === 'challenge') {
    const isDone = countPoints(disks.challenge, 'cache') === 3
    assert.equal(points['challenge'], isDone ? 1 : model.points['challenge'], 'wrong result of the challenge')
    model.state = { ...model.state, isPassed: isPassed || isDone }
  }
  return [open]
}

/** After a kill and the next check, the workspaces have to be in one of these states. */
const recoverTo = async (model: Workspaces, system: System, states: readonly State[]) => {
  const { open, existing } = await readOverview(system)
  const found = states.find((state) => state.open === open && isDeepStrictEqual(listPlaces(state), existing))
  assert(found, `a kill has left these workspaces: ${existing}, with ${open} open`)
  model.state = found
  return noteCheck(model, system)
}

interface Switch {
  readonly args: readonly string[]
  readonly after: State
  /** A kill may also leave this state. */
  readonly between?: State
}

/** Each one is undefined where it makes no sense. */
const switches = {
  'go to side': (state) =>
    state.open === 'side' ? undefined : { args: ['goto', 'side'], after: switchTo(state, 'side') },
  'go to the course': (state, args) =>
    state.open === 'course' ? undefined : { args, after: switchTo(state, 'course') },
  'open the challenge': (state) => ({ args: ['challenge', 'cache'], after: switchTo(state, 'challenge') }),
  'end the challenge': (state) =>
    state.open === 'challenge' ? { args: ['challenge', 'end'], after: switchTo(state, state.homework) } : undefined,
  'give the challenge up': (state) =>
    state.disks.challenge && { args: ['challenge', 'cache', '--give-up'], after: withoutChallenge(state) },
  'begin the challenge again': (state) => ({
    args: ['challenge', 'cache', '--again'],
    after: switchTo(withoutChallenge(state), 'challenge'),
    between: withoutChallenge(state)
  })
} satisfies Record<string, (state: State, wayToCourse: readonly string[]) => Switch | undefined>

const nameMove = (name: string, killAt?: number) =>
  killAt === undefined ? name : `${name} (killed at ${Math.round(killAt * 100)} %)`

const switching = (name: keyof typeof switches, killAt?: number): Move => ({
  name: nameMove(name, killAt),
  run: async (model, system) => {
    const { state } = model
    const planned: Switch | undefined = switches[name](state, (await readOverview(system)).wayToCourse)
    if (planned === undefined) return []
    const { args, after, between = state.isPassed ? withoutChallenge(state) : state } = planned
    const readId = async () => (await readManifest(system.context.home))?.workspace
    const left = await readId()
    const ran = await system.quorate(args, killAt)
    if (ran.code === 137) {
      await checkAll(system)
      // Two runs of the challenge can have the same files, so only the id tells whether the switch has happened.
      return recoverTo(model, system, (await readId()) === left ? [state, between, after] : [after, between])
    }
    assert.equal(ran.code, 0, `${args.join(' ')}: ${ran.stderr}`)
    model.state = after
    return []
  }
})

/** Does the next task by hand. Work in the course has steps of its own. */
const work: Move = {
  name: 'work',
  run: async (model, system) => {
    const { open, disks } = model.state
    const file = tasks.map((task) => `${labIn[open]}.${task}`).find((name) => disks[open]?.[name] === undefined)
    if (open === 'course' || file === undefined) return []
    model.count += 1
    const author = `own-${open}-${model.count}`
    await system.shell((scripts.get(file) ?? '').replace('solution', author))
    model.state = withDisk(model.state, { ...disks[open], [file]: author })
    return []
  }
}

const check: Move = {
  name: 'check',
  run: async (model, system) => {
    const other = model.state.open === 'course' ? 'side' : 'store'
    assert.equal((await system.quorate(['check', other])).code, 2, 'a lab of another workspace was checked')
    await checkAll(system)
    return noteCheck(model, system)
  }
}

const reset = (isUndone: boolean): Move => ({
  name: isUndone ? 'reset and undo' : 'reset',
  run: async (model, system) => {
    const { open } = model.state
    if (open === 'course') return []
    await succeed(system, 'reset', labIn[open])
    assert.deepEqual(await system.readDisk(), starts[open], 'reset has not led to the start of its workspace')
    if (isUndone) await succeed(system, 'undo')
    else model.state = withDisk(model.state, starts[open])
    return [open]
  }
})

const submit = (killAt?: number): Move => ({
  name: nameMove('submit', killAt),
  run: async (model, system, course) => {
    const before = await system.countSubmissions()
    let ran = await system.quorate(['submit'], killAt)
    if (ran.code === 137) {
      await checkAll(system)
      return ['course', 'side', ...(await recoverTo(model, system, [model.state]))]
    }
    assert.equal(ran.code, 0, `submit: ${ran.stderr}`)
    assert.equal(await system.countSubmissions(), before + 1, 'a plain submit has not written exactly one file')
    // It has finished an interrupted hand-in, which grades the state of that time.
    if (ran.stderr.includes('add --discard')) ran = await succeed(system, 'submit')
    const { points } = await readOverview(system)
    course.onHandIn((lab) => points[lab] ?? Number.NaN)
    assert.equal(points['side'], countPoints(model.state.disks.side, 'side'), 'wrong points in a hand-in: side')
    const total = [...labs, 'side'].reduce((sum, lab) => sum + (points[lab] ?? 0), 0)
    assert.match(ran.stdout, new RegExp(`^${total} of 19`, 'm'), 'shown and handed-in points differ')
    return ['course', 'side']
  }
})

const backUp = async (system: System, course: CourseModel, killAt?: number) => {
  const file = system.pathOf('backup')
  if (killAt !== undefined) await system.quorate(['export', file], killAt)
  await succeed(system, 'export', file)
  course.files.backup = file
  return file
}

/** The import is that of an earlier backup, which another workspace may have been open for. */
const exchange = (killAt?: number): Move => ({
  name: nameMove('import and export', killAt),
  run: async (_, system, course) => {
    if (course.files.backup !== undefined) await succeed(system, 'import', course.files.backup)
    await backUp(system, course, killAt)
    return []
  }
})

const adopt = (killAt?: number): Move => ({
  name: nameMove('lose the home, adopt and import', killAt),
  run: async (model, system, course) => {
    const file = await backUp(system, course)
    const manifest = await readManifest(system.context.home)
    assert(manifest)
    await system.loseHome()
    await succeed(system, 'up', '--adopt', manifest.id)
    if (killAt !== undefined) await system.quorate(['import', file], killAt)
    await succeed(system, 'import', file)
    course.onAdoption()
    await noteNewHome(model, system, 'adopt')
    return []
  }
})

const switchNames = Object.keys(switches) as (keyof typeof switches)[]
const killAt = fc.option(
  fc.nat(99).map((percent) => percent / 100),
  { nil: undefined, freq: 2 }
)

const move = fc.oneof(
  { arbitrary: fc.constant(work), weight: 4 },
  { arbitrary: fc.constant(check), weight: 2 },
  { arbitrary: fc.tuple(fc.constantFrom(...switchNames), killAt).map((args) => switching(...args)), weight: 6 },
  { arbitrary: killAt.map(submit), weight: 3 },
  fc.boolean().map(reset),
  fc.oneof(killAt.map(exchange), killAt.map(adopt))
)

/** Most begin with work in another workspace, so that there is something to lose. */
export const excursions: fc.Arbitrary<readonly Move[]> = fc
  .tuple(
    fc.constantFrom(
      [],
      [switching('go to side'), work],
      [switching('go to side'), work, check],
      [switching('open the challenge'), work],
      [switching('open the challenge'), work, work, check]
    ),
    fc.array(move, { minLength: 1, maxLength: 5 })
  )
  .map((parts) => parts.flat())

/** Makes the moves, and goes back to the course. The rule has to hold after each one. */
export const travel = async (model: Workspaces, system: System, moves: readonly Move[], course: CourseModel) => {
  model.state = withDisk(model.state, await system.readDisk())
  model.points = (await readOverview(system)).points
  for (const { name, run } of [...moves, switching('go to the course')]) {
    const changed = await run(model, system, course)
    const { open, existing, points } = await readOverview(system)
    const { state } = model
    assertPointsKept(model, points, changed, `"${name}"`)
    model.points = points
    assert.deepEqual(
      await system.readDisk(),
      state.disks[state.open],
      `after "${name}", ${state.open} is not as it was left`
    )
    assert.deepEqual([open, existing], [state.open, listPlaces(state)], `wrong workspaces after "${name}"`)
  }
}
