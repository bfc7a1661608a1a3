// Tells whether a text names what a mistake has changed, by the words of the mistake's script.

/** A word that more of a lab's mistakes have is common shell or the system's name, and points to no place. */
const maxShareInLab = 0.15
const maxShareInCourse = 0.05

const normalize = (text: string): string => text.toLowerCase().replace(/(?<=\w)-(?=\w)/g, '_')

/** The words of the lines that change something: no comments, no variables, and no lines that only wait. */
export const findWords = (script: string): ReadonlySet<string> => {
  const acting = script.split('\n').filter((line) => !/^\s*(?:#|set -)|\b(?:until|while|sleep)\b/.test(line))
  return new Set(
    normalize(acting.join('\n').replace(/\\[nt]|\{\{.*?\}\}/g, ' ')).match(/[a-z]\w{3,}|\d+(?:\.\d+){3}|\d{3,}/g)
  )
}

type Scripts = readonly ReadonlySet<string>[]

const count = (word: string, scripts: Scripts): number => scripts.filter((words) => words.has(word)).length

/** The words that set a mistake apart from the others. Without any, those that the fewest mistakes of the course have. */
export const findTellingWords = (own: ReadonlySet<string>, ofLab: Scripts, ofCourse: Scripts): readonly string[] => {
  const rare = [...own].filter(
    (word) =>
      count(word, ofLab) <= Math.max(2, maxShareInLab * ofLab.length) &&
      count(word, ofCourse) <= Math.max(2, maxShareInCourse * ofCourse.length)
  )
  const fewest = Math.min(...[...own].map((word) => count(word, ofCourse)))
  return rare.length > 0 ? rare : [...own].filter((word) => count(word, ofCourse) === fewest)
}

/** The first of the words that begins a word of the text: `stop` is in "stopped". */
export const findNamed = (text: string, words: readonly string[]): string | undefined =>
  words.find((word) =>
    new RegExp(`(?<![a-z0-9])${word.replaceAll('.', '\\.')}${/\d$/.test(word) ? '(?!\\d)' : ''}`).test(normalize(text))
  )
