/** Predictions in lessons. The texts for a lesson are Markdown. */
export const predictions = {
  ask: (question: string) => `**Predict.** ${question}`,
  keys: 'Press `a` to answer, or `S` to skip. There are no points.',
  earlierFirst: 'First answer (`a`) or skip (`S`) the prediction further up on this page.',
  hiddenInUi: 'The outcome is hidden until you answer the prediction (`a`) or skip it (`S`).',
  commands: (p: { lab: string; id: string }) =>
    `There are no points. Answer with \`quorate quiz ${p.lab} --answer ${p.id}=ANSWER\`, or skip with \`quorate quiz ${p.lab} --skip ${p.id}\`.`,
  hidden: 'The outcome is hidden. Answer or skip the prediction, and then read this page again.',
  numbered: (number: number) => `Prediction ${number}`,
  askNumbered: (p: { number: number; question: string }) => `**Prediction ${p.number}.** ${p.question}`,
  atEnd: (number: number) => `The outcome of prediction ${number} is at the end.`,
  outcomes: 'Outcomes of the predictions',
  title: 'Prediction',
  none: 'This page has no open prediction.',
  skipped: 'Skipped. The lesson shows the outcome now.'
} as const

export const predictionsErrors = {
  'not-a-prediction': (p: { id: string; known: string }) => ({
    message: `«${p.id}» is not a prediction of this lesson, so nothing was skipped.`,
    fix: p.known === '' ? 'This lesson has no predictions.' : `The predictions are: ${p.known}.`
  })
} as const
