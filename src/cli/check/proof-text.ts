import type { LabProof, MistakeProof, Proof } from '../../authoring/proofs/proofs.ts'
import { nameMistakeState, nameRouteState, type State } from '../../authoring/proofs/states.ts'
import type { CliContext } from '../context.ts'

type Page = Pick<CliContext, 'messages' | 'paint'>

const proofMark = ({ messages, paint }: Page, ok: boolean): string =>
  ok ? paint('good', messages.cli.verify.proved) : paint('bad', messages.cli.verify.notProved)

/** Formats the start of a line. A carried recording has its own mark, because it does not prove today's course. */
export const formatProofMark = (page: Page, ok: boolean, isCarried = false): string =>
  ok && isCarried ? `${page.messages.recordings.carried} ` : `${proofMark(page, ok)}  `

/** Returns a text such as `19 pass, 1 fail`. A failed proof also names the checks: `1 fail (peers)`. */
const outcomesText = ({ ok, outcomes }: Proof): string =>
  [...Map.groupBy(Object.keys(outcomes), (check) => outcomes[check])]
    .map(([outcome, checks]) => `${checks.length} ${outcome}${ok ? '' : ` (${checks.join(', ')})`}`)
    .join(', ')

/** Formats the proof of a lab, with a line for each state. */
export const formatProof = (
  page: Page,
  proof: LabProof,
  title: string = proof.id,
  carried: readonly State[] = []
): string => {
  const texts = page.messages.cli.verify
  const mark = (ok: boolean, state: State): string => formatProofMark(page, ok, carried.includes(state))
  const lines = (id: State, name: string, state: Proof | undefined): readonly string[] =>
    state === undefined
      ? []
      : [
          `  ${mark(state.ok, id)}${name}: ${outcomesText(state)}`,
          ...(state.ok ? [] : Object.entries(state.observed).map(([check, observed]) => `      ${check}: ${observed}`))
        ]
  const mistake = ({ name, ok, expected, diagnosis = '-', caught, diagnosed = '-', notShown }: MistakeProof): string =>
    `  ${mark(ok, nameMistakeState(name))}${texts.mistake(name)}: ${texts.caught(caught.join(', '), diagnosed)}${
      ok ? '' : ` ${texts.expected(texts.caught(expected.join(', '), diagnosis))}`
    }${notShown === undefined ? '' : ` ${texts.notShown(notShown)}`}`
  return [
    `${page.paint('strong', title)}: ${proofMark(page, proof.ok)} (${Math.round(proof.durationMs / 1000)} s)`,
    ...lines('start', texts.red, proof.red),
    ...lines('solved', texts.green, proof.green),
    ...lines('start-again', texts.againRed, proof.again?.red),
    ...lines('solved-again', texts.againGreen, proof.again?.green),
    ...proof.routes.flatMap(({ name, green }) => lines(nameRouteState(name), texts.route(name), green)),
    ...lines('lesson', page.messages.lessonRun.green, proof.lesson),
    ...proof.mistakes.map(mistake)
  ].join('\n')
}
