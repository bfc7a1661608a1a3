import { stripControl } from '../../base/text/control.ts'
import { isNodeName, type NodeName } from '../../base/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import { type Phrase, sayPhrase } from '../../probes/live/live-system.ts'
import { getLiveSystem, type SystemId } from '../../probes/live/systems.ts'
import type { Change, LiveEvent } from './change.ts'

/** Spells the name of a controller, short or in full. */
export type Spell = (name: NodeName) => string

/** Spells a name that may end with the name of a controller, such as `rabbit@controller1`. */
const spellAny =
  (spell: Spell) =>
  (name: string): string =>
    isNodeName(name)
      ? spell(name)
      : name.replace(/controller[123]$/, (found) => (isNodeName(found) ? spell(found) : found))

const list = (names: readonly string[], spell: Spell): string => names.map(spellAny(spell)).join(', ') || '-'

export const nameSystem = (id: SystemId, { locale }: Language): string => getLiveSystem(id).words[locale].name

/** Translates a phrase of a system. */
export const describePhrase = (id: SystemId, phrase: Phrase, { locale }: Language, spell: Spell): string =>
  sayPhrase(getLiveSystem(id).words[locale], phrase, (names) => list(names, spell))

/** Redfish has a forced and a graceful form of most actions. */
const effectOf = (action: string): 'on' | 'off' | 'restart' =>
  action.endsWith('On') ? 'on' : /Off|Shutdown/.test(action) ? 'off' : 'restart'

const wordsOf = (change: Change, language: Language, spell: Spell): string => {
  const { events } = language.messages.live
  switch (change.kind) {
    case 'answers':
      return events.answers(change.answers)
    case 'power':
      return events.power[change.state]
    case 'saving':
      return events.saving
    case 'damage':
      return language.messages.accidents.event(change.damage)
    case 'booted':
      return events.booted
    case 'link':
      return events.link(change)
    case 'services': {
      const services = change.services.map((id) => nameSystem(id, language)).join(', ')
      return events.services({ services, state: change.state })
    }
    case 'daemon':
      return events.daemon({ service: nameSystem(change.service, language), answers: change.answers })
    case 'report':
      return describePhrase(change.system, change.phrase, language, spell)
    case 'lab-row':
      return `${change.title} ${change.text}`
    case 'vip':
      if (change.to.length > 1) return events.vipTwice(list(change.to, spell))
      if (change.to.length === 0) return events.vipLost(list(change.from, spell))
      return change.from.length === 0
        ? events.vipFound(list(change.to, spell))
        : events.vipMoved({ from: list(change.from, spell), to: list(change.to, spell) })
    case 'page':
      return events.page({ ...change, what: stripControl(change.what) })
    case 'fenced':
      return events.fenced({ ...change, action: effectOf(change.action), by: spellAny(spell)(change.by) })
  }
}

/** Tells whether the text of a change already has the names of its controllers. */
const namesNodes = (change: Change): boolean =>
  change.kind === 'vip' || (change.kind === 'report' && change.namesNodes === true)

/** Describes an event in one line, which begins with the event's controllers. */
export const describeLiveEvent = ({ nodes, change }: LiveEvent, language: Language, spell: Spell): string => {
  const what = wordsOf(change, language, spell)
  return nodes.length === 0 || namesNodes(change)
    ? what
    : language.messages.live.about({ who: list(nodes, spell), what })
}
