// `<!-- optional -->` below a heading marks a side topic, up to the next heading of the same or a higher level.

import { splitLessonLines } from './lesson.ts'

export const optionalForm = '<!-- optional -->'

const findLevel = (text: string): number | undefined => /^(#{2,6})[ \t]/.exec(text)?.[1]?.length

/** Says for each line of a text whether the line is the marker, and whether it belongs to a side topic. */
const markOptional = (markdown: string): readonly { text: string; isMarker: boolean; isOptional: boolean }[] => {
  let level: number | undefined
  let optionalLevel: number | undefined
  return splitLessonLines(markdown).map(({ text, inCode }) => {
    const prose = inCode ? '' : text.trimEnd()
    if ((findLevel(prose) ?? Infinity) <= (optionalLevel ?? 0)) optionalLevel = undefined
    const isMarker = prose === optionalForm && level !== undefined
    if (isMarker) optionalLevel ??= level
    // Only empty lines may stand between a heading and its marker.
    if (text.trim() !== '') level = findLevel(prose)
    return { text, isMarker, isOptional: optionalLevel !== undefined }
  })
}

/** Puts a note in place of each marker. */
export const showOptional = (markdown: string, note: string): string =>
  markOptional(markdown)
    .map(({ text, isMarker }) => (isMarker ? `${note}\n` : text))
    .join('\n')

/** Leaves only the headings of the side topics. */
export const dropOptionalTopics = (markdown: string): string =>
  markOptional(markdown)
    .flatMap(({ text, isOptional }) => (isOptional ? [] : text))
    .join('\n')

/** Lists the line numbers, from 1, of markers that are malformed or do not follow a heading. */
export const listBrokenOptional = (markdown: string): readonly number[] =>
  markOptional(markdown).flatMap(({ text, isMarker }, index) =>
    !isMarker && /^\s*<!--\s*optional/.test(text) ? index + 1 : []
  )
