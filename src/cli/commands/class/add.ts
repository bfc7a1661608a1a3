import { stripControl } from '../../../base/text/control.ts'
import { quoteShellWord } from '../../../base/text/shell-word.ts'
import { refuseInDesk } from '../../../class/open.ts'
import { readToken } from '../../../class/servers/token.ts'
import { type Added, type AdditionListener, addToClass, type Foundation } from '../../../class/use-cases/add.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { loadRoster } from '../../grading/roster-file.ts'
import { confirm } from '../../output/confirm.ts'
import { formatTable } from '../../output/table.ts'
import {
  explainError,
  parseDiskOption,
  parseNumberOption,
  printResults,
  remarkOnEachLearner,
  remarkOnSchedule,
  toClassCall
} from './common.ts'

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

const createListener = (context: CliContext): AdditionListener => {
  const { remark, paint } = context
  const texts = context.messages.class
  return {
    confirmNewcomers: async (newcomers) => {
      remark(texts.newcomers(newcomers.length))
      for (const line of formatTable(newcomers.map(({ student, name = '' }) => [`  ${student}`, name]))) remark(line)
      return !context.interactive || confirm(context, texts.buildQuestion)
    },
    confirmCourse: ({ memory, ...change }) => {
      remark(texts.course.changes(change))
      if (memory !== undefined) remark(paint('warning', texts.course.moreMemory(memory)))
      return confirm(context, texts.course.question)
    },
    onJoined: ({ addresses }) => remark(texts.joined(addresses.join(', '))),
    onResized: (before, disk) => remark(texts.resized({ before, disk })),
    onNotResized: (error) => remark(paint('warning', explainError(context, error))),
    onScheduling: (changes) => {
      const lines = changes.map((change) => {
        if (change.kind === 'cron') return texts.schedule.cron(change.line)
        return change.kind === 'timer' ? texts.schedule.timer(change.file) : texts.schedule.linger
      })
      if (lines.length > 0) remark([texts.schedule.heading, ...lines].join('\n  - '))
    },
    onNotScheduled: (error) => remarkOnSchedule(context, error),
    onBuilt: remarkOnEachLearner(context, ({ name }) => texts.ready(name))
  }
}

const adviseNextSteps = ({ messages }: CliContext, { register, results, stopped }: Added): string | undefined => {
  const texts = messages.class
  const [all, built] = [register.learners, results.map(({ learner }) => learner)]
  if (built.length === 0) return texts.nextAdd
  const names = stopped.size === all.length ? [] : built.filter((one) => stopped.has(one)).map(({ student }) => student)
  const steps = [
    ...(built.some(({ seat }) => !seat.isReady) ? [texts.nextLogins] : []),
    ...(stopped.size > 0 ? [texts.nextOpen(names.map(quoteShellWord))] : [])
  ]
  return steps.length === 0 ? undefined : messages.cli.sentences(steps)
}

const parseFoundation = ({ memory, firstPort }: CreateOptions): Foundation => ({
  memory: memory === undefined ? undefined : parseNumberOption('--memory', memory, 0.1, 64),
  firstPort: firstPort === undefined ? undefined : parseNumberOption('--first-port', firstPort, 1024, 60_000)
})

const build = async (
  context: CliContext,
  names: readonly string[],
  options: CreateOptions,
  command: 'create' | 'add'
): Promise<number> => {
  refuseInDesk()
  const disk = parseDiskOption(options.disk)
  const tokens = (options.server ?? []).map(readToken)
  const roster = await loadRoster(context, options)
  if (roster?.repeated !== undefined)
    context.remark(
      stripControl(context.messages.class.repeated({ names: roster.repeated.join(', '), column: roster.column }))
    )
  const addition = { names, roster, tokens, disk, isDeskOnly: options.desksOnly, program: context.lab.program }
  const foundation = command === 'create' ? parseFoundation(options) : undefined
  const added = await addToClass(toClassCall(context), addition, foundation, createListener(context))
  return added === undefined ? 1 : printResults(context, added.results, adviseNextSteps(context, added))
}

/** Runs `quorate class create [LEARNER…] --server TOKEN…`, which begins a class. A second call completes the class. */
export const create: CommandHandler<[string[], CreateOptions]> = (context, names, options) =>
  build(context, names, options, 'create')

/** Runs `quorate class add [LEARNER…]`, which adds learners or servers, or else completes and updates all seats. */
export const add: CommandHandler<[string[], AddOptions]> = (context, names, options) =>
  build(context, names, options, 'add')
