// This module has the rules for source files that Biome lacks.

/** Only Han characters count. Chinese punctuation may be data, such as the characters that must not begin a line. */
const chinese = /\p{Script=Han}/u

/** These files have texts of their own, because they run before a catalogue can be read. */
const filesWithTexts = ['src/bin.ts', 'src/launch/messages.js']

const importLine = /^(?:import|export)\s+(?:[^'"=]*?\sfrom\s+)?'([^']+)'|\bimport\('([^']+)'\)/gm

const lineOf = (text: string, index: number): number => text.slice(0, index).split('\n').length

export interface Import {
  readonly specifier: string
  readonly line: number
}

export const listImports = (text: string): readonly Import[] =>
  [...text.matchAll(importLine)].map(({ index, 1: fixed, 2: dynamic }) => ({
    specifier: fixed ?? dynamic ?? '',
    line: lineOf(text, index)
  }))

/** Lists the faults of a source file. `path` starts at the project's root, with forward slashes. */
export const findSourceFaults = (path: string, text: string): string[] => {
  // The texts of a system are beside its probe.
  const mayHaveWords = filesWithTexts.includes(path) || /^src\/(?:i18n\/|probes\/.*\.zh-CN\.ts$)/.test(path)
  const words = mayHaveWords ? null : chinese.exec(text)
  return words === null ? [] : [`${path}:${lineOf(text, words.index)}: text for people belongs in src/i18n`]
}
