// This module shows the instructor the mistakes of a lab, each with the check that turns red and the cause.

import { readText } from '../../base/files/read-text.ts'
import { listRepairs } from '../../course/challenge/repairs.ts'
import type { CourseLab } from '../../course/course.ts'
import type { MistakeDefinition } from '../../course/schema/lab.ts'
import { getMistakeScript, presentScript } from '../../course/scripts.ts'
import { fillPlaceholders, findPlaceholders } from '../../course/variables.ts'
import { html, type Markup, markCode } from '../../render/html/markup.ts'
import { renderCode } from './code.ts'
import type { Edition } from './edition.ts'

export interface Mistake {
  readonly task: string
  /** This text is the title of the first check that fails. */
  readonly check: string
  readonly cause: string
  /** The script makes the mistake on these controllers. */
  readonly nodes: string
  readonly script: string
  /** A higher rank means that more learners are likely to make the mistake. */
  readonly rank: number
}

const readMistake = async (lab: CourseLab, mistake: MistakeDefinition, edition: Edition): Promise<Mistake> => {
  const { course, locale, messages, values, samples } = edition
  const check = lab.checks.find(({ id }) => id === mistake.fails[0])
  const diagnosis = course.diagnoses.find(({ code }) => code === mistake.diagnosis)
  const message = diagnosis?.message[locale] ?? ''
  // The values of facts are known only on real controllers, and a diagnosis with a script adds that script's output.
  const facts = findPlaceholders(message).filter((name) => name !== 'node' && !Object.hasOwn(values, name))
  const isWhole =
    diagnosis !== undefined && facts.length === 0 && !diagnosis.run && !diagnosis.fallback && !diagnosis.unspecific
  const script = presentScript(await readText(getMistakeScript(lab, mistake.name)), locale)
  const [comment = ''] = /^(?:# .*\n)+/.exec(script) ?? []
  const known = { ...Object.fromEntries(facts.map((fact) => [fact, '…'])), ...samples, node: mistake.on[0] ?? '' }
  const isRepair = listRepairs(lab).some(({ name }) => name === mistake.name)
  return {
    task: check?.task ?? '',
    check: fillPlaceholders(check?.title[locale] ?? '', samples),
    cause: fillPlaceholders(
      (isWhole ? message : '') || comment.replace(/^# /gm, '').replaceAll('\n', ' ').trim() || message || mistake.name,
      known
    ),
    nodes: messages.check.list(mistake.on),
    script: fillPlaceholders(script.slice(comment.length).trim(), samples),
    // A mistake on all controllers comes from a misunderstanding, and a mistake on a single controller from a slip.
    rank:
      100 * Number(mistake.usual === true) + 4 * Number(isWhole) + 2 * Number(mistake.on.length > 1) + Number(isRepair)
  }
}

/** Reads the mistakes in the order of the tasks, and each cause once. */
export const readMistakes = async (lab: CourseLab, edition: Edition): Promise<readonly Mistake[]> => {
  const all = await Promise.all(lab.mistakes.map((mistake) => readMistake(lab, mistake, edition)))
  const different = all.filter(({ cause }, index) => all.findIndex((other) => other.cause === cause) === index)
  return lab.tasks.flatMap(({ id }) => different.filter(({ task }) => task === id))
}

/** Chooses the likeliest mistakes, from as many tasks as possible. */
export const chooseUsualMistakes = (mistakes: readonly Mistake[], count: number): readonly Mistake[] => {
  const ranked = mistakes.toSorted((first, second) => second.rank - first.rank)
  const scoreOf = (mistake: Mistake): number =>
    mistake.rank - 4 * ranked.filter(({ task }) => task === mistake.task).indexOf(mistake)
  const chosen = ranked.toSorted((first, second) => scoreOf(second) - scoreOf(first)).slice(0, count)
  return mistakes.filter((mistake) => chosen.includes(mistake))
}

const renderCheck = (title: string): Markup => html`<span class="bad">✖</span> ${markCode(title)}`

export const renderMistakeList = (mistakes: readonly Mistake[]): Markup =>
  html`<ul class="mistakes">${mistakes.map(
    ({ check, cause }) => html`<li><b>${renderCheck(check)}</b><br>${markCode(cause)}</li>`
  )}</ul>`

/** Renders the page with all mistakes. The script of a mistake shows the real values, and explains its comment. */
export const renderAllMistakes = (lab: CourseLab, mistakes: readonly Mistake[], edition: Edition): Markup => {
  const { locale, messages, values } = edition
  const words = messages.site
  const renderScript = (mistake: Mistake): Markup =>
    html`<details><summary>${words.howMade(mistake.nodes)}</summary>${renderCode(mistake.script, 'sh', `block-${mistakes.indexOf(mistake) + 1}`, true, messages)}</details>`
  // A mistake of a late task often fails a check of the first task, so the headings name checks and not tasks.
  const byCheck = [...Map.groupBy(mistakes, ({ check }) => check)].map(
    ([check, own]) =>
      html`<h2>${renderCheck(check)}</h2><ul class="mistakes">${own.map((mistake) => html`<li>${markCode(mistake.cause)}${renderScript(mistake)}</li>`)}</ul>`
  )
  return html`<h1>${words.pageOfLab({ lab: fillPlaceholders(lab.title[locale], values), page: words.pages.mistakes })}</h1><p class="less">${words.aboutMistakes}</p>${byCheck}`
}
