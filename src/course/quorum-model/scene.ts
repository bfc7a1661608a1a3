// A lesson embeds a scene of the model: `<!-- scene nodes=7 fencing=off until=two-holders: The goal in words. -->`.

import * as z from 'zod'
import type { Messages } from '../../i18n/messages.ts'
import { drawPicture } from '../../render/picture/picture.ts'
import { createPaint } from '../../render/terminal/paint.ts'
import { toPicture } from './describe.ts'
import { goals, type Scene } from './goal.ts'
import { countMajority, createWorld, nodeLimits, policies } from './rules.ts'

const optionsSchema = z
  .strictObject({
    nodes: z.coerce.number().int().min(nodeLimits.min).max(nodeLimits.max).default(3),
    quorum: z.coerce.number().int().min(1).optional(),
    policy: z.enum(policies).default('stop'),
    fencing: z.enum(['on', 'off']).default('on'),
    words: z.enum(['all', 'plain']).default('all'),
    until: z.enum(Object.keys(goals) as Scene['until'][])
  })
  .refine(({ nodes, quorum = 1 }) => quorum <= nodes)

export const sceneForm = `<!-- scene [nodes=${nodeLimits.min}..${nodeLimits.max}] [quorum=N] [policy=${policies.join('|')}] [fencing=on|off] [words=plain] until=${Object.keys(goals).join('|')}: GOAL -->`

/** This pattern matches each line that is meant as a scene, even if the line is malformed. */
export const sceneLine = /^<!-- scene\b.*$/gm

/** Finds the first scene of a text. A malformed scene counts as no scene. */
export const findScene = (markdown: string): Scene | undefined => {
  const [, options = '', goal] = /^<!-- scene ([^:\n]+): (.+) -->\s*$/m.exec(markdown) ?? []
  const { data } = optionsSchema.safeParse(Object.fromEntries(options.split(/ +/).map((option) => option.split('='))))
  if (data === undefined || goal === undefined) return undefined
  const { nodes, quorum = countMajority(nodes), policy, fencing, words, until } = data
  return { settings: { nodes, quorum, policy, fencing: fencing === 'on' }, until, goal, isPlain: words === 'plain' }
}

/** The picture in a lesson fits the pane beside a shell. Each node needs eleven columns. */
const stillWidth = 42

/** Replaces each scene with its first picture and its goal. @param howToPlay differs between the UI and print */
export const showScenes = (markdown: string, messages: Messages, howToPlay: string, isSpoken = false): string =>
  markdown.replaceAll(sceneLine, (line) => {
    const scene = findScene(line)
    if (scene === undefined) return ''
    const rows = drawPicture(
      toPicture(createWorld(scene.settings), scene.isPlain),
      { columns: Math.max(stillWidth, 11 * scene.settings.nodes) },
      messages,
      createPaint(false, false, { spoken: isSpoken })
    )
    const drawing = rows.map((row) => row.trimEnd()).join('\n')
    const picture = isSpoken ? drawing : `\`\`\`diagram\n${drawing}\n\`\`\``
    return `${picture}\n\n> ${messages.cli.sentences([messages.quorumModel.invitation(scene.goal), howToPlay])}`
  })
