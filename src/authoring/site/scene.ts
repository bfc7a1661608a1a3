// The site has the first moment of a scene as HTML. The script draws the other moments with the same functions.

import { viewPlay } from '../../course/quorum-model/describe.ts'
import type { Scene } from '../../course/quorum-model/goal.ts'
import { beginPlay } from '../../course/quorum-model/play.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { html, type Markup } from '../../render/html/markup.ts'
import type { FailureView, Requests } from '../../render/picture/failure.ts'
import { describeCut, describeHead, describeNode } from '../../render/picture/spoken.ts'
import { countHolders, findSide, type Picture, type PictureNode } from '../../render/picture/state.ts'
import { getMachineTone, userTones, verdictTones } from '../../render/picture/tones.ts'

const renderNode = (node: PictureNode, picture: Picture, messages: Messages): Markup => {
  const words = messages.picture
  const { vote, state } = node
  const machine = node.isBeingFenced && state !== 'off' ? words.beingFenced : words.states[state]
  const vipTone = countHolders(picture) > 1 || state === 'hung' ? 'bad' : 'accent'
  return html`<div class="node ${getMachineTone(node)}" role="img" aria-label="${describeNode(node, messages)}">
${node.holdsVip ? html`<b class="vip ${vipTone}">▼ VIP</b>` : undefined}<b>c${node.number}</b>
<span class="${getMachineTone(node)}">${machine}</span>
${vote && html`<span>${words.votes(vote)}</span><span class="${verdictTones[vote.verdict]}">${words.verdicts[vote.verdict]}</span>`}
${node.hasDeadBmc ? html`<span class="bad">${words.deadBmc}</span>` : undefined}</div>`
}

/** The terminal draws seven nodes in 80 columns, which nobody could read on a phone. So a page has boxes that wrap. */
const renderPicture = (picture: Picture, messages: Messages): Markup => {
  const { nodes, users = 'unknown', vip } = picture
  const words = messages.picture
  const members = nodes.filter((node) => findSide(picture, node) >= 0)
  const beginsSide = (node: PictureNode): boolean => {
    const before = members[members.indexOf(node) - 1]
    return before !== undefined && findSide(picture, before) !== findSide(picture, node)
  }
  const cut = html`<b class="cut" role="img" aria-label="${describeCut(picture, messages)}">✕ ${words.cut} ✕</b>`
  const isWell = vip === 'held' && users === 'served' && countHolders(picture) === 1
  return html`<p class="users ${countHolders(picture) > 1 ? 'bad' : userTones[users]}">${describeHead(picture, messages)}</p>
<p class="way"><b class="vip ${isWell ? 'accent' : 'bad'}">${vip === 'free' ? words.vip.free : 'VIP'}</b></p>
<div class="nodes">${nodes.map((node) => html`${beginsSide(node) ? cut : undefined}${renderNode(node, picture, messages)}`)}</div>`
}

const renderRequests = ({ lanes, cursor }: Requests): readonly Markup[] =>
  lanes.map(({ label, signs }) => {
    const renderSign = (sign: string, index: number): Markup =>
      html`<i class="${sign === '=' ? 'good' : 'bad'}${index === Math.floor(cursor) ? ' now' : ''}">${sign === '=' ? '' : '×'}</i>`
    return html`<p class="requests" aria-hidden="true"><span class="less">${label}</span>${Array.from(signs, renderSign)}</p>`
  })

/** Renders the parts of a step, by the classes of the elements that hold them. */
export const renderStep = (
  { picture, sentence, evidence, requests }: FailureView,
  messages: Messages
): Readonly<Record<'picture' | 'sentence' | 'below', Markup>> => ({
  picture: html`${picture && renderPicture(picture, messages)}`,
  sentence: html`${sentence}`,
  below: html`${evidence && html`<p class="evidence"><span class="less">controller${evidence.node}# ${evidence.command}</span>\n${evidence.line}</p>`}${requests && renderRequests(requests)}`
})

/** The buttons for the time come first, so that they never move, and the goal is in sight when it is reached. */
export const renderStillScene = (scene: Scene, language: Language): Markup => {
  const { messages } = language
  const parts = renderStep(viewPlay(beginPlay(scene.settings), scene, language), messages)
  return html`<section class="scene" data-scene="${JSON.stringify(scene)}"><p class="less">${messages.quorumModel.title}</p>
<div class="time"></div><p class="goal">${messages.quorumModel.goal(scene.goal)}</p>
<div class="picture">${parts.picture}</div>
<p class="sentence" aria-live="polite">${parts.sentence}</p><div class="below">${parts.below}</div>
<div class="menu"><p class="less">${messages.site.scene.needsScripts}</p></div></section>`
}
