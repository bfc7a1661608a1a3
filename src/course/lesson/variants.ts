// A lesson can give one step for several tools. Each `<!-- variant NAME -->` begins the text for one tool, and
// `<!-- end variants -->` ends the last of these texts. The learner chooses a name once.

import type { Lesson } from '../course.ts'
import { lessonLines, sectionHeading } from './lesson.ts'

/** A line outside of the markers has no `variant`. */
export interface VariantLine {
  readonly text: string
  readonly variant: string | undefined
  /** The line is a marker, which nobody sees. The marker of a variant belongs to that variant. */
  readonly isMarker: boolean
}

export interface SplitVariants {
  readonly lines: readonly VariantLine[]
  /** The lines, from 1, of markers that are malformed, out of order, or never ended. */
  readonly broken: readonly number[]
}

export const variantForms: readonly string[] = ['<!-- variant NAME -->', '<!-- end variants -->']

const marker = /^<!-- (?:variant (?<name>[\w.-]+)|(?<end>end) variants) -->\s*$/
const nearMarker = /<!--\s*(?:end\s+)?variant/

export const splitAtVariants = (markdown: string): SplitVariants => {
  const broken: number[] = []
  let open: { readonly name: string; readonly line: number } | undefined
  const lines = lessonLines(markdown).map(({ text, inCode }, index): VariantLine => {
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

/** The names of the variants in a lesson, and the name that shows. All are empty for a lesson without variants. */
export interface VariantChoice {
  readonly names: readonly string[]
  readonly shown: string
  /** The name that a switch leads to. */
  readonly other: string
}

/** @param chosen the names that the learner has chosen in any lesson, the newest first. Without one, the lesson's first name shows */
export const findVariantChoice = (lesson: Lesson, chosen: readonly string[] = []): VariantChoice => {
  const lines = lesson.flatMap(({ markdown }) => splitAtVariants(markdown).lines)
  const names = [...new Set(lines.flatMap(({ variant }) => variant ?? []))]
  const shown = chosen.find((name) => names.includes(name)) ?? names[0] ?? ''
  return { names, shown, other: names[names.indexOf(shown) + 1] ?? names[0] ?? '' }
}

/** Leaves out the other variants. @param note stands once on a page, before its first variant */
export const withOneVariant = (lesson: Lesson, shown: string, note = ''): Lesson =>
  lesson.map((section) => {
    const { lines } = splitAtVariants(section.markdown)
    const first = lines.findIndex(({ isMarker }) => isMarker)
    const kept = lines.flatMap(({ text, variant = shown, isMarker }, index) =>
      index === first ? `${note}\n` : isMarker || variant !== shown ? [] : text
    )
    return { ...section, markdown: kept.join('\n') }
  })

/** For paper, where nobody can choose: each variant follows its label, and `end` follows the last variant of a step. */
export const withAllVariants = (lesson: Lesson, label: (name: string) => string, end: string): Lesson =>
  lesson.map((section) => ({
    ...section,
    markdown: splitAtVariants(section.markdown)
      .lines.map(({ text, variant, isMarker }) => (isMarker ? `\n${variant ? label(variant) : end}\n` : text))
      .join('\n')
  }))
