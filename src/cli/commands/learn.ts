import { QuorateError } from '../../base/errors.ts'
import { loadMessages } from '../../i18n/locale.ts'
import { readLiveDrill } from '../../progress/store/drill.ts'
import { acquireUiLock } from '../../progress/store/lock.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import { readPlaces } from '../../progress/store/places.ts'
import {
  findSwitchForLab,
  isLabAtHand,
  openStudy,
  requireCourseLab,
  requireOpenableLab
} from '../../progress/study/study.ts'
import { askBackground, type Background, parseColorFgBg } from '../../render/terminal/background.ts'
import { createPaint, type Paint } from '../../render/terminal/paint.ts'
import { wasRestarted } from '../../testbed/host-services/interruptions.ts'
import type { SwitchRequest, SwitchTarget } from '../../tui/frame/switch-request.ts'
import type { UiStart } from '../../tui/frame/ui.ts'
import { type BackgroundWork, createBackgroundWork } from '../../tui/work/background-work.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { commandNames } from '../help-groups.ts'
import { switchForLab } from '../machines/switch.ts'
import { askLine, confirm } from '../output/confirm.ts'

export const canShowUi = ({ interactive, json }: CliContext): boolean =>
  interactive && !json && process.env['TERM'] !== 'dumb'

interface Opening {
  /** The UI opens this lab, or else the list of labs. */
  readonly lab?: string | undefined
  readonly beginsWithSetup: boolean
  /** With this property, the UI opens the drills, and may begin one drill. */
  readonly drills?: UiStart['drills']
  readonly sheetRow?: UiStart['sheetRow']
  readonly screenReader?: boolean | undefined
  readonly mouse?: boolean | undefined
}

/** Opens the workspace of a lab, and asks before the slow build of a new one. @returns whether the workspace is open */
const openHomework = async (context: CliContext, id: string, backgroundWork: BackgroundWork): Promise<boolean> => {
  const study = await openStudy(context.home, context.courseFolder)
  const lab = requireOpenableLab(study, id)
  if (findSwitchForLab(study, lab)?.isNew && !(await confirm(context, context.messages.workspace.buildQuestion(id))))
    return false
  await switchForLab(context, study, lab, false, backgroundWork)
  return true
}

/** Changes the workspace while the UI is closed. After a failure, the UI opens too. @returns the lab to open next */
const switchBetweenUis = async (
  called: CliContext,
  target: SwitchTarget,
  backgroundWork: BackgroundWork
): Promise<string | undefined> => {
  // `--yes` was given for the setup, and must not begin or end anything.
  const context = { ...called, yes: false }
  const { messages } = context
  if (target === 'follow') return undefined
  if (target === 'exam') return (await import('./exam.ts')).switchExamForUi(context)
  try {
    return (await openHomework(context, target.homework, backgroundWork)) ? target.homework : undefined
  } catch (error) {
    if (!(error instanceof QuorateError) || context.job.signal.aborted) throw error
    const { message, fix } = error.render(messages)
    context.remark(messages.cli.sentences([message, fix]))
  }
  await askLine(context, messages.exam.goOn)
  return undefined
}

/** Opens the terminal UI. The UI is closed and opened again for each switch of the workspace. */
export const showUi = async (called: CliContext, first: Opening): Promise<number> => {
  let context = called
  await using _lock = await acquireUiLock(context.home.uiLock, context.lab.command)
  using backgroundWork = createBackgroundWork()
  for (let opening = first; ;) {
    const end = await showUiOnce(context, opening, backgroundWork)
    if (typeof end === 'number') return end
    context = { ...context, locale: end.locale, messages: await loadMessages(end.locale) }
    opening = {
      ...first,
      lab: await switchBetweenUis(context, end.target, backgroundWork),
      beginsWithSetup: false,
      drills: undefined,
      sheetRow: end.sheetRow
    }
  }
}

/** @returns the exit code, or the workspace that the learner wants */
export const showUiOnce = async (
  context: CliContext,
  {
    lab: labId,
    beginsWithSetup,
    drills,
    sheetRow,
    screenReader,
    mouse = process.env['QUORATE_MOUSE'] === '1'
  }: Opening,
  backgroundWork: BackgroundWork
): Promise<number | SwitchRequest> => {
  const { home, courseFolder, locale, messages } = context
  const { signal } = context.job
  // Ink reads this variable, too.
  const spoken = screenReader === true || process.env['INK_SCREEN_READER'] === 'true'
  const [{ openUi }, study, background, places] = await Promise.all([
    import('../../tui/open.tsx'),
    openStudy(home, courseFolder),
    backgroundFor(context.paint),
    readPlaces(home)
  ])
  const { color, unicode, links } = context.paint
  const wanted = labId ?? (study.challenge && !study.closed.has(study.challenge.lab) ? study.challenge.lab : undefined)
  const asked = wanted === undefined ? undefined : requireOpenableLab(study, wanted)
  if (asked && !isLabAtHand(study, asked)) return { target: { homework: asked.id }, locale }
  const lab = asked?.id
  const setup = beginsWithSetup ? (context.yes ? 'agreed' : 'ask') : undefined
  return await openUi({
    home,
    courseFolder,
    paint: createPaint(color, unicode, { links, spoken, background }),
    start: { study, language: { locale, messages }, lab, setup, places, drills, sheetRow },
    // This module is loaded after the first frame, because the code for engines is half of the program.
    openMachines: async (report) =>
      (await import('../../testbed/connection/connection.ts')).connectTestbed(context.lab, courseFolder, {
        report,
        signal
      }),
    actOnSnapshot: async (act, job) =>
      (await import('../../testbed/rollback/snapshot-acts.ts')).actOnSnapshot(context.lab, act, job),
    backgroundWork,
    changes: {
      preview: async (request, job) =>
        (await import('../../testbed/rollback/change.ts')).previewChange(context.lab, request, job),
      perform: async (plan, job, hooks) =>
        (await import('../../testbed/rollback/change.ts')).performChange(context.lab, plan, job, hooks)
    },
    challenges: {
      open: async (plan, job, onSolve) =>
        (await import('../../testbed/challenge/open.ts')).openChallenge(context.lab, plan, job, onSolve),
      leave: async (job) => (await import('../../testbed/challenge/open.ts')).leaveChallenge(context.lab, 'save', job)
    },
    runCall: async (call, shown) => {
      const { runInForeground, shieldFromCtrlC } = await import('../../base/programs/foreground.ts')
      const options = [
        '--lang',
        shown,
        ...(context.isCourseNamed ? ['--course', courseFolder] : []),
        ...(unicode ? [] : ['--ascii']),
        ...(color ? [] : ['--no-color'])
      ]
      return shieldFromCtrlC(() => runInForeground(process.execPath, [context.lab.program, ...options, ...call]))
    },
    handIn: async () => (await import('../grading/hand-in-access.ts')).createHandInAccess(context),
    setup: {
      survey: async () => (await import('../../testbed/machines/setup.ts')).surveyMachine(context.lab),
      asRoot: async ({ engine, findings }, shown, show) =>
        (await import('../../testbed/machines/as-root.ts')).fixAsRoot(
          { ...context.lab, engine, findings, locale: shown, canAsk: true },
          show
        ),
      perform: async (survey, job) =>
        (await import('../../testbed/machines/setup.ts')).runSetup(context.lab, survey, job)
    },
    drills: {
      begin: async (options, job) =>
        (await import('../../testbed/drills/begin.ts')).beginDrill(context.lab, options, job),
      end: async (options, job) => (await import('../../testbed/drills/end.ts')).endDrill(context.lab, options, job)
    },
    signal,
    // The work would keep the lock. As after a second Ctrl-C, the next command finishes or undoes the rest of the work.
    forceEnd: (code) => void setTimeout(() => process.exit(code), 300).unref(),
    mouse
  })
}

/** Asks the terminal for its background. The answer comes while the UI still loads, so the question costs no time. */
const backgroundFor = async ({ color }: Paint): Promise<Background | undefined> => {
  const { env, stdin, stdout } = process
  const known = parseColorFgBg(env['COLORFGBG'])
  // The console of Linux would print a part of the question.
  const canAsk = color && known === undefined && env['TERM'] !== 'linux'
  return canAsk ? askBackground(stdin, stdout) : known
}

interface LearnOptions {
  readonly screenReader?: boolean
  readonly mouse?: boolean
}

const learn: CommandHandler<[string?, LearnOptions?]> = async (context, lab, { screenReader, mouse } = {}) => {
  if (canShowUi(context)) {
    const beginsWithSetup = (await readManifest(context.home)) === undefined || (await wasRestarted(context.home))
    const isInDrill = lab === undefined && (await readLiveDrill(context.home)) !== undefined
    return showUi(context, { lab, beginsWithSetup, drills: isInDrill ? {} : undefined, screenReader, mouse })
  }
  return lab === undefined ? (await import('./labs.ts')).run(context) : (await import('./read.ts')).run(context, lab)
}

/**
 * Runs `quorate [learn] [LAB]`, which opens the terminal UI, with the setup if there is no testbed yet.
 * Without a terminal, the command prints the list of labs or the lesson.
 */
export const run: typeof learn = (context, lab, options) =>
  learn(context, lab, options).catch(async (error: unknown) => {
    // `learn` is the default command, so the word may be a mistyped command.
    if (lab !== undefined && error instanceof QuorateError && error.code === 'lab-unknown') {
      const others = commandNames.filter((name) => name !== lab)
      requireCourseLab((await openStudy(context.home, context.courseFolder)).course, lab, others)
    }
    throw error
  })
