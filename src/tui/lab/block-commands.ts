// This module binds the keys that choose, type and copy the blocks of code in a lesson.

import { hasGap } from '../../base/text/code-kind.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { ShellFinding } from '../../checks/judge/finding.ts'
import { isOfQuestions } from '../../course/course.ts'
import type { PlacedCode } from '../../render/markdown/render.ts'
import type { CommandHandlers } from '../frame/keys.ts'
import type { Ui } from '../frame/ui.ts'
import type { Confirmation } from '../frame/useConfirmation.ts'
import { findOpenCheck } from './checklist.ts'
import type { LabAction } from './lab-state.ts'
import { type BlockState, listHostCalls, makeBlockKey, pickCode, renderWithCode } from './lesson-code.ts'
import { nameBlock } from './predictions.ts'
import { findLead } from './shell-lead.ts'
import type { LabModel } from './useLabModel.ts'
import type { Typing } from './useTyping.ts'

interface Chosen extends Omit<BlockState, 'runOn'> {
  readonly block: PlacedCode
  readonly typeOn: (node: NodeName | undefined) => void
}

export const bindBlockKeys = (
  model: LabModel,
  ui: Ui,
  dispatch: (action: LabAction) => void,
  typing: Typing,
  confirmation: Confirmation
): CommandHandlers => {
  const { state } = model
  const words = ui.language.messages.tui.code

  /** Lists the controllers that a block still has to be typed on, once it was typed on another controller. */
  const listMissing = (index: number | undefined): readonly NodeName[] => {
    const block = model.code[index ?? -1]
    const { typedOn = [], runOn = [] } = model.blockStates[index ?? -1] ?? {}
    const begun = [...typedOn, ...runOn]
    return block?.machines.filter((node) => begun.length > 0 && !begun.includes(node)) ?? []
  }

  /** The row above a block names its controllers. Typing may open the first shell, which takes rows of the lesson. */
  const showBlock = (code: number, { first, last }: PlacedCode): void =>
    dispatch({ type: 'choose-code', code, first: Math.max(0, first - 1), last, rows: model.heightBesideShell })

  /** Chooses the block that is `by` blocks from the chosen block, or else the first block in view. */
  const choose = (by: number): Chosen | undefined => {
    const scroll = state.page === 'lesson' ? model.scroll : state.lessonScroll
    const code = pickCode(model.code, state.code, by, { scroll, rows: model.height })
    const block = code === undefined ? undefined : model.code[code]
    if (code === undefined || block === undefined) return void ui.say(words.none)
    showBlock(code, block)
    const skipped = code > (state.code ?? code) ? listMissing(state.code) : []
    if (skipped.length > 0) ui.say(words.skipped(ui.language.messages.check.list(skipped)))
    const key = makeBlockKey(state.section, code, block)
    const { typedOn = [], failedOn = [] } = model.blockStates[code] ?? {}
    return {
      block,
      typedOn,
      failedOn,
      typeOn: (node) => typing.begin({ ...block, key }, node)
    }
  }
  const withBlock = (use: (chosen: Chosen) => void) => (): void => {
    const chosen = choose(0)
    if (chosen !== undefined) use(chosen)
  }
  const withCommands = (use: (chosen: Chosen) => void): (() => void) =>
    withBlock((chosen) => {
      const calls = listHostCalls(chosen.block)
      // No shell records a block for the lab host, so its start counts as its run.
      if (calls && chosen.block.id) model.reading.add({ blocks: [nameBlock(model.lab, chosen.block.id)] })
      if (chosen.block.kind === 'sh' && !isOfQuestions(model.lab)) use(chosen)
      else if (calls === undefined) ui.say(words.notForShell)
      else if (model.experiments.running === undefined) ui.runHostCalls(calls)
      else ui.say(ui.language.messages.tui.experiment.first)
    })

  const typeCommands: CommandHandlers = {
    type: withCommands(({ block: { machines }, typedOn, failedOn, typeOn }) => {
      const failed = machines.filter((name) => failedOn.includes(name))
      const wanted = failed.length > 0 ? failed : machines
      const node = wanted.includes(model.node) ? model.node : wanted[0]
      const missing = machines.find((name) => !typedOn.includes(name))
      // The block stays chosen after it has run, and some blocks do harm the second time.
      if (node !== undefined && typedOn.includes(node))
        confirmation.ask(words.again(node, missing), () => typeOn(node), 't')
      else typeOn(node)
    }),
    typeInTurn: withCommands(({ block: { machines }, typedOn, typeOn }) => {
      const next = (machines.length > 0 ? machines : nodeNames).find((node) => !typedOn.includes(node))
      if (next === undefined) ui.say(words.typedOnAll)
      else typeOn(next)
    })
  }
  /** Goes to the block of a finding, or to the shell in which a command was typed by hand. */
  const follow = ({ block: wanted, nodes: [node = model.node] }: ShellFinding): void => {
    // With a screen reader, this command opens a shell that has the whole terminal.
    if (wanted === undefined || !ui.paint.spoken) ui.keyTarget.current.shared.shell?.(nodeNames.indexOf(node))
    if (wanted === undefined) return
    const section = Math.min(wanted.page, model.sections.length) - 1
    const { markdown = '', task } = model.sections[section] ?? {}
    const blocks = renderWithCode(markdown, model.page, words).code
    const code = blocks.findIndex(({ id }) => id === wanted.id)
    dispatch({ type: 'go-to-section', section, check: findOpenCheck(model.groups, task) })
    // The block may be hidden until a prediction is answered.
    if (blocks[code] !== undefined) showBlock(code, blocks[code])
  }
  const lead = findLead(model)
  const showPlain = (text: string): void => ui.showText(`\n${text}\n\n${ui.paint('quiet', words.select)}\n`)
  return {
    code: (by) => (lead === undefined ? void choose(by) : follow(lead)),
    copy: withBlock(({ block: { text } }) => {
      if (ui.copy === undefined) return showPlain(text)
      ui.copy(text)
      ui.say(hasGap(text) ? words.copiedWithGap : words.copied)
    }),
    showPlain: withBlock(({ block }) => showPlain(block.text)),
    // With a screen reader, shells have the whole terminal.
    ...(ui.paint.spoken ? {} : typeCommands)
  }
}
