// This module renders a block of code with its colours, its gaps, and the machine that runs it.

import { type CodeKind, gapMark, parseCodeInfo } from '../../base/text/code-kind.ts'
import { fillGaps, gap } from '../../course/lesson/gaps.ts'
import type { Messages } from '../../i18n/messages.ts'
import { colorCode } from '../../render/code-colors.ts'
import { html, type Markup } from '../../render/html/markup.ts'
import { measureWidth, splitCells } from '../../render/terminal/cells.ts'
import { highlightForPage } from './highlight.ts'
import { removeSampleSigns, sampleEnd, sampleStart } from './samples.ts'

/** These private characters enclose the answer of a gap on its way through the highlighter. */
const [answerStart, answerEnd] = ['\ue002', '\ue003']

/** A diagram is never wrapped. Fonts do not draw a Chinese character two letters wide, as a terminal does. */
const renderDiagram = (text: string): Markup => {
  const lines = removeSampleSigns(text).split('\n')
  const cells = lines.map((line, index) => [
    index === 0 ? '' : '\n',
    splitCells(line).map((cell) => (cell.width === 2 ? html`<i>${cell.text}</i>` : cell.text))
  ])
  return html`<pre class="diagram" style="--columns: ${Math.max(1, ...lines.map(measureWidth))}">${cells}</pre>`
}

/** A sample or an answer may reach over several colours, so each piece gets elements of its own. */
const renderColoredCode = (code: string, kind: CodeKind): readonly Markup[] => {
  let [isSample, isAnswer] = [false, false]
  return colorCode(code, kind, [], highlightForPage).flatMap(({ text, tones: [tone] }) =>
    text.split(/([\ue000-\ue003]|(?<!_)____(?!_))/).flatMap((part) => {
      if (part === sampleStart || part === sampleEnd) isSample = part === sampleStart
      else if (part === answerStart || part === answerEnd) isAnswer = part === answerStart
      else if (part === gapMark) return html`<b class="gap">${part}</b>`
      else if (part !== '') {
        const coloured = tone ? html`<span class="${tone}">${part}</span>` : html`${part}`
        const marked = isSample ? html`<mark>${coloured}</mark>` : coloured
        return isAnswer ? html`<ins>${marked}</ins>` : marked
      }
      return []
    })
  )
}

/** Only the instructor's edition has the answers of gaps, and the blocks that belong to hints. */
export const renderCode = (code: string, info: string, id: string, hasAnswers: boolean, messages: Messages): Markup => {
  const words = messages.course.page
  const { kind = 'file', machines = [], isHint } = parseCodeInfo(info) ?? {}
  const isLeftOut = isHint && !hasAnswers
  const shown = hasAnswers ? code : code.replace(gap, gapMark)
  const caption = [
    kind === 'host' ? words.onHost : machines.join(', '),
    isHint && hasAnswers && words.hiddenBlock,
    !isLeftOut && kind !== 'diagram' && shown.includes(sampleStart) && words.hasSamples
  ]
    .filter(Boolean)
    .join(' · ')
  const renderContent = (): Markup => {
    if (isLeftOut) return html`<p class="left-out">${words.leftOutBlock}</p>`
    if (kind === 'diagram') return renderDiagram(fillGaps(shown))
    return html`<pre class="${kind}${isHint && ' hint'}">${renderColoredCode(shown.replace(gap, `${answerStart}$1${answerEnd}`), kind)}</pre>`
  }
  return html`<figure id="${id}"><figcaption>${caption}</figcaption>${renderContent()}</figure>`
}
