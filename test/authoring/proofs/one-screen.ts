import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { getCheckName } from '../../../src/authoring/proofs/proofs.ts'
import type { Replayed } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { listMistakes } from '../../../src/authoring/proofs/states.ts'
import { removeSpace } from '../../../src/checks/causes/words.ts'
import { measureHeight } from '../../../src/checks/wording/rows.ts'
import { formatClosing } from '../../../src/cli/check/check-closing.ts'
import { findShownCheck, formatScreen } from '../../../src/cli/check/check-screen.ts'
import type { CourseLab } from '../../../src/course/course.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import type { Locale } from '../../../src/i18n/messages.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { hideValues } from './first-evidence.ts'
import { rightSetupsOf } from './right-setups.ts'

const lettersOf = (text: string): string => text.replace(/[^a-z]/gi, '')

/** The first line of the evidence that a reviewer has accepted, by the mistake and its check. */
const readReviewed = (lab: CourseLab): ReadonlyMap<string, string> =>
  new Map(
    [
      ...readFileSync(`test/authoring/proofs/first-evidence/${lab.id}.txt`, 'utf8').matchAll(
        /^(\S+) \(([\w-]*).*\n {2}(.*)/gm
      )
    ].map(([, mistake, check, line = '']) => [`${mistake} ${check}`, line])
  )

/** The report of each recorded mistake leaves a row of 80x24 for the prompt, and in English begins with the reviewed evidence. */
export const expectOneScreen = async (lab: CourseLab, all: readonly Replayed[], locale: Locale) => {
  const terminal = {
    messages: await loadMessages(locale),
    locale,
    columns: 80,
    rows: 24,
    paint: createPaint(false, true)
  }
  const right = await rightSetupsOf(lab.id)
  const reviewed = readReviewed(lab)
  const mistakes = all.filter(({ states }) => listMistakes(lab, states).length > 0)
  expect(mistakes).not.toEqual([])
  for (const { comparedWith, states, values } of mistakes) {
    const result = comparedWith(right)
    const report = { ...result, durationMs: 0, labs: [result] }
    const text = `${formatScreen(terminal, report, [lab], values)}\n\n${formatClosing(terminal, report, { labs: [lab] })}`
    expect.soft(measureHeight(text.split('\n'), 80), text).toBeLessThan(24)
    expect.soft(text).not.toMatch(/\{\{\w+Password|\(and controller2, controller3\)/)
    for (const { outcome, title } of result.checks)
      if (outcome === 'fail') expect.soft(removeSpace(text), text).toContain(removeSpace(title).slice(0, 25))
    if (result.outcome === 'not-yet' || locale !== 'en') continue
    const shown = getCheckName(findShownCheck(result.checks)?.id ?? '')
    const beginning = text
      .slice(text.indexOf('\n\n') + 2)
      .split('\n')
      .slice(0, 3)
    const first = beginning.find((row) => /^ {4}\S/.test(row))?.trim() ?? 'nothing'
    const expected = listMistakes(lab, states).flatMap(({ name }) => reviewed.get(`${name} ${shown}`) ?? [])
    const fits = (line: string): boolean =>
      line.startsWith('observed:')
        ? first.startsWith(terminal.messages.check.report.found)
        : lettersOf(line.replace(/^[\w-]+: /, '')).startsWith(lettersOf(hideValues(first, values)).slice(0, 30))
    expect.soft(expected.some(fits), `${expected.join('\n')}\n${text}`).toBe(true)
  }
}
