// This module adds a learner's mistakes to the steps of a page. The same seed gives the same mistakes.

import { shuffleItems } from '../../../src/base/draw.ts'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { fillGaps, gap } from '../../../src/course/lesson/gaps.ts'
import type { Step } from '../../../src/course/lesson/lesson-steps.ts'
import { fillPlaceholders, type Values } from '../../../src/course/variables.ts'

export const mistakeKinds = ['skip', 'twice', 'wrong-controller', 'swap', 'word', 'number', 'gap'] as const
export type MistakeKind = (typeof mistakeKinds)[number]

export interface Mistake {
  readonly kind: MistakeKind
  /** The block of the mistake is on this line of the lesson. */
  readonly line: number
  /** These controllers got something else than the lesson says. */
  readonly nodes: readonly NodeName[]
  /** A typo has the right text and the wrong text. */
  readonly typo?: readonly [string, string]
}

type Work = Extract<Step, { readonly text: string; readonly nodes: readonly NodeName[] }>

export const pickItem = <T>(items: readonly T[], seed: string): T | undefined =>
  shuffleItems([...items.entries()], seed, ([index]) => String(index))[0]?.[1]

/** A mistake in a block that only looks would waste a run. */
const changesSomething =
  />+ *[/$]|sed -i|\[\?|\b(?:apt install|install -|scp|rsync|chmod|chown|useradd|nft [^l]|crm (?:-F )?configure [^s]|CREATE|systemctl (?:start|stop|restart|reload|enable|disable)|rabbitmqctl (?:stop|start|add|set|join|reset)|galera_new_cluster|mq\.py declare)/

const isWork = (step: Step): step is Work =>
  (step.kind === 'run' || (step.kind === 'block' && !step.background && step.fails === undefined)) &&
  step.nodes.length === 1 &&
  changesSomething.test(step.text)

/** Makes one step for each controller, with the learner's values. */
const spread = (steps: readonly Step[], values: Values): readonly Step[] =>
  steps.flatMap((step): readonly Step[] => {
    if ((step.kind !== 'block' && step.kind !== 'run') || step.nodes.length === 0) return [step]
    const file = step.kind === 'run' && step.file !== undefined ? { file: fillPlaceholders(step.file, values) } : {}
    return step.nodes.map((node) => ({ ...step, ...file, nodes: [node], text: fillPlaceholders(step.text, values) }))
  })

/** Only the last number of an address changes, so that it stays in its network. */
const typoPatterns = { word: /\b[A-Za-z][A-Za-z_]{4,}\b/g, number: /\b\d+\b(?![.\d])/g } as const

const misspell = (text: string, seed: string): string => {
  if (/^\d+$/.test(text)) return text.slice(0, -1) + String((Number(text.at(-1)) + 1) % 10)
  const at = pickItem([...text].map((_, index) => index).slice(1), seed) ?? 1
  return text.slice(0, at) + text.slice(at + 1)
}

const mistype = (
  written: string,
  kind: 'word' | 'number' | 'gap',
  seed: string
): { readonly text: string; readonly typo: readonly [string, string] } | undefined => {
  const gaps = [...written.matchAll(gap)]
  const isInGap = (at: number): boolean => gaps.some(({ index, 0: all }) => at > index && at < index + all.length)
  const patterns = kind === 'gap' ? Object.values(typoPatterns) : [typoPatterns[kind]]
  const found = patterns.flatMap((pattern) => [...written.matchAll(pattern)])
  const chosen = pickItem(
    found.filter(({ index }) => isInGap(index) === (kind === 'gap')),
    seed
  )
  if (chosen === undefined) return undefined
  const [right] = chosen
  const wrong = misspell(right, seed)
  const text = written.slice(0, chosen.index) + wrong + written.slice(chosen.index + right.length)
  return { text, typo: [right, wrong] }
}

export interface Mistaken {
  readonly steps: readonly Step[]
  readonly mistakes: readonly Mistake[]
}

/** @returns undefined if this kind of mistake cannot be made in this step */
const makeMistake = (
  steps: readonly Step[],
  step: Work,
  kind: MistakeKind,
  seed: string
): { readonly steps: readonly Step[]; readonly mistake: Mistake } | undefined => {
  const at = steps.indexOf(step)
  const mistake = { kind, line: step.line, nodes: step.nodes }
  if (kind === 'skip') return { steps: steps.toSpliced(at, 1), mistake }
  if (kind === 'twice') return { steps: steps.toSpliced(at, 0, { ...step }), mistake }
  if (kind === 'wrong-controller') {
    const nodes = [
      pickItem(
        nodeNames.filter((node) => !step.nodes.includes(node)),
        seed
      ) ?? nodeNames[0]
    ]
    return { steps: steps.with(at, { ...step, nodes }), mistake: { ...mistake, nodes: [...step.nodes, ...nodes] } }
  }
  if (kind === 'swap') {
    const next = steps
      .slice(at)
      .filter(isWork)
      .find(({ line, nodes }) => line !== step.line && nodes[0] === step.nodes[0])
    return next && { steps: steps.with(at, next).with(steps.indexOf(next), step), mistake }
  }
  // In work by hand, a learner types only the lines of the file.
  const key = step.kind === 'block' ? 'text' : 'file'
  const made = mistype((step.kind === 'block' ? step.text : step.file) ?? '', kind, seed)
  return made && { steps: steps.with(at, { ...step, [key]: made.text }), mistake: { ...mistake, typo: made.typo } }
}

export const hasWork = (steps: readonly Step[], values: Values): boolean => spread(steps, values).some(isWork)

/** Makes one to three mistakes, each in another block. */
export const drawMistakes = (right: readonly Step[], values: Values, seed: string): Mistaken => {
  let steps = spread(right, values)
  const mistakes: Mistake[] = []
  const count = pickItem([1, 2, 3], seed) ?? 1
  for (const kind of shuffleItems(mistakeKinds, seed, String)) {
    const free = steps.filter(isWork).filter(({ line }) => !mistakes.some((mistake) => mistake.line === line))
    const made = pickItem(
      free.flatMap((step) => makeMistake(steps, step, kind, `${seed} ${kind}`) ?? []),
      `${seed} ${kind}`
    )
    if (made === undefined || mistakes.length === count) continue
    steps = made.steps
    mistakes.push(made.mistake)
  }
  return { steps, mistakes }
}

export interface Named {
  readonly files: readonly string[]
  readonly units: readonly string[]
}

/** Lists the files and units that the blocks with mistakes name. A skipped block may have left no other trace. */
export const listNamed = (right: readonly Step[], mistakes: readonly Mistake[]): Named => {
  const text = right
    .flatMap((step) => ('text' in step && mistakes.some(({ line }) => line === step.line) ? fillGaps(step.text) : []))
    .join('\n')
  const calls = text.matchAll(/systemctl (?:start|stop|restart|reload|enable|disable)(?: --now)?((?: \w[\w-]*)+)/g)
  return {
    files: text.match(/\/(?:etc|usr\/local|var\/lib)\/[\w./-]*\w/g) ?? [],
    units: [
      ...[...calls].flatMap(([, names = '']) => names.trim().split(' ')),
      ...(/rabbitmqctl (?:stop_app|start_app|join_cluster)/.test(text) ? ['rabbitmq-server'] : [])
    ]
  }
}
