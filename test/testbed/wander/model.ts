// A learner who does things in any order, and the promises that have to hold after each step.
// The same steps run on controllers in memory and on real ones.

import * as fc from 'fast-check'
import { assert } from 'vitest'
import { readJournal } from '../../../src/progress/journal/journal.ts'
import { readManifest } from '../../../src/progress/store/manifest.ts'
import { openStudy, requireCourseLab } from '../../../src/progress/study/study.ts'
import { connectTestbed } from '../../../src/testbed/connection/connection.ts'
import type { Ran } from '../../support/program.ts'
import { assertScreensAgree } from './screens.ts'
import { courseFolder, type Disk, labs, readScreen, type System, scripts, succeed, tasks } from './system.ts'
import { assertOthersUnchanged, excursions, type Move, newWorkspaces, noteNewHome, travel } from './workspaces.ts'

const needsOf = (lab: string) => (lab === 'api' ? ['cache', 'store'] : [])

const newModel = () => ({
  disk: {} as Disk,
  /** Makes each piece of work and each snapshot unique. */
  count: 0,
  saved: new Map<string, Disk>(),
  /** What `undo` has to bring back. */
  replaced: undefined as Disk | 'unknown' | undefined,
  /** For each lab, the disk when it was opened, if its work began right then. */
  starts: new Map<string, Disk>(),
  /** The labs with work that Quorate has had no chance to see. */
  unseen: new Set<string>(),
  /** The tasks that have passed on the learner's own files. */
  passed: new Set<string>(),
  /** The tasks that a killed command was about to solve. They may count or not, also if the learner does them. */
  interrupted: new Set<string>(),
  /** The points of each lab when a snapshot was saved. */
  pointsIn: new Map<string, Record<string, number>>(),
  solvedLines: 0,
  /** Whether the store has not worked since its experiment failed, and whether that has ever failed. */
  isStoreFaulty: false,
  wasStoreFaulty: false,
  submissions: 0,
  /** The file of the last export. */
  backup: undefined as string | undefined,
  /** The other fields are about the workspace of the course. */
  workspaces: newWorkspaces()
})
type Model = ReturnType<typeof newModel>

/** Their names and the undo points are lost with the home. */
const forgetStates = (model: Model) =>
  void Object.assign(model, {
    saved: new Map(),
    pointsIn: new Map(),
    starts: new Map(),
    replaced: undefined,
    unseen: new Set()
  })

const labOf = (file: string) => file.split('.')[0] ?? ''
const isBegun = (disk: Disk, lab: string) => `${lab}.install` in disk
const passes = (disk: Disk, lab: string) => `${lab}.start` in disk && !(lab === 'store' && 'mistake' in disk)

const isOwnWork = (disk: Disk, file: string) => disk[file]?.startsWith('own') === true

/**
 * The points that a lab may have. The learner's own files count. Those of a solution can count only where own files have passed.
 * @param experiment the points that the experiment may have: it shows them only after it has run
 */
const allowedPoints = ({ disk, passed, interrupted }: Model, lab: string, experiment: readonly number[]) => {
  const [ofInstall = [], ofStart = []] = [isBegun(disk, lab), passes(disk, lab)].map((isDone, at) => {
    const file = `${lab}.${tasks[at]}`
    const points = at === 0 ? [1] : lab === 'store' ? experiment.map((more) => 2 + more) : [2]
    if (!isDone) return [0]
    if (isOwnWork(disk, file)) return interrupted.has(file) ? [0, ...points] : points
    return passed.has(file) ? [0, ...points] : [0]
  })
  return ofInstall.flatMap((first) => ofStart.map((second) => first + second))
}

/** Holds after each step. @param said what the step has told the learner */
const verify = async (model: Model, system: System, said: string) => {
  const disk = await system.readDisk()
  for (const [file, author] of Object.entries(model.disk)) {
    const isOwn = author.startsWith('own')
    const isNamed =
      new RegExp(`^  ${labOf(file)}(?:: |$)`, 'm').test(said) ||
      (disk[file] === 'solution' && new RegExp(`missing tasks of .*${labOf(file)}`).test(said))
    if (isOwn && disk[file] !== author) assert(isNamed, `work vanished unnamed: ${file}\n${said}`)
  }
  assert(!('fault' in disk), 'the fault of an experiment is still there')
  model.disk = disk
  const solved = await listSolved(system)
  for (const file of solved.slice(model.solvedLines)) if (disk[file] !== 'solution') model.interrupted.add(file)
  model.solvedLines = solved.length
  for (const file of Object.keys(disk)) if (isOwnWork(disk, file)) model.passed.add(file)
  const screen = await readScreen(system)
  if (model.isStoreFaulty && passes(disk, 'store')) {
    if (said.includes('Solving store:') && !isOwnWork(disk, 'store.start'))
      assert.isAtMost(screen('store').points, 1, 'a failed experiment has turned into points')
    model.isStoreFaulty = false
  }
  await assertScreensAgree(system.context.home, courseFolder)
  await assertOthersUnchanged(model.workspaces, system)
  for (const lab of labs.filter((id) => !model.unseen.has(id)))
    assert.include(allowedPoints(model, lab, [0, 4]), screen(lab).points, `wrong points on the screen: ${lab}`)
}

type Act = (model: Model, system: System) => Promise<Ran | undefined>

const step = (name: string, act: Act): fc.AsyncCommand<Model, System> => ({
  check: () => true,
  run: async (model, system) => verify(model, system, `\n${(await act(model, system))?.stderr}`),
  toString: () => name
})

/** As the terminal UI does it. */
const open =
  (id: string): Act =>
  async (model, { context }) => {
    const { signal } = new AbortController()
    const lab = requireCourseLab((await openStudy(context.home, courseFolder)).course, id)
    await using connection = await connectTestbed(context, courseFolder, { report: () => undefined, signal })
    await connection.begin(lab, () => undefined)
    await (await connection.check(lab, 'en', signal)).note()
    model.unseen.delete(id)
    return undefined
  }

/** Does the next task of a lab by hand, or repairs it. */
const work =
  (lab: string, isInUi: boolean): Act =>
  async (model, system) => {
    const { disk } = model
    if (passes(disk, lab) || !needsOf(lab).every((need) => isBegun(disk, need))) return undefined
    if (isInUi) await open(lab)(model, system)
    if (isInUi && !isBegun(disk, lab)) model.starts.set(lab, disk)
    const file = `${lab}.${isBegun(disk, lab) ? 'start' : 'install'}`
    model.count += 1
    await system.shell((scripts.get(file) ?? '').replace('solution', disk[file] ?? `own-${model.count}`))
    model.unseen.add(lab)
    return undefined
  }

const check =
  (lab: string): Act =>
  async (model, system) => {
    const ran = await system.quorate(['check', lab])
    assert.equal(ran.code, passes(model.disk, lab) ? 0 : 1, `check does not answer: ${ran.stdout}${ran.stderr}`)
    model.unseen.delete(lab)
    return ran
  }

const save: Act = async (model, system) => {
  model.count += 1
  const name = `mine-${model.count}`
  model.saved.set(name, model.disk)
  const ran = await succeed(system, 'snapshot', 'save', name)
  const screen = await readScreen(system)
  model.pointsIn.set(name, Object.fromEntries(labs.map((id) => [id, screen(id).points])))
  return ran
}

/** Runs a command that replaces the state. @returns also the disk after it */
const change = async (model: Model, system: System, ...args: string[]) => {
  const ran = await succeed(system, ...args)
  const disk = await system.readDisk()
  if (ran.stderr.includes('is saved first') || JSON.stringify(disk) !== JSON.stringify(model.disk))
    model.replaced = model.disk
  model.unseen.clear()
  model.starts.clear()
  return { ...ran, disk }
}

const pickSnapshot = async ({ context }: System, index: number) => {
  const { snapshots = [] } = (await readManifest(context.home)) ?? {}
  return snapshots[index % snapshots.length]?.name ?? ''
}

const restore =
  (index: number): Act =>
  async (model, system) => {
    const name = await pickSnapshot(system, index)
    const ran = await change(model, system, 'snapshot', 'restore', name)
    if (model.saved.has(name)) assert.deepEqual(ran.disk, model.saved.get(name))
    const screen = await readScreen(system)
    for (const [id, points] of Object.entries(model.pointsIn.get(name) ?? {}))
      assert.isAtLeast(screen(id).points, points, `a snapshot has not brought its points back: ${id}`)
    return ran
  }

const reset =
  (lab: string): Act =>
  async (model, system) => {
    const start = model.starts.get(lab) ?? {}
    const ran = await change(model, system, 'reset', lab)
    assert(!isBegun(ran.disk, lab), 'reset has left work on its lab')
    for (const [file, author] of Object.entries(start))
      if (author.startsWith('own')) assert.equal(ran.disk[file], author, `reset lost work from before its lab: ${file}`)
    return ran
  }

const goTo =
  (lab: string, options: string[]): Act =>
  async (model, system) => {
    const ran = await change(model, system, 'goto', lab, ...options)
    assert(!isBegun(ran.disk, lab), 'goto has left work on its lab')
    for (const need of needsOf(lab)) assert(passes(ran.disk, need), `goto ended without a need: ${need}`)
    assert.notEqual((await readScreen(system))(lab).state, 'locked', 'the lab is locked after goto')
    const solved = labs.filter((id) => ran.stderr.includes(`Solving ${id}:`))
    const rebuilt = labs.filter((id) => new RegExp(`tasks of .*${id}.* that you have passed`).test(ran.stderr))
    const isImported = (await readJournal(system.context.home)).some((line) => line.isImported)
    if (options.length > 0 && !isImported) assert.includeMembers(needsOf(lab), solved)
    if (options.length > 0) assert.includeMembers([...needsOf(lab), ...rebuilt], solved)
    const isOwnStart = (disk: Disk) =>
      !isBegun(disk, lab) &&
      needsOf(lab).every((need) => passes(disk, need) && tasks.every((task) => isOwnWork(disk, `${need}.${task}`)))
    const isDecided = model.interrupted.size === 0
    if (options.length > 0 && isDecided && [model.disk, ...model.saved.values()].some(isOwnStart))
      for (const need of needsOf(lab))
        assert.isAtLeast((await readScreen(system))(need).points, 3, 'goto has preferred a solution to own work')
    return ran
  }

/** Visits other workspaces, and comes back to the course. */
const excursion =
  (moves: readonly Move[]): Act =>
  async (model, system) => {
    await travel(model.workspaces, system, moves, {
      files: model,
      onHandIn: (pointsOf) => {
        for (const id of labs)
          assert.include(allowedPoints(model, id, [4]), pointsOf(id), `wrong points in a hand-in: ${id}`)
        model.unseen.clear()
      },
      onAdoption: () => {
        forgetStates(model)
        model.unseen = new Set(labs)
      }
    })
    assert.deepEqual(await system.readDisk(), model.disk, 'the course has not come back as it was left')
    model.submissions = await system.countSubmissions()
    return undefined
  }

const solve =
  (lab: string): Act =>
  async (model, system) => {
    const ran = await change(model, system, 'solve', lab)
    assert(passes(ran.disk, lab), 'solve has not solved')
    return ran
  }

const undo: Act = async (model, system) => {
  const { replaced } = model
  if (replaced === undefined) assert.equal((await system.quorate(['undo'])).code, 2)
  if (replaced === undefined || replaced === 'unknown') return undefined
  const ran = await change(model, system, 'undo')
  assert.deepEqual(ran.disk, replaced, 'undo has not brought the state back')
  return ran
}

const submit =
  (lab: string): Act =>
  async (model, system) => {
    const ran = await succeed(system, 'submit', lab)
    const points = Number(/^(\d+) of/m.exec(ran.stdout)?.[1])
    assert.include(allowedPoints(model, lab, [4]), points, 'wrong points in a hand-in')
    assert.equal((await readScreen(system))(lab).points, points, 'shown and handed-in points differ')
    model.submissions += 1
    assert.equal(await system.countSubmissions(), model.submissions, 'an earlier submission is gone')
    return ran
  }

/** Comes before the steps that need the store, so that they are not rare. */
const finishStore = async (model: Model, system: System) => {
  for (const _ of tasks) {
    await work('store', false)(model, system)
    model.disk = await system.readDisk()
  }
}

const experiment =
  (hasMistake: boolean): Act =>
  async (model, system) => {
    await finishStore(model, system)
    if (hasMistake) await system.shell('touch /srv/wander/mistake')
    const ran = await system.quorate(['check', 'store', '--experiments'])
    const outcome = hasMistake ? 'FAILED' : 'passed'
    assert.match(
      ran.stdout,
      new RegExp(`${outcome} +It is started.*${outcome} +It comes back`, 's'),
      'wrong report of an experiment'
    )
    if (hasMistake) Object.assign(model, { isStoreFaulty: true, wasStoreFaulty: true })
    model.unseen.delete('store')
    return ran
  }

const kill =
  (args: readonly string[], at: number): Act =>
  async (model, system) => {
    model.count += 1
    const name =
      args[1] === 'save'
        ? [`cut-${model.count}`]
        : args[1] === 'restore'
          ? [await pickSnapshot(system, model.count)]
          : []
    const ran = await system.quorate([...args, ...name], at)
    const next = await system.quorate(['check', '--all'])
    assert(next.code <= 1, `the command after a kill does not answer: ${next.stderr}`)
    const isChanged = JSON.stringify(await system.readDisk()) !== JSON.stringify(model.disk)
    if (isChanged || ran.stderr.includes('is saved first')) model.replaced = isChanged ? model.disk : 'unknown'
    model.submissions = await system.countSubmissions()
    model.starts.clear()
    model.unseen.clear()
    return ran
  }

const listSolved = async ({ context }: System) =>
  (await readJournal(context.home)).flatMap((line) => (line.event === 'solved' ? `${line.lab}.${line.task}` : []))

const decline =
  (args: readonly string[]): Act =>
  async (model, system) => {
    const [command, id = ''] = args
    // `solve` asks only if it has something to do.
    if (command === 'solve' && passes(model.disk, id)) return undefined
    const readState = () => Promise.all([system.readDisk(), readManifest(system.context.home), listSolved(system)])
    const before = await readState()
    system.disturb?.({ saysNo: true })
    const { code } = await system.quorate(args)
    system.disturb?.({})
    assert.include(command === 'undo' ? [1, 2] : [1], code)
    assert.deepEqual(await readState(), before, 'something has changed after a no')
    return undefined
  }

/** Runs a command while the store is done and slow. */
const timeOut =
  (command: 'solve' | 'save', timeOuts: number): Act =>
  async (model, system) => {
    await finishStore(model, system)
    // With unseen work in an unchecked snapshot, `goto` may need a second try, which `undo.test.ts` covers.
    if (command === 'save' && timeOuts > 1) await system.quorate(['check', '--all'])
    const before = new Set(await listSolved(system))
    system.disturb?.({ timeOuts })
    const ran = await (command === 'save' ? save(model, system) : system.quorate(['solve', 'store']))
    system.disturb?.({})
    assert.include(timeOuts === 1 ? [0] : [0, 1, 3], ran?.code)
    assert.deepEqual(new Set(await listSolved(system)), before, 'a time-out has cost points')
    if (ran?.stderr.includes('is saved first')) {
      model.replaced = model.disk
      model.starts.clear()
    }
    return ran
  }

const backUp: Act = async (model, system) => {
  model.backup = system.pathOf('backup')
  return succeed(system, 'export', model.backup)
}

/** An earlier backup has nothing new, and gives nothing back. */
const importEarlier: Act = async (model, system) => {
  if (model.backup === undefined) return undefined
  const before = await readJournal(system.context.home)
  const ran = await succeed(system, 'import', model.backup)
  assert.deepEqual(await readJournal(system.context.home), before, 'an earlier backup has changed the journal')
  return ran
}

/** Loses the home after a backup, and goes on with the same controllers or with new ones. The first import is killed. */
const loseHome =
  (how: 'adopt' | 'remove', isImportFirst: boolean, killAt: number): Act =>
  async (model, system) => {
    const { disk } = model
    await system.quorate(['check', '--all'])
    const before = await readScreen(system)
    await backUp(model, system)
    const [manifest, solved] = [await readManifest(system.context.home), await listSolved(system)]
    assert(manifest && model.backup)
    await system.loseHome()
    assert.include((await succeed(system, 'status')).stdout, `up --adopt ${manifest.id}`, 'the controllers are hidden')
    const getControllers = async () => {
      if (how === 'remove') await succeed(system, 'destroy', '--lost', manifest.id)
      await succeed(system, 'up', ...(how === 'adopt' ? ['--adopt', manifest.id] : ['--prefix', manifest.prefix]))
    }
    if (!isImportFirst) await getControllers()
    await system.quorate(['import', model.backup], killAt)
    await succeed(system, 'import', model.backup)
    if (isImportFirst) await getControllers()
    assert.notInclude((await succeed(system, 'status')).stdout, manifest.id)
    assert.deepEqual(await listSolved(system), solved, 'the import has given points back')
    forgetStates(model)
    await noteNewHome(model.workspaces, system, how)
    if (how === 'adopt') return system.quorate(['check', '--all'])
    model.disk = {}
    const ran = await goTo('api', ['--needed'])(model, system)
    const isFree = (id: string) => id !== 'api' && !(id === 'store' && model.wasStoreFaulty)
    for (const id of labs.filter((other) => isFree(other) && passes(disk, other) && before(other).points >= 3))
      assert.isAtLeast((await readScreen(system))(id).points, 3, `going on has cost points: ${id}`)
    return ran
  }

const moves = {
  export: backUp,
  import: importEarlier,
  'move to new controllers': loseHome('remove', true, 1),
  'goto api': goTo('api', ['--needed']),
  'submit store': submit('store')
}

/** Tries to get the points of a failed experiment by moving. `verify` sees it if they rise. */
const moveAfterFailure =
  (names: readonly (keyof typeof moves)[]): Act =>
  async (model, system) => {
    for (const act of [experiment(true), ...names.map((name) => moves[name])]) await step('', act).run(model, system)
    return submit('store')(model, system)
  }

const lab = fc.constantFrom(...labs)
const killable = fc.oneof(
  fc.tuple(fc.constantFrom('reset', 'goto', 'solve', 'submit'), lab),
  fc.constantFrom(['undo'], ['snapshot', 'save'], ['snapshot', 'restore'], ['check', 'store', '--experiments'])
)
const working = fc
  .tuple(lab, fc.boolean())
  .map(([id, isInUi]) => step(`work ${id}${isInUi ? ' in the UI' : ''}`, work(id, isInUi)))

const steps = fc.oneof(
  { arbitrary: working, weight: 5 },
  lab.map((id) => step(`open ${id}`, open(id))),
  lab.map((id) => step(`check ${id}`, check(id))),
  fc.constant(step('save', save)),
  fc.nat(11).map((index) => step(`restore ${index}`, restore(index))),
  lab.map((id) => step(`reset ${id}`, reset(id))),
  fc
    .tuple(lab, fc.subarray(['--needed']))
    .map(([id, options]) => step(['goto', id, ...options].join(' '), goTo(id, options))),
  lab.map((id) => step(`solve ${id}`, solve(id))),
  fc.constant(step('undo', undo)),
  {
    arbitrary: excursions.map((moves) => step(`[${moves.map(({ name }) => name).join(', ')}]`, excursion(moves))),
    weight: 3
  },
  fc.constantFrom(step('export', backUp), step('import', importEarlier)),
  fc
    .tuple(fc.constantFrom('adopt', 'remove'), fc.boolean(), fc.nat(45))
    .map(([how, isFirst, percent]) =>
      step(
        `lose the home, ${isFirst ? `import, ${how}` : `${how}, import`} (killed at ${percent} %)`,
        loseHome(how, isFirst, percent / 100)
      )
    ),
  lab.map((id) => step(`submit ${id}`, submit(id))),
  fc.boolean().map((fails) => step(fails ? 'failing experiment' : 'experiment', experiment(fails))),
  fc
    .tuple(killable, fc.nat(99))
    .map(([args, percent]) => step(`kill ${args.join(' ')} at ${percent} %`, kill(args, percent / 100)))
)

const stepsWithDisturbances = fc.oneof(
  { arbitrary: steps, weight: 16 },
  fc
    .array(fc.constantFrom(...(Object.keys(moves) as (keyof typeof moves)[])), { minLength: 1, maxLength: 4 })
    .map((names) => step(`fail the experiment, ${names.join(', ')}`, moveAfterFailure(names))),
  fc
    .oneof(
      fc.tuple(fc.constantFrom('reset', 'goto', 'solve'), lab),
      fc.constantFrom(['undo'], ['snapshot', 'restore', 'untouched'])
    )
    .map((args) => step(`say no to ${args.join(' ')}`, decline(args))),
  fc
    .constantFrom(['solve', 1] as const, ['save', 1] as const, ['save', Number.POSITIVE_INFINITY] as const)
    .map(([command, count]) => step(`${command} with ${count} time-outs`, timeOut(command, count)))
)

/** Runs sequences of steps, each on a new system. `QUORATE_WANDER_SEED` and `QUORATE_WANDER_RUNS` choose others. */
export const wander = (
  newSystem: () => Promise<System>,
  {
    minLength,
    isDisturbed,
    ...run
  }: { seed: number; numRuns: number; minLength: number; isDisturbed?: boolean; endOnFailure?: boolean }
) =>
  fc.assert(
    fc.property(
      fc.array(isDisturbed ? stepsWithDisturbances : steps, { minLength, maxLength: 15, size: 'max' }),
      (sequence) => fc.asyncModelRun(async () => ({ model: newModel(), real: await newSystem() }), sequence)
    ),
    {
      ...run,
      plugins: [fc.unbiased()],
      seed: Number(process.env['QUORATE_WANDER_SEED'] ?? run.seed),
      numRuns: Number(process.env['QUORATE_WANDER_RUNS'] ?? run.numRuns)
    }
  )
