import type { NamedChallenge } from '../subjects/work.ts'

/** These texts say what is due today, at the top of the list of labs. */
export const today = {
  title: 'Today',
  questions: (count: number) =>
    `${count} ${count === 1 ? 'question from an earlier lab' : 'questions from earlier labs'}, without points`,
  challenge: (p: NamedChallenge) =>
    p.kind === 'build' ? `Build ${p.lab} without its lesson` : `Repair a mistake in ${p.lab}`,
  /** This text is for a terminal without the UI. */
  withCommand: (p: { text: string; command: string }) => `Today: ${p.text}. Run: quorate ${p.command}`,
  inUi: (text: string) => `Today: ${text}. Press w in: quorate learn`,
  place: (p: { at: number; of: number }) => `Today's question ${p.at} of ${p.of}`,
  nothing: 'Nothing is due today. Questions and challenges come back some days after you have passed their lab.'
} as const
