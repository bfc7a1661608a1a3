import { usePaste } from 'ink'
import { useRef, useState } from 'react'
import { hasGap } from '../../base/text/code-kind.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { editLine, toLine } from '../frame/edit-line.ts'
import { useUi } from '../frame/ui.ts'
import { type ShellDeck, typeWhenWaiting } from '../shell/deck.ts'
import { countGaps, insertAnswers, isAnswer, type KeyedBlock, listGapKeys, type Question } from './block-question.ts'
import type { LabAction } from './lab-state.ts'

/** Typing puts blocks of the lesson into shells. It first asks what a block leaves open, with the lesson in view. */
export interface Typing {
  readonly question: Question | undefined
  /** Without a controller, the function asks for the controller. */
  readonly begin: (block: KeyedBlock, node: NodeName | undefined) => void
  /** Returns whether the key belongs to the question. */
  readonly takeKey: (key: string) => boolean
}

/** These keys keep their meaning during a question, so that the learner can look for the answer. */
const readingKeys = ['up', 'down', 'pageUp', 'pageDown', 'tab', 'shift+tab']

export const useTyping = (shells: ShellDeck, dispatch: (action: LabAction) => void): Typing => {
  const { say, language, keyTarget } = useUi()
  const words = language.messages.tui.code
  const [question, setQuestion] = useState<Question>()
  /** The last answers to the gaps of each block are kept for the next controller or another try. */
  const earlier = useRef(new Map<string, readonly string[]>())
  /** The map has the last accepted answer for each key of `listGapKeys`. */
  const ofSameLines = useRef(new Map<string, string>())
  const withOffer = (block: KeyedBlock, answers: readonly string[], at: number): readonly string[] =>
    Object.assign([...answers], { [at]: answers[at] ?? ofSameLines.current.get(listGapKeys(block.text)[at] ?? '') })
  const focusShell = (node: NodeName): void => keyTarget.current.shared.shell?.(nodeNames.indexOf(node))

  /** Says why a shell cannot take a block, if it cannot. */
  const isFree = (node: NodeName): boolean => {
    const shell = shells.getState()[node]
    const key = nodeNames.indexOf(node) + 1
    if (shell?.isRunning) say(words.busy({ node, key }))
    else if (shell?.hasInput) say(words.hasInput({ node, key }))
    else return true
    return false
  }
  const type = (block: KeyedBlock, node: NodeName): void => {
    focusShell(node)
    const shell = shells.get(node)
    typeWhenWaiting(shell, { ...block, lab: shells.inHand?.lab }, (isTyped) => {
      if (isTyped) dispatch({ type: 'typed', on: node, block: block.key })
      if (!isTyped) say(words.severalLines)
      else if (block.text.includes('\n') && !block.keepsGoing && shell.hasInput) say(words.stops)
    })
  }
  const begin: Typing['begin'] = (block, node) => {
    setQuestion(undefined)
    if (node === undefined) setQuestion({ kind: 'node', block })
    else if (!isFree(node)) return
    else if (!hasGap(block.text)) type(block, node)
    else {
      const answers = withOffer(block, earlier.current.get(block.key) ?? [], 0)
      setQuestion({ kind: 'gap', block, node, answers, at: 0, isOffered: true, isRefused: false })
    }
  }
  const edit = (change: (answer: string) => string, keepsOffer = false): void => {
    if (question?.kind !== 'gap') return
    const answers = [...question.answers]
    answers[question.at] = change(question.isOffered && !keepsOffer ? '' : (answers[question.at] ?? ''))
    earlier.current.set(question.block.key, answers)
    setQuestion({ ...question, answers, isOffered: false, isRefused: false })
  }
  const accept = (gap: Extract<Question, { kind: 'gap' }>): void => {
    const { block, node, answers, at } = gap
    const answer = answers[at] ?? ''
    if (isAnswer(answer)) ofSameLines.current.set(listGapKeys(block.text)[at] ?? '', answer)
    if (!isAnswer(answer)) setQuestion({ ...gap, isRefused: true })
    else if (at + 1 < countGaps(block.text))
      setQuestion({ ...gap, answers: withOffer(block, answers, at + 1), at: at + 1, isOffered: true })
    else {
      setQuestion(undefined)
      if (isFree(node)) type({ ...block, text: insertAnswers(block.text, answers) }, node)
    }
  }
  usePaste((text) => edit((answer) => answer + toLine(text)), { isActive: question?.kind === 'gap' })

  const takeKey = (key: string): boolean => {
    if (question === undefined || readingKeys.includes(key)) return false
    if (key === 'escape' || key === 'ctrl+c') setQuestion(undefined)
    else if (question.kind === 'node') {
      const node = nodeNames[Number(key) - 1]
      if (node !== undefined) begin(question.block, node)
    } else if (key === 'return') accept(question)
    // Keys that add no text, such as Backspace or an arrow, keep an offered answer for editing.
    else edit((answer) => editLine(answer, key), editLine('', key) === '')
    return true
  }
  return { question, begin, takeKey }
}
