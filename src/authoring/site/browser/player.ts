// This module lets the reader play a scene, with the same model and the same menu as the terminal.

import { viewPlay } from '../../../course/quorum-model/describe.ts'
import { isGoalReached, type Scene } from '../../../course/quorum-model/goal.ts'
import {
  beginPlay,
  buildMenu,
  getPresentMoment,
  type MenuEntry,
  moveInTime
} from '../../../course/quorum-model/play.ts'
import type { Language } from '../../../i18n/messages.ts'
import { html, type Markup } from '../../../render/html/markup.ts'
import { renderStep } from '../scene.ts'

/** @param opened the index of the entry whose list shows */
const renderMenu = (menu: readonly MenuEntry[], opened: number | undefined): readonly Markup[] =>
  menu.map((entry, index) => {
    if (!('entries' in entry)) return html`<button data-entry="${index}">${entry.label}</button>`
    const list = entry.entries.map(
      ({ label }, inner) => html`<button data-entry="${index}" data-inner="${inner}">${label}</button>`
    )
    return html`<button data-entry="${index}" aria-expanded="${String(index === opened)}">${entry.label}</button>${index === opened ? html`<div>${list}</div>` : undefined}`
  })

export const playScene = (element: HTMLElement, language: Language): void => {
  const { messages } = language
  const words = messages.quorumModel
  const scene: Scene = JSON.parse(element.dataset['scene'] ?? '')
  let play = beginPlay(scene.settings)
  let opened: number | undefined
  const find = (selector: string): HTMLElement | null => element.querySelector(selector)
  const show = (selector: string, content: Markup): void => {
    const part = find(selector)
    if (part !== null) part.innerHTML = content.text
  }
  // A disabled button would lose the keyboard's focus.
  const renderTimeButton = (by: number, label: string): Markup =>
    html`<button data-by="${by}" aria-disabled="${String(play.moments[play.at + by] === undefined)}">${label}</button>`
  const buildPresentMenu = (): readonly MenuEntry[] => buildMenu(play, messages, scene.isPlain)
  const draw = (): void => {
    const moment = getPresentMoment(play)
    const isReached = isGoalReached(scene, moment.world)
    show(
      '.goal',
      isReached ? html`<span class="good">✔ ${words.reached(scene.goal)}</span>` : html`${words.goal(scene.goal)}`
    )
    for (const [name, part] of Object.entries(renderStep(viewPlay(play, scene, language), messages)))
      show(`.${name}`, part)
    show(
      '.time',
      html`${renderTimeButton(-1, messages.site.scene.back)}${words.moment(play.at + 1, play.moments.length)}${renderTimeButton(1, messages.site.scene.on)}`
    )
    show('.menu', html`${renderMenu(buildPresentMenu(), opened)}`)
  }
  element.onclick = ({ target }) => {
    if (!(target instanceof HTMLButtonElement)) return
    const { by = 0, entry, inner } = target.dataset
    const outer = buildPresentMenu()[Number(entry)]
    const chosen = outer && inner && 'entries' in outer ? outer.entries[Number(inner)] : outer
    const isList = chosen !== undefined && 'entries' in chosen
    opened = isList && opened !== Number(entry) ? Number(entry) : undefined
    if (!isList) play = chosen?.play() ?? moveInTime(play, Number(by))
    draw()
    // Drawing has replaced the pressed button, and a keyboard needs the focus. After a fault, time goes on next.
    find(isList ? `[data-entry="${entry}"]` : `[data-by="${by || 1}"]`)?.focus({ preventScroll: true })
    if (chosen !== undefined && !isList) element.scrollIntoView({ block: 'start' })
  }
  element.onkeydown = ({ key }) => {
    if (key !== 'Escape' || opened === undefined) return
    const entry = opened
    opened = undefined
    draw()
    find(`[data-entry="${entry}"]`)?.focus()
  }
  draw()
}
