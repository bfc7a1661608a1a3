// This module turns the changing state of a cluster into the steps of a failure, for a learner's faults and for drills.

import type { NodeName } from '../../base/topology.ts'
import type { FailureStep } from '../../checks/outages/steps.ts'
import { loadMessages } from '../../i18n/locale.ts'
import type { Language, Locale } from '../../i18n/messages.ts'
import type { ClusterState } from '../live/cluster-state.ts'
import { joinStatements, listStatements, listUrgent, type Statement } from '../live/cluster-words.ts'

export type Languages = Readonly<Record<Locale, Language>>

export const loadLanguages = async (): Promise<Languages> => ({
  en: { locale: 'en', messages: await loadMessages('en') },
  'zh-CN': { locale: 'zh-CN', messages: await loadMessages('zh-CN') }
})

/** An action is a fault with its title, or the end of all faults. */
export type LearnerAction =
  { readonly title: Readonly<Record<Locale, string>>; readonly victim: NodeName | undefined } | 'repair'

/** A statement that comes back within this many milliseconds is no news, unless the learner has acted since. */
const memoryTime = 30_000

/** More statements would not be read before the next step. */
const maxStatements = 3

const getKeys = ({ keys, text }: Statement): readonly string[] => keys ?? [text]

export class Chronicle {
  readonly #languages: Languages
  /** The keys of the statements have the time at which a step has last said them. */
  readonly #saidAt = new Map<string, number>()
  #keysOfLastStep: ReadonlySet<string> = new Set()
  readonly #textsOfTopics = new Map<string, string>()
  #last: { readonly step: FailureStep; readonly said: readonly string[] } | undefined

  constructor(languages: Languages) {
    this.#languages = languages
  }

  /** @returns a step if there is something new to say about the state */
  note(at: number, state: ClusterState, action?: LearnerAction): FailureStep | undefined {
    const statements = listStatements(state, this.#languages.en)
    const isKnown = (key: string): boolean =>
      this.#keysOfLastStep.has(key) || at - (this.#saidAt.get(key) ?? Number.NEGATIVE_INFINITY) < memoryTime
    const isNew = (one: Statement): boolean =>
      one.topic ? this.#textsOfTopics.get(one.topic) !== one.text : !getKeys(one).every(isKnown)
    const said = (this.#last ? statements.filter(isNew).slice(0, maxStatements) : listUrgent(statements)).map(
      ({ text }) => text
    )
    if (action === undefined && said.length === 0) return undefined
    if (action !== undefined) this.#saidAt.clear()
    // The statements beyond the limit stay news, and make the next step.
    const covered =
      action || !this.#last ? statements : statements.filter((one) => said.includes(one.text) || !isNew(one))
    this.#keysOfLastStep = new Set(covered.flatMap(getKeys))
    for (const statement of covered) {
      if (statement.topic) this.#textsOfTopics.set(statement.topic, statement.text)
      if (!action && said.includes(statement.text)) for (const key of getKeys(statement)) this.#saidAt.set(key, at)
    }
    const step = action ? this.#tellAction(at, state, action) : this.#tell(at, state, said)
    this.#last = { step, said: action ? [] : said }
    return step
  }

  /** Describes a state that is newer than the last step, with the statements of that step that are still true. */
  describePresent(at: number, state: ClusterState): FailureStep {
    const { step, said = [] } = this.#last ?? {}
    if (step?.action) return { ...step, at, picture: state.picture }
    const statements = listStatements(state, this.#languages.en)
    const stillTrue = statements.filter(({ text }) => said.includes(text))
    return this.#tell(
      at,
      state,
      (stillTrue.length > 0 ? stillTrue : listUrgent(statements)).map(({ text }) => text)
    )
  }

  /** @param said has the English texts of statements. All languages list the statements in the same order */
  #tell(at: number, state: ClusterState, said: readonly string[]): FailureStep {
    const isSaid = listStatements(state, this.#languages.en).map(({ text }) => said.includes(text))
    const say = (language: Language): Statement =>
      joinStatements(
        listStatements(state, language).filter((_, index) => isSaid[index]),
        language
      )
    const { text: en, evidence } = say(this.#languages.en)
    return { at, picture: state.picture, text: { en, 'zh-CN': say(this.#languages['zh-CN']).text }, evidence }
  }

  #tellAction(at: number, { picture }: ClusterState, action: LearnerAction): FailureStep {
    const say = ({ locale, messages: { faults } }: Language): string =>
      action === 'repair' ? faults.repaired : faults.caused({ ...action, title: action.title[locale] })
    const text = { en: say(this.#languages.en), 'zh-CN': say(this.#languages['zh-CN']) }
    return { at, picture, text, action: action === 'repair' ? 'repair' : 'fault' }
  }
}
