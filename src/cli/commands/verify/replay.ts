import { getCheckName } from '../../../authoring/proofs/proofs.ts'
import { type LabReplay, type Replayed, replayLab } from '../../../authoring/proofs/recording/replay-lab.ts'
import { countStatuses, type RecordingStatus } from '../../../authoring/proofs/recording/status.ts'
import { getStateName, listMistakes, type State } from '../../../authoring/proofs/states.ts'
import type { Target } from '../../../authoring/proofs/targets.ts'
import type { Course, CourseLab } from '../../../course/course.ts'
import { readRightSetups } from '../../../testbed/explaining/right-setups.ts'
import { formatFullReport } from '../../check/check-text.ts'
import { formatProof, formatProofMark } from '../../check/proof-text.ts'
import type { CliContext } from '../../context.ts'

/** Formats what `quorate check` would print in a state, without the failures of the recording's other mistakes. */
const learnerText = (
  context: CliContext,
  lab: CourseLab,
  named: readonly State[],
  { states, result, values }: Replayed
): string => {
  const others = states.filter((state) => !named.includes(state))
  const theirs = listMistakes(lab, others).flatMap(({ fails }) => fails)
  const checks = result.checks.filter(({ id, blockedBy }) => !theirs.includes(getCheckName(blockedBy ?? id)))
  const possible = checks.reduce((sum, check) => sum + check.possible, 0)
  const report = { ...result, durationMs: 0, labs: [{ ...result, checks, possible }] }
  const note = others.length === 0 ? [] : [context.messages.recordings.together(others.map(getStateName).join(', '))]
  return [formatFullReport(context, report, [lab], values), ...note, ''].join('\n')
}

const carriedIn = ({
  replayed
}: LabReplay): readonly { readonly state: State; readonly changed: readonly string[] }[] =>
  replayed
    .filter(({ status }) => status === 'carried')
    .flatMap(({ states, changes }) => states.map((state) => ({ state, changed: [...changes.keys()] })))

const replayText = async (
  context: CliContext,
  course: Course,
  { lab, release, named }: Target,
  found: LabReplay
): Promise<string> => {
  // After a lesson that has passed, a learner has nothing to read.
  const isQuiet = named.every((state) => state === 'lesson' && found.proof.ok)
  const right = isQuiet ? undefined : await readRightSetups(course, lab, release)
  const texts = context.messages.recordings
  const byFault = Map.groupBy(found.unrecorded, texts.fault)
  return [
    ...(right === undefined
      ? []
      : found.replayed.map((replayed) =>
          learnerText(context, lab, named, { ...replayed, result: replayed.comparedWith(right) })
        )),
    formatProof(
      context,
      found.proof,
      texts.title(lab.id, release),
      carriedIn(found).map(({ state }) => state)
    ),
    ...[...byFault].map(
      ([fault, all]) =>
        `  ${formatProofMark(context, false)}${all.map(({ state }) => getStateName(state)).join(', ')}: ${fault}`
    )
  ].join('\n')
}

/** Advises the next commands for the states that are not proved. */
const adviceText = ({ messages }: CliContext, { lab, release, named }: Target, found: LabReplay): readonly string[] => {
  const wrong = found.proof.mistakes.find(({ ok }) => !ok)
  const command = (how: string, what: string): string => `quorate verify --${how} --release ${release} ${what}`
  return [
    ...(found.unrecorded.length === 0
      ? []
      : [messages.recordings.recordWith(command('record', named.includes('lesson') ? `${lab.id} --lesson` : lab.id))]),
    ...(wrong === undefined || named.length > 0
      ? []
      : [messages.recordings.readWith(command('replay', `${lab.id}/${wrong.name}`))])
  ]
}

/** Runs `quorate verify --replay`, which proves labs by recordings. A named state is shown as a learner sees it. */
export const replay = async (context: CliContext, course: Course, targets: readonly Target[]): Promise<number> => {
  const labs: { readonly ok: boolean }[] = []
  const advice: string[] = []
  const statuses: RecordingStatus[] = []
  for (const target of targets) {
    context.job.signal.throwIfAborted()
    const found = await replayLab(course, target.lab, { ...target, locale: context.locale })
    const { release, named } = target
    const checked =
      named.length === 0 ? {} : { checked: found.replayed.map(({ states, result }) => ({ states, ...result })) }
    const document = { ...found.proof, release, unrecorded: found.unrecorded, carried: carriedIn(found), ...checked }
    labs.push(document)
    statuses.push(...found.all.map(({ status }) => status))
    advice.push(...adviceText(context, target, found))
    if (!context.json) context.print(await replayText(context, course, target, found))
  }
  const ok = labs.every((lab) => lab.ok)
  const recordings = countStatuses(statuses)
  if (context.json) context.printJson({ labs, recordings, ok })
  else context.print(context.messages.recordings.counts(recordings))
  for (const line of advice) context.remark(line)
  return ok ? 0 : 1
}
