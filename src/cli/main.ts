import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { CommanderError } from 'commander'
import { readProxy } from '../base/downloads.ts'
import { exitCodeOf, Interrupted, QuorateError, toQuorateError } from '../base/errors.ts'
import { preventDeadlockAtExit } from '../base/own-process/garbage.ts'
import { getInvocation } from '../base/own-process/invocation.ts'
import { getWindowSize } from '../base/own-process/window-size.ts'
import { stripControl } from '../base/text/control.ts'
import { builtInFolder } from '../course/load/built-in.ts'
import { resolveCourseFolder } from '../course/load/origin.ts'
import { setCommandsInCourse, setEngine, setInvocation } from '../i18n/invocation.ts'
import { chooseLocale, loadMessages } from '../i18n/locale.ts'
import type { Locale, Messages } from '../i18n/messages.ts'
import { type Home, locateHome } from '../progress/store/home.ts'
import { parseColorFgBg } from '../render/terminal/background.ts'
import { showsLinks } from '../render/terminal/link.ts'
import { createPaint, supportsUnicode } from '../render/terminal/paint.ts'
import { commands } from './commands.ts'
import type { CliContext } from './context.ts'
import { findLangOption, type GlobalOptions, splitArguments } from './global-options.ts'
import { commandNames } from './help-groups.ts'
import { createOutput, type Output } from './output/output.ts'
import { createProgress } from './output/progress.ts'
import { buildProgram, translateCallError } from './program.ts'
import { loadVmManager } from './vm/route.ts'

/** Runs before every command. A home that cannot be upgraded now stays unchanged, and the command names the trouble. */
const upgradeIfOld = async (home: Home, courseFolder: string): Promise<void> => {
  // Most commands do not need the schema of the manifest, and loading the schema would slow their start.
  const isOld = /^\{\s*"version": ?1,/.test(await readFile(home.manifest, 'utf8').catch(() => ''))
  if (!isOld) return
  const { upgradeHome } = await import('../testbed/workspace/upgrade-home.ts')
  await upgradeHome(home, courseFolder).catch((error: unknown) => {
    if (!(error instanceof QuorateError)) throw error
  })
}

/** A shell gives an interrupted program this exit code, which is 128 + SIGINT. */
const interruptedCode = 130

/** These commands show the total of a course, or grade by that total. */
const showPoints = ['start', 'learn', 'labs', 'course', 'grade', 'submit', 'regrade', 'gradebook', 'lint']

/** These commands write texts of the course that are read on another computer, or compared with recorded texts. */
const writeForOthers = ['regrade', 'gradebook', 'grade-worker', 'class', 'lint', 'verify']

const findCourseFolder = async (named: string | undefined): Promise<string> => {
  if (named !== undefined) return resolveCourseFolder(named)
  const home = locateHome(process.env)
  const choice = existsSync(home.course)
    ? await (await import('./course/chosen-course.ts')).readCourseChoice(home)
    : undefined
  return choice?.folder ?? builtInFolder
}

/** Sets the variables for proxy and mirror. `--mirror` overrides the variable, which overrides the stored mirror. */
const setUpDownloads = async (asked: string | undefined): Promise<void> => {
  const { env } = process
  const home = locateHome(env)
  Object.assign(env, readProxy(env))
  if (asked === undefined && (env['QUORATE_MIRROR'] || !existsSync(home.mirror))) return
  const { readMirror, rememberMirror } = await import('./machines/chosen-mirror.ts')
  env['QUORATE_MIRROR'] = await (asked === undefined ? readMirror(home) : rememberMirror(home, asked))
}

/** Runs the program. @returns its exit code */
export const main = async (argv: readonly string[]): Promise<number> => {
  preventDeadlockAtExit()
  const { env, platform, stdout } = process
  const { globals, rest, typed } = parseCall(argv.slice(2))
  const unicode = supportsUnicode(env, platform) && !globals.includes('--ascii')
  const locale = localeFor(findLangOption(globals), unicode)
  setInvocation(getInvocation)
  const messages = await loadMessages(locale)
  const output = createOutput(unicode)
  const signal = interruptionSignal()
  let exitCode = 0
  stdout.on('error', (error: NodeJS.ErrnoException) => {
    // The reader has ended, as in `quorate labs | head -1`. That is not an error.
    if (error.code === 'EPIPE') process.exit(exitCode)
  })
  const program = buildProgram({
    messages,
    invocation: getInvocation,
    columns: () => getWindowSize(stdout).columns,
    firstWord: rest[0],
    print: (text) => output.print(text.replace(/\n$/, '')),
    execute: async (handler, parameters, options, files) => {
      const caller = { program: resolve(argv[1] ?? ''), command: ['quorate', ...typed].join(' ').slice(0, 200) }
      if (existsSync(locateHome(env).importing))
        await (await import('../grading/backup/import.ts')).finishImport(locateHome(env))
      // `course use` has to work even if the last choice is damaged.
      const isChoosing = rest[0] === 'course' && rest[1] === 'use'
      const courseFolder = isChoosing ? builtInFolder : await findCourseFolder(options.course)
      await upgradeIfOld(locateHome(env), courseFolder)
      await setUpDownloads(options.mirror)
      const context = createContext({ options, courseFolder, caller, messages, locale, unicode, output, signal })
      if (files.some(({ use }) => use !== 'read'))
        (await import('./named-files.ts')).requireSeparateOutputs(files, context)
      const manager = await loadVmManager(platform, env)
      const command = commands.some(({ syntax }) => syntax.split(' ')[0] === rest[0]) ? (rest[0] ?? '') : 'learn'
      if (!writeForOthers.includes(command)) setCommandsInCourse(commandNames)
      if (command === 'start') await (await import('./commands/add-command.ts')).offerCommand(context)
      // The command itself reports a course that cannot be read.
      if (courseFolder !== builtInFolder && showPoints.includes(command))
        await (await import('./course/chosen-course.ts')).warnOfChangedPoints(context).catch(() => undefined)
      if (['check', 'labs', 'status', 'up'].includes(command) && existsSync(context.home.handIn))
        await (await import('./machines/interruptions.ts')).remarkOnHandIn(context)
      const inVm =
        manager && (await (await import('./vm/in-vm.ts')).runInVm(context, manager, { command, globals, rest }))
      exitCode = inVm ?? (await handler(context, ...parameters))
    }
  })
  try {
    await program.parseAsync([...globals, ...rest], { from: 'user' })
    return exitCode
  } catch (error) {
    // Commander ends the help and the version with this error.
    if (error instanceof CommanderError && error.exitCode === 0) return 0
    if (error instanceof Interrupted || signal.aborted) {
      const { readUnfinishedAction } = await import('../progress/store/unfinished.ts')
      const unfinished = await readUnfinishedAction(locateHome(env)).catch(() => undefined)
      output.remark(unfinished === undefined ? messages.cli.interruptedOnly : messages.cli.interrupted)
      return interruptedCode
    }
    const known =
      error instanceof CommanderError
        ? translateCallError(error, program)
        : toQuorateError(error, locateHome(env).folder)
    printError(known, messages, output, globals)
    return exitCodeOf[known.kind]
  } finally {
    output.clear()
  }
}

/** `npm start -- COMMAND` arrives as `start COMMAND`. So `start` is the command only if no other command follows. */
const parseCall = (args: readonly string[]) => {
  const isStart = args[0] === 'start'
  const typed = isStart ? args.slice(1) : args
  const { globals, rest } = splitArguments(typed)
  return isStart && rest.length === 0 ? { globals, rest: ['start'], typed: args } : { globals, rest, typed }
}

/** A terminal that is not UTF-8 gets English, unless Chinese is asked for. */
const localeFor = (asked: string | undefined, unicode: boolean): Locale =>
  asked === undefined && !unicode ? 'en' : chooseLocale(asked, process.env)

/** Aborts at the first signal to end, so that the command can clean up. A second signal ends the program at once. */
const interruptionSignal = (): AbortSignal => {
  const interruption = new AbortController()
  const onSignal = (signal: NodeJS.Signals): void => {
    // A terminal that closes causes SIGHUP twice, because its shell sends the signal too.
    if (interruption.signal.aborted && signal !== 'SIGHUP') process.exit(interruptedCode)
    // A shell that hangs up takes the terminal back just before it ends. If Quorate leaves raw mode in that moment,
    // SIGTTOU stops this process, and nobody continues it. With a handler, the call is repeated until the shell has
    // ended.
    if (signal === 'SIGHUP' && process.stdin.isRaw) process.on('SIGTTOU', () => undefined)
    interruption.abort()
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, onSignal)
  return interruption.signal
}

interface Surroundings {
  readonly options: GlobalOptions
  readonly courseFolder: string
  /** `program` is the file that was started, and `command` is the command line as it was typed. */
  readonly caller: { readonly program: string; readonly command: string }
  readonly messages: Messages
  readonly locale: Locale
  readonly unicode: boolean
  readonly output: Output
  readonly signal: AbortSignal
}

const createContext = (surroundings: Surroundings): CliContext => {
  const { options, courseFolder, caller, messages, locale, unicode, output, signal } = surroundings
  const { env, stdin, stdout, stderr } = process
  const json = options.json === true
  const color = options.color && !env['NO_COLOR'] && !json
  const progress = createProgress(
    {
      write: output.draw,
      columns: getWindowSize(stderr).columns,
      live: stderr.isTTY === true && env['TERM'] !== 'dumb'
    },
    messages,
    createPaint(color && stderr.isTTY === true && stderr.hasColors(), unicode)
  )
  output.clearWith(progress.clear)
  setEngine(options.engine)
  const home = locateHome(env)
  return {
    messages,
    locale,
    home,
    courseFolder,
    isCourseNamed: options.course !== undefined,
    engine: options.engine,
    json,
    yes: options.yes === true,
    brief: stdout.isTTY === true && options.verbose !== true,
    verbose: options.verbose === true,
    interactive: stdin.isTTY === true && stdout.isTTY === true,
    paint: createPaint(color && stdout.isTTY === true && stdout.hasColors(), unicode, {
      links: stdout.isTTY === true && !json && showsLinks(env),
      background: parseColorFgBg(env['COLORFGBG'])
    }),
    ...getWindowSize(stdout),
    job: {
      report: progress.report,
      signal,
      onStartedAgain: (one) => output.remark(messages.grade.startedAgain(one)),
      onAdministratorPrompt: (change) => output.remark(messages.engine.administratorPrompt[change])
    },
    lab: {
      ...caller,
      home,
      courseFolder,
      engine: options.engine,
      connect: async (kind) => (await import('../engines/open.ts')).openEngine(kind, home)
    },
    print: output.print,
    remark: output.remark,
    printJson: output.printJson,
    printParts: output.printParts
  }
}

/** Prints an error as one paragraph, or as the document of `--json`. */
const printError = (error: QuorateError, messages: Messages, output: Output, globals: readonly string[]): void => {
  const text = error.render(messages)
  // The texts may quote typed input, a file or the output of a controller.
  const [message, fix] = [stripControl(text.message), stripControl(text.fix)]
  if (globals.includes('--json')) output.printJson({ error: { code: error.code, message, fix } })
  else output.remark(`quorate: ${messages.cli.sentences([message, fix])}`)
  if (!globals.includes('--verbose')) return
  for (let cause: unknown = error; cause instanceof Error; cause = cause.cause) process.stderr.write(`${cause.stack}\n`)
}
