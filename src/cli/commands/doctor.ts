import type { DoctorFinding } from '../../engine/engine.ts'
import type { EngineKind } from '../../engine/engines.ts'
import { chooseEngine, openEngine } from '../../engine/open.ts'
import { callError } from '../../errors.ts'
import { fixAsRoot } from '../../lab/machines/as-root.ts'
import { examineNetwork } from '../../lab/machines/network.ts'
import { releaseOfLab } from '../../lab/machines/release.ts'
import { needsFix } from '../../lab/machines/setup-plan.ts'
import { readRecord } from '../../lab/store/record.ts'
import { confirm } from '../confirm.ts'
import type { CliContext, CommandHandler } from '../context.ts'

/** `quorate doctor [--fix]`: what this machine has and lacks for the engine; `--fix` installs and starts it. */
export const run: CommandHandler<[{ fix?: boolean; user?: string }]> = async (context, { fix, user }) => {
  const kind = await chooseEngine(context.engine ?? (await recordedEngine(context)))
  const engine = await openEngine(kind, context.home)
  const release = await releaseOfLab(context)
  if (user !== undefined && !fix) throw callError('user-without-fix', {})
  let findings = await engine.examine(release)
  if (fix && findings.some(needsFix)) {
    for (const line of findings.filter(needsFix).map((finding) => findingText(context, finding))) context.remark(line)
    if (!(await confirm(context, context.messages.cli.doctor.question))) return 1
    if (findings.some(({ needsRoot }) => needsRoot)) await askForRoot(context, kind, findings)
    await engine.fix(release, context.job)
    findings = await engine.examine(release)
  }
  if (user !== undefined) {
    await engine.admit(user, context.job)
    // The user runs the remaining steps, because an image or a box in root's home is of no use to them.
    if (!context.json) return 0
  }
  findings = [...findings, ...(await examineNetwork(context.lab))]
  if (context.json) {
    const texts = context.messages.doctor.findings
    context.printJson({
      findings: findings.map(({ id, level, detail }) => {
        const text = texts[id][level]({ detail: detail ?? '' })
        return { id, engine: kind, level, ...text }
      })
    })
  } else {
    context.print(findings.map((finding) => findingText(context, finding)).join('\n'))
  }
  return findings.some(({ level }) => level === 'error') ? 3 : 0
}

/** Where sudo refuses, the command goes on if only warnings need root. */
const askForRoot = async (
  context: CliContext,
  engine: EngineKind,
  findings: readonly DoctorFinding[]
): Promise<void> => {
  const request = { program: context.lab.program, engine, locale: context.locale, canAsk: context.interactive }
  await fixAsRoot(request, (call) => context.remark(context.paint('quiet', `$ ${call}`))).catch((error: unknown) => {
    if (context.job.signal.aborted || findings.some(({ needsRoot, level }) => needsRoot && level === 'error'))
      throw error
  })
}

/** The engine of the existing lab, if any. Commands that need the lab report a broken record. */
const recordedEngine = async ({ home }: CliContext): Promise<EngineKind | undefined> =>
  (await readRecord(home).catch(() => undefined))?.engine

const findingText = ({ messages, paint }: CliContext, { id, level, detail }: DoctorFinding): string => {
  const text: { message: string; fix?: string } = messages.doctor.findings[id][level]({ detail: detail ?? '' })
  const marks = { ok: paint('good', '✔'), warn: paint('warning', '!'), error: paint('bad', '✖') }
  const fix = text.fix ? `\n    ${paint('quiet', text.fix)}` : ''
  return `${marks[level]} ${text.message}${fix}`
}
