// The site has the first moment of a scene as HTML. The script draws the other moments with the same functions.

import { describeMoment, toPicture } from '../../course/quorum-model/describe.ts'
import type { Scene } from '../../course/quorum-model/goal.ts'
import { beginPlay, getPresentMoment } from '../../course/quorum-model/play.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { html, type Markup } from '../../render/html/markup.ts'
import type { Picture, PictureNode } from '../../render/picture/state.ts'

const renderNode = (node: PictureNode, isVipTwice: boolean, { picture: words }: Messages): Markup => {
  const state = node.isBeingFenced ? words.beingFenced : words.states[node.state]
  return html`<div class="node ${node.state}" role="img" aria-label="${words.spoken.node(node)}"><b>c${node.number}</b>
<span class="${node.state === 'running' && !node.isBeingFenced ? 'good' : 'bad'}">${state}</span>
${node.holdsVip ? html`<b class="vip ${isVipTwice ? 'twice' : ''}">${isVipTwice ? '!!VIP!!' : 'VIP'}</b>` : undefined}
${node.hasDeadBmc ? html`<span class="bad">${words.deadBmc}</span>` : undefined}</div>`
}

/** The terminal draws seven nodes in 80 columns, which nobody could read on a phone. So a page has boxes that wrap. */
export const renderPicture = ({ sides, users }: Picture, messages: Messages): Markup => {
  const words = messages.picture
  const all = sides.flatMap(({ nodes }) => nodes)
  const isVipTwice = all.filter(({ holdsVip }) => holdsVip).length > 1
  const drawn = sides.map(({ nodes, votes, hasQuorum }, index) => {
    const isAlive = nodes.some(({ state }) => state === 'running')
    return html`${index === 0 ? undefined : html`<div class="cut" role="img" aria-label="${words.spoken.cut}">✕</div>`}
<div class="side ${hasQuorum ? 'good' : 'bad'}">${nodes.map((node) => renderNode(node, isVipTwice, messages))}
<p>${isAlive ? `${words.votes(votes, all.length)} · ${hasQuorum ? words.quorum : words.noQuorum}` : ''}</p></div>`
  })
  return html`<p class="users ${users === 'served' && !isVipTwice ? 'good' : 'bad'}">${isVipTwice ? html`<small>${words.twoHolders}</small>` : undefined}${users && words.users[users]}</p>
<div class="sides">${drawn}</div>`
}

export const renderStillScene = (scene: Scene, language: Language): Markup => {
  const { messages } = language
  const moment = getPresentMoment(beginPlay(scene.settings))
  return html`<section class="scene" data-scene="${JSON.stringify(scene)}"><p class="less">${messages.quorumModel.title}</p>
<p class="goal">${messages.quorumModel.goal(scene.goal)}</p>
<div class="picture">${renderPicture(toPicture(moment.world), messages)}</div>
<p class="sentence" aria-live="polite">${describeMoment(moment, language)}</p>
<div class="controls"><p class="less">${messages.site.scene.needsScripts}</p></div></section>`
}
