// This module sorts the lost points of a lab by task, and says what a student can do about them.

import type { Messages } from '../../i18n/messages.ts'
import { html, type Markup, markCode } from '../../render/html/markup.ts'
import type { GradedItem, GradedLab } from './document.ts'

export interface LostTask {
  readonly id: string | undefined
  /** Drills, challenges and some questions belong to no task, and have no title. */
  readonly title: string | undefined
  readonly lost: readonly GradedItem[]
  readonly all: readonly GradedItem[]
  readonly isNotBegun: boolean
}

/** A check without points still counts as lost if other checks wait for it. */
export const isLost = ({ id, kind, points, possible }: GradedItem, lab: GradedLab): boolean =>
  points < possible || (kind === 'check' && lab.items.some(({ blockedBy }) => blockedBy === id))

/** Work that is done on some controllers only is begun, and its evidence says where it is missing. */
export const isUntouched = ({ kind, outcome, missingOn }: GradedItem): boolean =>
  kind === 'check' && outcome === 'not-yet' && missingOn === undefined

export const listLostTasks = (lab: GradedLab): readonly LostTask[] =>
  [...Map.groupBy(lab.items, ({ task }) => task)].flatMap(([id, all]) => {
    const lost = all.filter((item) => isLost(item, lab))
    const checks = all.filter(({ kind }) => kind === 'check')
    const isNotBegun =
      checks.some(isUntouched) && checks.every((item) => isUntouched(item) || item.outcome === 'blocked')
    return lost.length === 0 ? [] : { id, title: all[0]?.taskTitle, lost, all, isNotBegun }
  })

/** More steps for one lab would hide the other labs, and later tasks build on the first tasks anyway. */
const maxTasksToDo = 3

/**
 * Lists the steps that can still earn points in a lab. The commands are not in the catalogue, which would write them as
 * the instructor types them.
 */
export const listNextSteps = (lab: GradedLab, { homework: { page } }: Messages): readonly Markup[] => {
  const words = page.next
  const renderStep = (text: string, command: string): Markup =>
    html`<li>${markCode(text)}<br><code>${command}</code></li>`
  const open = listLostTasks(lab).filter(({ lost }) =>
    lost.some(({ kind, outcome }) => kind === 'check' && ['fail', 'not-yet'].includes(outcome))
  )
  const lost = lab.items.filter((item) => isLost(item, lab))
  const count = (matches: (item: GradedItem) => boolean): number => lost.filter(matches).length
  const unanswered = count(({ outcome }) => outcome === 'unanswered')
  return [
    ...open
      .slice(0, maxTasksToDo)
      .map(({ id, title = '', isNotBegun }) =>
        renderStep((isNotBegun ? words.begin : words.repair)(title), `quorate read ${lab.id} --page ${id}`)
      ),
    count(({ kind }) => kind === 'check') > 0 && renderStep(words.check(lab.title), `quorate check ${lab.id}`),
    unanswered > 0 && renderStep(words.answer({ count: unanswered, lab: lab.title }), `quorate quiz ${lab.id}`),
    count(({ kind }) => kind === 'drill') > 0 && renderStep(words.drill, 'quorate drill'),
    count(({ kind }) => kind === 'challenge') > 0 && renderStep(words.challenge, 'quorate challenge')
  ].filter((step) => step !== false)
}
