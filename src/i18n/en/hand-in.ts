export const handIn = {
  title: 'Hand in',
  expected: (p: { points: number; possible: number }) =>
    `By the last checks, these labs have ${p.points} of ${p.possible} points.`,
  open: 'Points that are still open:',
  openIn: (p: { lab: string; parts: readonly string[] }) => `${p.lab}: ${p.parts.join(', ')}`,
  parts: {
    checks: (points: number) => `${points} for checks`,
    experiments: (points: number) => `${points} for experiments`,
    questions: (points: number) => `${points} for unanswered questions`
  },
  experiments:
    'The hand-in runs all experiments, and counts those that pass. It closes your shells, and restarts the controllers.',
  better: (p: { lab: string; now: number; points: number; snapshot: string }) =>
    `Warning: ${p.lab} has ${p.now} now, and you had ${p.points} in snapshot ${p.snapshot}. To hand that state in: quorate snapshot restore ${p.snapshot}, then quorate submit ${p.lab}`,
  question: 'Hand in the present state?',
  askStudent: 'Your name or number in the roster:',
  keptEarlier: (file: string) => `The earlier file is kept as ${file}`,
  lower: (p: { file: string; points: number; isBestCounted: boolean }) =>
    `Warning: ${p.file} has more points for the same labs (${p.points}). If you send both files, ${p.isBestCounted ? 'the best result of each lab' : 'the newer one'} counts.`,
  copied: (file: string) => `Copied to this computer: ${file}`,
  copiedLater: 'The file is copied to this computer when you leave Quorate.',
  send: 'Quorate sends nothing. Give this file to your instructor.',
  working: 'Grading your work',
  keys: 'Enter writes the file, Esc goes back.',
  doneKeys: 'Enter goes back.'
} as const
