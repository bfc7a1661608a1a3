import { rm } from 'node:fs/promises'
import { homedir, hostname, userInfo } from 'node:os'
import { callError, getMessage, QuorateError } from '../../base/errors.ts'
import { runProgram } from '../../base/programs/run.ts'
import { parseRelease, type Release } from '../../base/release.ts'
import { rootFolder } from '../../base/root.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import type { EngineKind } from '../../engines/engines.ts'
import { createHost } from '../../engines/host.ts'
import { chooseEngine, openEngine } from '../../engines/open.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import { findLostTestbeds } from '../../testbed/machines/lost.ts'
import { describeLostTestbed } from '../../testbed/machines/lost-text.ts'
import { examineNetwork } from '../../testbed/machines/network.ts'
import { prepareInTurn } from '../../testbed/machines/prepare-in-turn.ts'
import { findDebianRelease, readCourseBoxes } from '../../testbed/machines/release.ts'
import { findBlockers, needsFix } from '../../testbed/machines/setup-plan.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { buildHostReport } from '../machines/host-report.ts'
import { offerFix } from '../machines/offer-fix.ts'
import { makeUnfitError } from '../machines/unfit.ts'

interface Options {
  readonly fix?: boolean
  readonly user?: string
  readonly image?: `${Release}`
  readonly report?: boolean
}

interface ShownFinding extends Pick<DoctorFinding, 'level'> {
  readonly id: string
  readonly message: string
  readonly fix?: string
}

/** Runs `quorate doctor`, which shows what this machine lacks for the engine. `--fix` installs and starts it. */
export const run: CommandHandler<[Options]> = async (context, { fix, user, image, report }) => {
  const kind = await chooseEngine(context.engine ?? (await recordedEngine(context)))
  const engine = await openEngine(kind, context.home)
  const release = image === undefined ? await findDebianRelease(context) : parseRelease(image)
  const boxes = await readCourseBoxes(context)
  if (user !== undefined && !fix) throw callError('user-without-fix', {})
  if (report && !fix) return printReport(context, kind, engine.examine(release, boxes))
  let findings = await engine.examine(release, boxes)
  const blockers = fix ? findBlockers(kind, findings) : []
  if (blockers.length > 0 && (report || context.json)) return run(context, report ? { report } : {})
  if (blockers.length > 0) throw makeUnfitError(context.messages, blockers)
  const isFixing = fix && findings.some(needsFix)
  if (isFixing && !(await offerFix(context, kind, findings, release))) return 1
  if (user !== undefined) await engine.admit(user, context.job)
  if (image !== undefined) await buildForOthers(context, kind, release)
  // The user runs the remaining steps, because an image or a box in root's home is of no use to them.
  if (user !== undefined && !context.json) return 0
  if (report) return printReport(context, kind, engine.examine(release, boxes))
  if (isFixing || image !== undefined) findings = await engine.examine(release, boxes)
  findings = [...findings, ...(await examineNetwork(context.lab))]
  const { messages } = context
  const shown: readonly ShownFinding[] = [
    ...findings.map(({ id, level, detail = '' }) => ({
      id,
      level,
      ...messages.doctor.findings[id][level]({ detail })
    })),
    ...(await findLostTestbeds(context.lab)).map((lab) => ({
      id: 'lab.lost',
      level: 'warn' as const,
      ...describeLostTestbed(lab, messages)
    }))
  ]
  if (context.json) context.printJson({ findings: shown.map(({ id, ...rest }) => ({ id, engine: kind, ...rest })) })
  else context.print(shown.map((finding) => findingText(context, finding)).join('\n'))
  return findings.some(({ level }) => level === 'error') ? 3 : 0
}

/** Root needs its image only until the engine has imported it. After an interruption, the next call reuses it. */
const rootCache = '/var/cache/quorate'

const buildForOthers = async ({ home, job }: CliContext, kind: EngineKind, release: Release): Promise<void> => {
  await prepareInTurn(await openEngine(kind, { ...home, cache: rootCache }), release, job)
  await rm(rootCache, { recursive: true, force: true })
}

/** The report is also printed if the engine cannot be examined. */
const printReport = async (
  context: CliContext,
  kind: EngineKind,
  examining: Promise<readonly DoctorFinding[]>
): Promise<number> => {
  const found = await examining.then(
    async (findings) => [...findings, ...(await examineNetwork(context.lab))],
    (error: unknown) => (error instanceof QuorateError ? error.render(context.messages).message : getMessage(error))
  )
  const personal = {
    folders: [context.home.folder, rootFolder, homedir()],
    user: userInfo().username,
    machine: hostname()
  }
  const report = await buildHostReport(createHost(runProgram), kind, found, personal)
  if (context.json) context.printJson({ report })
  else context.print(report)
  return 0
}

/** Reads the engine of the testbed, if there is one. Commands that need the testbed report a broken manifest. */
const recordedEngine = async ({ home }: CliContext): Promise<EngineKind | undefined> =>
  (await readManifest(home).catch(() => undefined))?.engine

const findingText = ({ paint }: CliContext, { level, ...text }: ShownFinding): string => {
  const marks = { ok: paint('good', '✔'), warn: paint('warning', '!'), error: paint('bad', '✖') }
  const fix = text.fix ? `\n    ${paint('quiet', text.fix)}` : ''
  return `${marks[level]} ${text.message}${fix}`
}
