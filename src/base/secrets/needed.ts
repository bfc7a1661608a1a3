// This module masks texts that a program judges. It tries each mask, and takes it back if the judgement changes.

import { cutLine, type FindDoubt, linePattern, tokenPattern } from './harmless.ts'
import { redacted } from './redact.ts'

/** A mask puts other text in the place of some tokens. A token is named by its line and its index there. */
type Mask = readonly { readonly line: string; readonly at: number; readonly text: string }[]

/**
 * Masks all doubtful text that `isJudgedAlike` does not need. A token whose presence or equality matters becomes a
 * stand-in such as `hidden1`. So a token stays only if its very spelling decides the judgement.
 * @param isJudgedAlike tells whether masked texts give the same judgement as `texts`
 */
export const keepNeeded = (
  texts: readonly string[],
  findDoubt: FindDoubt,
  isJudgedAlike: (masked: readonly string[]) => boolean
): readonly string[] => {
  const doubtful = [...new Set(texts.flatMap((text) => text.match(linePattern) ?? []))].filter(
    (line) => findDoubt(line) !== undefined
  )
  let written = new Map<string, string>()
  const writeTexts = (lines = written): readonly string[] =>
    texts.map((text) => text.replace(linePattern, (line) => lines.get(line) ?? line))
  /** Most masks do no harm, so they are tried together, and halved after a failure. @returns the masks that do harm */
  const tryMasks = <T>(masks: readonly T[], apply: (masks: readonly T[]) => boolean): readonly T[] => {
    if (masks.length === 0 || apply(masks)) return []
    const half = Math.floor(masks.length / 2)
    return half === 0 ? masks : [...tryMasks(masks.slice(0, half), apply), ...tryMasks(masks.slice(half), apply)]
  }
  const tryLines = (changed: Iterable<readonly [string, string]>): boolean => {
    const next = new Map([...written, ...changed])
    const isAlike = isJudgedAlike(writeTexts(next))
    if (isAlike) written = next
    return isAlike
  }
  const neededLines = tryMasks(doubtful, (lines) =>
    tryLines(lines.map((line) => [line, cutLine(line, findDoubt(line))]))
  )

  let applied: Mask = []
  const tryTokens = (masks: readonly Mask[]): boolean => {
    const next = [...applied, ...masks.flat()]
    const changed = new Set(masks.flat().map(({ line }) => line))
    const isAlike = tryLines(
      [...changed].map((line) => {
        const own = new Map(next.flatMap((token) => (token.line === line ? [[token.at, token.text] as const] : [])))
        return [line, line.replace(tokenPattern, (token, at: number) => own.get(at) ?? token)]
      })
    )
    if (isAlike) applied = next
    return isAlike
  }
  const tokens = neededLines.flatMap((line) =>
    [...line.matchAll(tokenPattern)]
      .filter(({ index }) => index >= (findDoubt(line) ?? 0))
      .map(({ 0: token, index }) => ({ token, line, at: index, text: redacted }))
  )
  // A parser may compare a token in two places, such as a file and a command line, so equal tokens go together.
  const neededTokens = tryMasks([...Map.groupBy(tokens, ({ token }) => token).values()], tryTokens)
  const standIns = neededTokens.map((places, index) => places.map((one) => ({ ...one, text: `hidden${index + 1}` })))
  const spelt = tryMasks(standIns, tryTokens)
  // A token that is needed in one place may be a password in another place.
  tryMasks(
    spelt.filter((places) => places.length > 1).flatMap((places) => places.map((one) => [{ ...one, text: redacted }])),
    tryTokens
  )
  return writeTexts()
}
