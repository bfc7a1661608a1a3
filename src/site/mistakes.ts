// The mistakes of a lab for its instructor: the check that turns red, and the cause.

import { listRepairs } from '../course/challenge/repairs.ts'
import type { CourseLab } from '../course/course.ts'
import type { MistakeDefinition } from '../course/schema/lab.ts'
import { mistakeScript } from '../course/scripts.ts'
import { fill, findPlaceholders } from '../course/variables.ts'
import { html, type Markup, withCode } from '../html/markup.ts'
import { readText } from '../text/decode.ts'
import type { Edition } from './edition.ts'

export interface Mistake {
  readonly task: string
  /** The title of the first check that fails. */
  readonly check: string
  readonly cause: string
  /** The higher, the more learners are likely to make it. */
  readonly rank: number
}

/** The comment at the top of a script, which its author wrote in one language only. */
const readComment = async (file: string): Promise<string> => {
  const [comment = ''] = /^(?:# .*\n)+/m.exec((await readText(file)).replaceAll('\r', '')) ?? []
  return comment
    .replace(/^# (?:shellcheck .*)?/gm, '')
    .replaceAll('\n', ' ')
    .trim()
}

const readMistake = async (lab: CourseLab, mistake: MistakeDefinition, edition: Edition): Promise<Mistake> => {
  const { course, locale, values } = edition
  const check = lab.checks.find(({ id }) => id === mistake.fails[0])
  const diagnosis = course.diagnoses.find(({ code }) => code === mistake.diagnosis)
  // The values of facts are known only on real controllers, and a diagnosis with a script goes on with its output.
  const isWhole = diagnosis?.run === undefined && diagnosis?.fallback !== true && diagnosis?.unspecific !== true
  const message = diagnosis?.message[locale] ?? ''
  const facts = findPlaceholders(message).filter((name) => name !== 'node' && !Object.hasOwn(values, name))
  const comment = await readComment(mistakeScript(lab, mistake.name))
  const known = { ...Object.fromEntries(facts.map((name) => [name, '…'])), ...values, node: '‹node›' }
  const cause = fill((isWhole ? message : '') || comment || message || mistake.name, known)
  const isPlain = diagnosis !== undefined && isWhole && facts.length === 0
  return {
    task: check?.task ?? '',
    check: fill(check?.title[locale] ?? '', values),
    cause,
    // A mistake on all controllers comes from a misunderstanding, and one on a single controller from a slip.
    rank:
      4 * Number(isPlain) +
      2 * Number(mistake.on.length > 1) +
      Number(listRepairs(lab).some(({ name }) => name === mistake.name))
  }
}

/** In the order of the tasks, and each cause once. */
export const readMistakes = async (lab: CourseLab, edition: Edition): Promise<readonly Mistake[]> => {
  const all = await Promise.all(lab.mistakes.map((mistake) => readMistake(lab, mistake, edition)))
  const different = all.filter(({ cause }, index) => all.findIndex((other) => other.cause === cause) === index)
  return lab.tasks.flatMap(({ id }) => different.filter(({ task }) => task === id))
}

/** The likeliest mistakes, from as many tasks as possible. */
export const chooseUsual = (mistakes: readonly Mistake[], count: number): readonly Mistake[] => {
  const ranked = mistakes.toSorted((first, second) => second.rank - first.rank)
  const scoreOf = (mistake: Mistake): number =>
    mistake.rank - 4 * ranked.filter(({ task }) => task === mistake.task).indexOf(mistake)
  const chosen = ranked.toSorted((first, second) => scoreOf(second) - scoreOf(first)).slice(0, count)
  return mistakes.filter((mistake) => chosen.includes(mistake))
}

export const mistakeList = (mistakes: readonly Mistake[]): Markup =>
  html`<ul class="mistakes">${mistakes.map(
    ({ check, cause }) => html`<li><b><span class="bad">✖</span> ${withCode(check)}</b><br>${withCode(cause)}</li>`
  )}</ul>`
