import { useEffect } from 'react'
import type { NodeName } from '../../common/topology.ts'
import type { ShellDeck } from '../shell/deck.ts'
import type { LabAction } from './lab-state.ts'
import { makeBlockKey } from './lesson-code.ts'
import type { LabModel } from './useLabModel.ts'

/** Tells the shells which task is in hand, and leaves it to the command log to remember the blocks that have run. */
export const useRecording = (
  { lab, task, state: { section, typedOn }, code, blockStates, opened }: LabModel,
  shells: ShellDeck,
  isVisible: boolean,
  dispatch: (action: LabAction) => void
): void => {
  useEffect(() => {
    shells.inHand = isVisible ? { lab: lab.id, task: task?.id } : undefined
    return () => {
      shells.inHand = undefined
    }
  }, [shells, isVisible, lab, task])
  // Once a block has left the prompt, only the command log knows whether it has run, also after a restore elsewhere.
  useEffect(() => {
    for (const [index, { runOn }] of blockStates.entries()) {
      const block = code[index] && makeBlockKey(section, index, code[index])
      const isOver = (node: NodeName): boolean => runOn.includes(node) || opened[node]?.isPastBlock === true
      for (const on of typedOn[block ?? '']?.filter(isOver) ?? []) if (block) dispatch({ type: 'recorded', block, on })
    }
  })
}
