import type { LabProof, MistakeProof, Proof } from '../prove/proofs.ts'
import type { CliContext } from './context.ts'

type Page = Pick<CliContext, 'messages' | 'paint'>

export const proofMark = ({ messages, paint }: Page, ok: boolean): string =>
  ok ? paint('good', messages.cli.verify.proved) : paint('bad', messages.cli.verify.notProved)

/** `19 pass, 1 fail`. If the proof failed, also the names of the checks: `1 fail (peers)`. */
const outcomesText = ({ ok, outcomes }: Proof): string =>
  [...Map.groupBy(Object.keys(outcomes), (check) => outcomes[check])]
    .map(([outcome, checks]) => `${checks.length} ${outcome}${ok ? '' : ` (${checks.join(', ')})`}`)
    .join(', ')

/** The proof of a lab, with a line for each state. */
export const proofText = (page: Page, proof: LabProof, title: string = proof.id): string => {
  const texts = page.messages.cli.verify
  const lines = (name: string, state: Proof | undefined): readonly string[] =>
    state === undefined
      ? []
      : [
          `  ${proofMark(page, state.ok)}  ${name}: ${outcomesText(state)}`,
          ...(state.ok ? [] : Object.entries(state.observed).map(([check, observed]) => `      ${check}: ${observed}`))
        ]
  const mistake = ({ name, ok, expected, diagnosis = '-', caught, diagnosed = '-', notShown }: MistakeProof): string =>
    `  ${proofMark(page, ok)}  ${texts.mistake(name)}: ${texts.caught(caught.join(', '), diagnosed)}${
      ok ? '' : ` ${texts.expected(texts.caught(expected.join(', '), diagnosis))}`
    }${notShown === undefined ? '' : ` ${texts.notShown(notShown)}`}`
  return [
    `${page.paint('strong', title)}: ${proofMark(page, proof.ok)} (${Math.round(proof.durationMs / 1000)} s)`,
    ...lines(texts.red, proof.red),
    ...lines(texts.green, proof.green),
    ...lines(texts.againRed, proof.again?.red),
    ...lines(texts.againGreen, proof.again?.green),
    ...proof.routes.flatMap(({ name, green }) => lines(texts.route(name), green)),
    ...proof.mistakes.map(mistake)
  ].join('\n')
}
