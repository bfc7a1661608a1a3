/** A full stop in a quotation, in code or in brackets ends no sentence. */
const quotedOrEnd = /«[^»]*»|“[^”]*”|"[^"]*"|`[^`]*`|\([^)]*\)|（[^）]*）|((?<!\b(?:e\.g|i\.e)|\.)[.?!] +|[。？！])/g

/** Splits an English or Chinese text into sentences. The joined sentences are the text again. */
export const splitSentences = (text: string): readonly string[] => {
  const ends = [...text.matchAll(quotedOrEnd)].flatMap(({ 1: end, index }) => (end ? index + end.length : []))
  return [0, ...ends].map((from, at) => text.slice(from, ends[at])).filter((sentence) => sentence !== '')
}
