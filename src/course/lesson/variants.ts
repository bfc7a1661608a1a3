// A lesson can give one step for several tools. Each `<!-- variant NAME -->` begins the text for one tool, and
// `<!-- end variants -->` ends the last of these texts. The learner chooses a name once.

import type { Lesson } from '../course.ts'
import { sectionHeading, splitLessonLines } from './lesson.ts'

/** A line outside of the markers has no `variant`. */
export interface VariantLine {
  readonly text: string
  readonly variant: string | undefined
  /** The line is a marker, which nobody sees. The marker of a variant belongs to that variant. */
  readonly isMarker: boolean
}

export interface SplitVariants {
  readonly lines: readonly VariantLine[]
  /** The markers on these lines, counted from 1, are malformed, out of order, or never ended. */
  readonly broken: readonly number[]
}

export const variantForms: readonly string[] = ['<!-- variant NAME -->', '<!-- end variants -->']

const marker = /^<!-- (?:variant (?<name>[\w.-]+)|(?<end>end) variants) -->\s*$/
const nearMarker = /<!--\s*(?:end\s+)?variant/

export const splitAtVariants = (markdown: string): SplitVariants => {
  const broken: number[] = []
  let open: { readonly name: string; readonly line: number } | undefined
  const lines = splitLessonLines(markdown).map(({ text, inCode }, index): VariantLine => {
    const prose = inCode ? '' : text
    const { name, end } = marker.exec(prose)?.groups ?? {}
    const endsPage = sectionHeading.test(prose)
    if (open !== undefined && endsPage) broken.push(open.line)
    if (nearMarker.test(prose) && name === undefined && !(end && open)) broken.push(index + 1)
    if (name !== undefined) open = { name, line: index + 1 }
    else if (end !== undefined || endsPage) open = undefined
    return { text, variant: open?.name, isMarker: (name ?? end) !== undefined }
  })
  return { lines, broken: open === undefined ? broken : [...broken, open.line] }
}

/** A choice has the names of a lesson's variants, and the shown name. Without variants, all are empty. */
export interface VariantChoice {
  readonly names: readonly string[]
  readonly shown: string
  /** A switch of the variant leads to this name. */
  readonly other: string
}

/** @param chosen has the learner's choices in any lesson, newest first. The default is the lesson's first name */
export const findVariantChoice = (lesson: Lesson, chosen: readonly string[] = []): VariantChoice => {
  const lines = lesson.flatMap(({ markdown }) => splitAtVariants(markdown).lines)
  const names = [...new Set(lines.flatMap(({ variant }) => variant ?? []))]
  const shown = chosen.find((name) => names.includes(name)) ?? names[0] ?? ''
  return { names, shown, other: names[names.indexOf(shown) + 1] ?? names[0] ?? '' }
}

/** Leaves out the other variants. `note` appears once on a page, before the first variant. */
export const selectVariant = (lesson: Lesson, shown: string, note = ''): Lesson =>
  lesson.map((section) => {
    const { lines } = splitAtVariants(section.markdown)
    const first = lines.findIndex(({ isMarker }) => isMarker)
    const kept = lines.flatMap(({ text, variant = shown, isMarker }, index) =>
      index === first ? `${note}\n` : isMarker || variant !== shown ? [] : text
    )
    return { ...section, markdown: kept.join('\n') }
  })

/** Keeps all variants, for paper. Each variant follows its label, and `end` follows the last variant of a step. */
export const labelAllVariants = (lesson: Lesson, label: (name: string) => string, end: string): Lesson =>
  lesson.map((section) => ({
    ...section,
    markdown: splitAtVariants(section.markdown)
      .lines.map(({ text, variant, isMarker }) => (isMarker ? `\n${variant ? label(variant) : end}\n` : text))
      .join('\n')
  }))
