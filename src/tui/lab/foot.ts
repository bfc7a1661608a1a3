import { isExperiment, isOfQuestions } from '../../course/course.ts'
import type { Messages } from '../../i18n/messages.ts'
import { continuesSign } from '../../render/markdown/render.ts'
import type { Foot } from '../frame/Frame.tsx'
import { getGroupState } from './checklist.ts'
import { listToRun } from './experiment.ts'
import { listHostCalls, pickCode } from './lesson-code.ts'
import { findLead } from './shell-lead.ts'
import type { LabModel } from './useLabModel.ts'

/** More keys would not be read. */
const maxKeys = 3

/** Chooses the keys that fit what the learner does in a lab now. */
export const chooseFoot = (model: LabModel, { tui }: Messages): Foot => {
  const { state, groups, entries, experiments } = model
  const words = tui.foot
  const { focus } = state.panes
  if (focus === 'shell') return ['leaveShell', 'shellPage']
  if (experiments.running !== undefined) return [{ command: 'experiment', words: words.stop }]
  if (state.page === 'end') {
    const onward = model.next && words.nextLab
    return [
      ...(onward === undefined ? [] : [{ command: 'open', words: onward } as const]),
      ...(model.remarks.shown.length === 0 ? [] : (['dismiss'] as const)),
      { command: 'back', words: words.lesson }
    ]
  }
  const chosen = entries[state.check]
  if (state.page === 'check') {
    const toRun = chosen && isExperiment(chosen.definition) ? listToRun(model, chosen.definition) : []
    const isRepeat = chosen?.outcome === 'pass' && toRun[0] === chosen.definition
    const run = isRepeat ? words.runAgain : words.run(toRun.length)
    const { block, nodes: [node] = [] } = findLead(model) ?? {}
    return [
      ...(node ? [{ command: 'code', words: block ? words.toBlock : words.toShell(node) } as const] : []),
      ...(toRun.length > 0 ? [{ command: 'experiment', words: run } as const] : (['hint', 'checkNow'] as const)),
      { command: 'section', words: words.nextCheck },
      { command: 'back', words: words.lesson }
    ]
  }
  if (state.page === 'hints')
    return [
      { command: 'hint', words: words.nextHint },
      { command: 'back', words: words.lesson }
    ]
  if (focus === 'cluster') return ['faults', 'events', 'focus']
  if (focus === 'tasks') return [{ command: 'open', words: words.why }, 'move', 'focus']
  if (state.search !== undefined) return [{ command: 'back', words: words.beforeSearch }, 'search', 'move']
  const inHand = groups.findIndex(({ isInHand }) => isInHand)
  const [done, following] = [groups[inHand], groups[inHand + 1]]
  // The checks of some tasks pass before their work begins, so the way onward shows only at the end of the page.
  const isDone = done !== undefined && getGroupState(done) === 'passed' && model.scroll >= model.limit
  const turn = { command: 'section', words: isDone && following ? words.done(following.title) : words.page } as const
  const questions: Foot = model.hasOpenQuestions ? [{ command: 'questions', words: words.questions }] : []
  if (isOfQuestions(model.lab)) return [...questions, turn, 'search' as const, 'move' as const].slice(0, maxKeys)
  if (isDone) return [...questions, turn, ...codeKeys(model, words)].slice(0, maxKeys)
  const whyRed: Foot = findRedCheck(model) === undefined ? [] : [{ command: 'open', words: words.whyRed }]
  const isUnderWay = done !== undefined && getGroupState(done) === 'under-way'
  const why: Foot = whyRed.length === 0 && isUnderWay ? [{ command: 'open', words: words.whatIsLeft }] : whyRed
  const open = entries.filter(({ definition, outcome }) => definition.task === model.task?.id && outcome !== 'pass')
  const experiment: Foot =
    open.length > 0 && open.every(({ definition }) => isExperiment(definition)) ? ['experiment'] : []
  return [...codeKeys(model, words), ...why, ...experiment, turn, 'search' as const, 'shell' as const].slice(0, maxKeys)
}

/** Offers the key that scrolls, while the lesson's pane has more rows below. */
export const offerScroll = ({ state, scroll, limit }: LabModel, { tui }: Messages): Foot =>
  state.panes.focus === 'lesson' && scroll < limit ? [{ command: 'page', shown: 'PgDn', words: tui.foot.readOn }] : []

/** Names, in the shell into which a block was typed, the way to the next controller that needs the block. */
export const describeNextNode = (
  { code, blockStates, state, node }: LabModel,
  { tui }: Messages
): string | undefined => {
  const block = code[state.code ?? -1]
  if (state.panes.focus !== 'shell' || state.code === undefined || block === undefined) return undefined
  const typedOn = blockStates[state.code]?.typedOn ?? []
  const next = block.machines.find((name) => !typedOn.includes(name))
  return next && typedOn.includes(node) ? tui.foot.nextNode(next) : undefined
}

/** Lists the keys that type or copy the block in view, and the key for the next block once a block is chosen. */
const codeKeys = (
  { code, blockStates, state, scroll, height, rows }: LabModel,
  words: Messages['tui']['foot']
): Foot => {
  const index = pickCode(code, state.code, 0, { scroll, rows: height })
  const block = code[index ?? -1]
  if (index === undefined || block === undefined) return []
  const next: Foot =
    state.code !== undefined && index < code.length - 1 ? [{ command: 'code', words: words.nextCode }] : []
  if (listHostCalls(block)) return [{ command: 'type', words: words.runOnHost }, ...next]
  if (block.kind !== 'sh') return ['copy', ...next]
  const typedOn = blockStates[index]?.typedOn ?? []
  if (typedOn.length > 0 && block.machines.every((node) => typedOn.includes(node))) return next
  const node = typedOn.length > 0 ? block.machines.find((name) => !typedOn.includes(name)) : undefined
  const type =
    block.machines.length > 1
      ? ({ command: 'typeInTurn', words: node ? words.typeOn(node) : words.typeInTurn } as const)
      : 'type'
  // The mouse would copy a broken line.
  const isCut = rows.slice(block.first, block.last).some((row) => row.includes(continuesSign))
  return [type, ...(isCut ? (['copy'] as const) : []), ...next]
}

/** Finds the index of the red check that Enter explains in the lesson: the chosen check, or else the first. */
export const findRedCheck = ({ entries, state }: LabModel): number | undefined => {
  if (entries[state.check]?.outcome === 'fail') return state.check
  const first = entries.findIndex(({ outcome }) => outcome === 'fail')
  return first === -1 ? undefined : first
}
