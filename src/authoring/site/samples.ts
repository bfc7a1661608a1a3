// The site shows sample values, and marks each value that differs between learners.

import { buildTopology, defaultPrefix } from '../../base/topology.ts'
import type { Course } from '../../course/course.ts'
import { drawValues, maskValues, type Values } from '../../course/variables.ts'
import { Markup } from '../../render/html/markup.ts'

/** These private characters enclose a sample value on its way through Markdown and the highlighter. */
export const [sampleStart, sampleEnd] = ['\ue000', '\ue001']

export const removeSampleSigns = (text: string): string => text.replace(/[\ue000\ue001]/g, '')

/** The seed is fixed, so the site tells nothing about its author's values, and each run writes the same pages. */
export const drawSamples = ({ file: { variables } }: Course): { readonly values: Values; readonly samples: Values } => {
  const values = drawValues(variables, 'sample', buildTopology(defaultPrefix))
  const hidden = maskValues(values, variables, 'all')
  const samples = Object.entries(values).map(([name, value]) => [
    name,
    hidden[name] === value ? value : `${sampleStart}${value}${sampleEnd}`
  ])
  return { values, samples: Object.fromEntries(samples) }
}

/** Marks the sample values of a finished page, and placeholders such as ‹dbPassword›. */
export const markSamples = ({ text }: Markup): Markup =>
  new Markup(
    removeSampleSigns(
      text.replace(/<[^>]*>|\ue000[^<\ue001]*\ue001|‹[^<›]+›/g, (found) =>
        found.startsWith('<') ? found : `<mark>${found}</mark>`
      )
    )
  )
