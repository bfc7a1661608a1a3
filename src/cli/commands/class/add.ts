import { callError, QuorateError } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import { quoteShellWord } from '../../../base/text/shell-word.ts'
import { buildSeat } from '../../../class/acts.ts'
import { resizeSeats } from '../../../class/disks.ts'
import { createCredentials, createId, enrolStudents } from '../../../class/enrol.ts'
import { waitUntilSaved } from '../../../class/exam/attempt.ts'
import { adoptAttempts } from '../../../class/exam/save.ts'
import { computeSeatDisk, computeSeatMemory } from '../../../class/seats/size.ts'
import { joinServer } from '../../../class/servers/reach.ts'
import { readToken } from '../../../class/servers/token.ts'
import { parseSshKey } from '../../../class/ssh-key.ts'
import {
  type ClassMember,
  type ClassRegister,
  OpenClass,
  readClass,
  requireClass,
  withClassLock
} from '../../../class/store.ts'
import type { ClassWork } from '../../../class/work.ts'
import { loadCourse } from '../../../course/load/loader.ts'
import { toComparable } from '../../../grading/gradebook/names.ts'
import type { Enrolled } from '../../../grading/gradebook/roster.ts'
import { studentId } from '../../../grading/submission/submission.ts'
import { chooseDebianRelease } from '../../../testbed/machines/release.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { findClassCourse, updateCourse } from '../../course/class-course.ts'
import { loadRoster } from '../../grading/roster-file.ts'
import { confirm } from '../../output/confirm.ts'
import { formatTable } from '../../output/table.ts'
import {
  createMachinePreparer,
  explainError,
  loadRules,
  parseNumberOption,
  printResults,
  refuseInDesk,
  runForLearners,
  withLockedClass
} from './common.ts'
import { scheduleFetch } from './schedule.ts'

interface AddOptions {
  readonly server?: readonly string[]
  readonly roster?: string
  readonly studentColumn?: string
  readonly desksOnly?: boolean
  readonly disk?: string
}

interface CreateOptions extends AddOptions {
  readonly memory?: string
  readonly firstPort?: string
}

/** Collects the learners from the call and the roster. @throws call error `class-twice`, and the errors of rosters */
const collectStudents = async (
  context: CliContext,
  names: readonly string[],
  options: AddOptions
): Promise<readonly Enrolled[]> => {
  const roster = await loadRoster(context, options)
  if (roster?.repeated !== undefined)
    context.remark(
      stripControl(context.messages.class.repeated({ names: roster.repeated.join(', '), column: roster.column }))
    )
  const typed = names.map((name): Enrolled => ({ student: name.normalize('NFC').trim() }))
  const all = [...typed, ...(roster?.students ?? [])]
  const seen = new Set<string>()
  for (const { student } of all) {
    if (!studentId.safeParse(student).success)
      throw callError('class-student', { name: JSON.stringify(student.slice(0, 60)) })
    if (seen.has(toComparable(student))) throw callError('class-twice', { name: student })
    seen.add(toComparable(student))
  }
  return all.map(({ name, sshKey, ...rest }) => ({
    ...rest,
    ...(sshKey && { sshKey: parseSshKey(sshKey, rest.student) }),
    ...(name && { name: stripControl(name).replace(/\s+/g, ' ') })
  }))
}

const parseDisk = (typed: string | undefined, usual: number): number =>
  parseNumberOption('--disk', typed, usual, 0.1, 1000)

const newClass = async (context: CliContext, options: CreateOptions): Promise<ClassRegister> => {
  const course = await loadCourse(findClassCourse(context, await readClass(context.home)))
  return {
    version: 1,
    id: createId(),
    release: await chooseDebianRelease(context),
    memory: parseNumberOption('--memory', options.memory, computeSeatMemory(course), 0.1, 64),
    disk: parseDisk(options.disk, computeSeatDisk(course)),
    firstPort: parseNumberOption('--first-port', options.firstPort, 2201, 1024, 60_000),
    ...(await createCredentials()),
    servers: [],
    learners: [],
    abandoned: []
  }
}

/** Gives the seats the disk space of `--disk`. Without that option, their disk space grows with the course. */
const updateDisk = async (context: CliContext, work: ClassWork, typed: string | undefined): Promise<void> => {
  const { disk: before, isDiskChosen } = work.open.register
  if (typed !== undefined) {
    await resizeSeats(work, parseDisk(typed, before))
    await work.open.change({ isDiskChosen: true })
  } else if (!isDiskChosen) {
    const needed = computeSeatDisk((await loadRules(context, work)).course)
    // The class has its new course already, and the desks have to get that course in any case.
    await resizeSeats(work, Math.max(before, needed)).catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error
      context.remark(context.paint('warning', explainError(context, error)))
    })
  }
  const { disk } = work.open.register
  if (disk !== before) context.remark(context.messages.class.resized({ before, disk }))
}

/** Shows the students that were found in a roster, before seats are built for them. */
const confirmNewcomers = async (context: CliContext, newcomers: readonly Enrolled[]): Promise<boolean> => {
  if (newcomers.length === 0) return true
  const texts = context.messages.class
  context.remark(texts.newcomers(newcomers.length))
  for (const line of formatTable(newcomers.map(({ student, name = '' }) => [`  ${student}`, name])))
    context.remark(line)
  return !context.interactive || confirm(context, texts.buildQuestion)
}

/** @param built the learners as they were before their seats were built */
const nextSteps = (
  { messages }: CliContext,
  { learners: all }: ClassRegister,
  built: readonly ClassMember[],
  stopped: ReadonlySet<ClassMember>
): string | undefined => {
  const texts = messages.class
  if (built.length === 0) return texts.nextAdd
  const names = stopped.size === all.length ? [] : built.filter((one) => stopped.has(one)).map(({ student }) => student)
  const steps = [
    ...(built.some(({ seat }) => !seat.isReady) ? [texts.nextLogins] : []),
    ...(stopped.size > 0 ? [texts.nextOpen(names.map(quoteShellWord))] : [])
  ]
  return steps.length === 0 ? undefined : messages.cli.sentences(steps)
}

const build = async (
  context: CliContext,
  getRegister: () => Promise<ClassRegister>,
  names: readonly string[],
  options: AddOptions
): Promise<number> => {
  refuseInDesk()
  parseDisk(options.disk, 1)
  const tokens = (options.server ?? []).map(readToken)
  const students = await collectStudents(context, names, options)
  return withClassLock(context.home, context.lab.command, async () => {
    const joining = new OpenClass(context.home, await getRegister())
    const { memory, disk, isDiskChosen, firstPort } = joining.register
    if (tokens.length + joining.register.servers.length === 0) throw callError('class-no-server', {})
    const known = new Set(joining.register.learners.map(({ student }) => toComparable(student)))
    const newcomers = students.filter(({ student }) => !known.has(toComparable(student)))
    if (options.roster !== undefined && !(await confirmNewcomers(context, newcomers))) return 1
    if (!(await updateCourse(context, joining))) return 1
    // The certificate is stored before a server trusts it, because a token can be used only once.
    await joining.change({ memory, disk, isDiskChosen, firstPort })
    for (const token of tokens) {
      const server = await joinServer(joining.register, token)
      const others = joining.register.servers.filter(({ fingerprint }) => fingerprint !== server.fingerprint)
      await joining.change({ servers: [...others, server] })
      context.remark(context.messages.class.joined(server.addresses.join(', ')))
    }
    return withLockedClass(context, async (work) => {
      await updateDisk(context, work, options.disk)
      await enrolStudents(work, students)
      await scheduleFetch(context, work.open)
      const named = new Set(students.map(({ student }) => toComparable(student)))
      const learners = work.open.register.learners.filter(
        ({ student, seat }) => named.size === 0 || named.has(toComparable(student)) || !seat.isReady
      )
      const stopped = new Set<ClassMember>()
      const prepare = await createMachinePreparer(context, work)
      const results = await runForLearners(context, work, learners, async (seat, learner) => {
        await waitUntilSaved(context.home, learner, context.job.signal)
        await adoptAttempts(work, seat, learner)
        await buildSeat(work, seat, learner, { ...(await prepare(seat, learner)), isDeskOnly: options.desksOnly })
        if ((await seat.deskState()) !== 'running') stopped.add(learner)
        return context.messages.class.ready(seat.machine.name)
      })
      return printResults(context, results, nextSteps(context, work.open.register, learners, stopped))
    })
  })
}

/** Runs `quorate class create [LEARNER…] --server TOKEN…`, which begins a class. A second call completes the class. */
export const create: CommandHandler<[string[], CreateOptions]> = (context, names, options) =>
  build(
    context,
    async () => {
      const [wanted, known] = [await newClass(context, options), await readClass(context.home)]
      if (known === undefined) return wanted
      const { memory, disk, firstPort } = wanted
      if (known.learners.length === 0) return { ...known, memory, disk, firstPort, isDiskChosen: undefined }
      const other = (['memory', 'firstPort'] as const).some((key) => options[key] && wanted[key] !== known[key])
      if (other) throw callError('class-exists', {})
      return known
    },
    names,
    options
  )

/** Runs `quorate class add [LEARNER…]`, which adds learners or servers, or else completes and updates all seats. */
export const add: CommandHandler<[string[], AddOptions]> = (context, names, options) =>
  build(context, () => requireClass(context.home), names, options)
