// A learner who knows nothing must not find the right choice by its words or its length.

import { describe, expect, it } from 'vitest'
import { locales } from '../../src/i18n/messages.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

type Choices = readonly { readonly text: string; readonly correct: boolean }[]
type Cue = (text: string, all: Choices) => boolean

const { labs } = await loadSharedCourse('labs')

/** How far the right choices with a cue are from their number by chance, in standard deviations. */
const strengthOf = (questions: readonly Choices[], cue: Cue): number => {
  let [surplus, variance] = [0, 0]
  for (const choices of questions) {
    const marked = choices.filter(({ text }) => cue(text, choices))
    const share = marked.length / choices.length
    const right = choices.filter(({ correct }) => correct).length
    surplus += marked.filter(({ correct }) => correct).length - right * share
    variance += (right * share * (1 - share) * (choices.length - right)) / (choices.length - 1)
  }
  return variance === 0 ? 0 : Math.abs(surplus) / Math.sqrt(variance)
}

const lengthCues: Record<string, Cue> = {
  longest: (text, all) => all.every((other) => other.text.length <= text.length),
  shortest: (text, all) => all.every((other) => other.text.length >= text.length)
}

const cues: Record<string, Cue> = {
  ...lengthCues,
  reason: (text) => /\b(?:because|since|so)\b|因为|所以|由于|于是/i.test(text),
  absolute: (text) => /\b(?:always|never|all|none|nothing|only|every)\b|总是|永远|所有|全部|只/i.test(text),
  hedge: (text) => /\b(?:may|might|can|about|some)\b|可能|也许/i.test(text)
}

describe.each(locales)('the right choices in %s', (locale) => {
  const questionsOf = ({ quiz }: (typeof labs)[number]): Choices[] =>
    quiz
      .filter((question) => question.kind === 'choice')
      .map(({ choices }) => choices.map(({ text, correct }) => ({ text: text[locale], correct })))
  const bank = labs.flatMap(questionsOf)

  it.each(Object.entries(cues))('do not follow from the cue «%s»', (_, cue) => {
    expect(strengthOf(bank, cue)).toBeLessThan(2)
  })

  // Among many labs or words, a few reach two deviations by chance. So these limits are higher.
  it.each(Object.entries(lengthCues))('are not the %s ones throughout a lab', (_, cue) => {
    expect(labs.filter((lab) => strengthOf(questionsOf(lab), cue) > 2.5).map(({ id }) => id)).toEqual([])
  })

  it('follow from no single word', () => {
    const segmenter = new Intl.Segmenter(locale, { granularity: 'word' })
    const wordsIn = new Map(
      bank.flat().map(({ text }) => [text, Array.from(segmenter.segment(text.toLowerCase()), ({ segment }) => segment)])
    )
    const words = [...new Set([...wordsIn.values()].flat())]
    expect(words.filter((word) => strengthOf(bank, (text) => wordsIn.get(text)?.includes(word) === true) > 3)).toEqual(
      []
    )
  })
})
