/** These texts are for the predictions in lessons. The texts that go into a lesson are Markdown. */
export const predictions = {
  ask: (question: string) => `**Predict.** ${question}`,
  keys: 'Press `a` to answer, or `S` to skip. There are no points.',
  earlierFirst: 'First answer (`a`) or skip (`S`) the prediction further up on this page.',
  hiddenInUi: 'The outcome is hidden until you answer the prediction (`a`) or skip it (`S`).',
  hiddenUntilRun:
    'The outcome shows when you have run the commands above. If you have typed them yourself, or cannot run them, press `S`.',
  noted:
    'Your prediction is noted. Try it now: the lesson then tells you what has happened, and whether you were right.',
  right: (answer: string) => `**You predicted correctly:** ${answer}.`,
  wrong: (answer: string) => `**You predicted something else:** ${answer}.`,
  shown: 'The first hidden outcome of this page shows now.',
  commands: (p: { lab: string; id: string }) =>
    `There are no points. Answer with \`quorate quiz ${p.lab} --answer ${p.id}=ANSWER\`, or skip with \`quorate quiz ${p.lab} --skip ${p.id}\`.`,
  hidden: 'The outcome is hidden. Answer or skip the prediction, and then read this page again.',
  numbered: (number: number) => `Prediction ${number}`,
  askNumbered: (p: { number: number; question: string }) => `**Prediction ${p.number}.** ${p.question}`,
  atEnd: (number: number) => `The outcome of prediction ${number} is at the end.`,
  outcomes: 'Outcomes of the predictions',
  title: 'Prediction',
  none: 'This page has no open prediction, and no hidden outcome.',
  skipped: 'Skipped. The lesson shows the outcome now.'
} as const

/** These notes on the variants and the optional parts of lessons are Markdown. */
export const lessonParts = {
  variantInUi: (p: { shown: string; names: readonly string[] }) =>
    `This lesson shows the commands for **${p.shown}**. \`v\` switches: ${p.names.join(', ')}.`,
  variantInRead: (p: { shown: string; other: string; lab: string }) =>
    `This lesson shows the commands for **${p.shown}**. To switch: \`quorate read ${p.lab} --variant ${p.other}\``,
  variant: (name: string) => `**With ${name}:**`,
  afterVariants: '**In each case:**',
  chosen: (name: string) => `The lessons show the commands for ${name} now.`,
  noVariants: 'This lesson has only one set of commands.',
  optional: "**Optional.** You may skip this topic. The lab's minutes do not include it."
} as const

export const predictionsErrors = {
  'not-a-prediction': (p: { id: string; known: string }) => ({
    message: `«${p.id}» is not a prediction of this lesson, so nothing was skipped.`,
    fix: p.known === '' ? 'This lesson has no predictions.' : `The predictions are: ${p.known}.`
  })
} as const
