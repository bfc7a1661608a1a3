/** These texts are for the course as web pages, and for the slips with logins. */
export const site = {
  language: 'English',
  forInstructor: "Instructor's edition",
  about:
    'These pages are for reading. You do the labs in Quorate, which has your own values, the checks and the hints.',
  aboutInstructor:
    'This edition has the answers and the solutions, so do not give it to learners. Each lab begins with one page for your preparation.',
  contents: 'Contents',
  skip: 'Skip to the text',
  prev: '← Previous',
  next: 'Next →',
  part: (number: number, count: number) => `part ${number} of ${count}`,
  glossary: 'Glossary',
  copy: 'Copy',
  copied: 'Copied',
  showOutcome: (number: number) => `Show the outcome of prediction ${number}`,
  notes: {
    samples: (lab: string) =>
      `Values with a dotted line are samples. Your own values are in the lab \`${lab}\` in Quorate.`,
    gaps: 'You fill in each ____ yourself.',
    answers: 'Learners have to fill in the green text of a block.',
    keys: "The keys and panes that a lesson names belong to Quorate's terminal UI, and not to these pages."
  },
  search: {
    title: 'Search',
    ask: 'Type a word into the field at the top, such as the name of an option.',
    found: (count: number, shown: number): string =>
      count === 0
        ? 'Nothing was found. Try fewer words.'
        : `${count} ${count === 1 ? 'result' : 'results'}${shown < count ? `; these are the best ${shown}` : ''}.`,
    needsScripts: 'The search needs JavaScript. Without JavaScript, the contents lead to every page.'
  },
  scene: {
    back: '← Back',
    on: 'Next step →',
    needsScripts: "To play this model, allow JavaScript, or open the lab in Quorate's terminal UI."
  },
  lesson: 'Lesson',
  pages: {
    overview: 'Overview',
    introduction: 'Introduction',
    questions: 'Questions',
    sheet: 'Challenge sheet',
    solutions: 'Solutions',
    mistakes: 'All mistakes'
  },
  pageOfLab: (p: { lab: string; page: string }) => `${p.lab} · ${p.page}`,
  points: (points: number) => `${points} ${points === 1 ? 'point' : 'points'}`,
  needs: (labs: string) => `builds on ${labs}`,
  size: (p: { pages: number; tasks: number }) =>
    `${p.tasks} ${p.tasks === 1 ? 'task' : 'tasks'} in ${p.pages} ${p.pages === 1 ? 'part' : 'parts'}`,
  goals: 'Goals',
  stops: {
    title: 'Where to stop',
    /** A link to a part of the lesson follows each of these two texts. */
    marked: 'A sitting can end after this part:',
    middle: 'The lesson marks no stop. About half of its text is done after this part:',
    none: 'This lab is meant for one sitting.'
  },
  predictions: 'Predictions: ask the class before anybody runs the commands',
  noPredictions: 'This lesson has no predictions.',
  howMade: (nodes: string) => `The script that makes this mistake on ${nodes}`,
  usualMistakes: 'Usual mistakes',
  aboutMistakes:
    'First the check that fails, then the cause. The authors of the course wrote these mistakes; no class was counted.',
  aboutQuestions: 'Answers count only in Quorate, where each learner has the choices in another order.',
  question: (p: { number: number; points: number }) =>
    `Question ${p.number} (${p.points} ${p.points === 1 ? 'point' : 'points'})`,
  right: '✔ Right.',
  wrong: 'Wrong.',
  /** This text is Markdown. */
  answer: (p: { answer: string; tolerance: number }) =>
    `**✔ Answer:** ${p.answer}${p.tolerance > 0 ? ` ± ${p.tolerance}` : ''}.`,
  /** This text is Markdown. */
  wrongAnswer: (answer: string) => `Wrong: ${answer}.`,
  hints: 'Hints',
  script: 'Reference solution',
  aboutScripts: 'Each script runs as root on all three controllers.',
  written: (p: { pages: number; index: string }) => `Wrote ${p.pages} pages. Open ${p.index} in a browser.`,
  leftOut: (labs: string) => `These labs exist only in an exam, and were left out: ${labs}`,
  keepPrivate: 'This edition has all answers and solutions. Do not publish its folder.',
  slips: {
    title: 'Logins',
    about: 'Print this page, and cut it along the lines. Give each learner only their own slip.',
    terminal: 'In a terminal',
    password: 'Password',
    hostKey: 'Key of the server',
    browser: 'In a browser',
    note: 'At the first login, ssh shows a key. Answer yes only if it is this one. Keep this slip to yourself.',
    written: (file: string) => `Written, with passwords: ${file}. Print it from a browser, and cut it into slips.`
  }
} as const

export const siteErrors = {
  'site-call': (_: object) => ({
    message: 'The whole course needs --all and --html together, and no lab.',
    fix: "Run: quorate read --all --html FOLDER. Add --answers for the instructor's edition."
  }),
  'site-on-desk': (_: object) => ({
    message: 'A desk of a class does not write the whole course.',
    fix: 'Ask your instructor for these pages. To write one lesson, run: quorate read LAB --html FILE'
  }),
  'site-in-exam': (p: { exam: string }) => ({
    message: `These pages cannot be written during the exam ${p.exam}, because they would help in it.`,
    fix: 'Write them after the exam. To see when it closes, run: quorate labs'
  }),
  'site-other-edition': (p: { folder: string }) => ({
    message: `${p.folder} has the other edition of the course. The answers must not lie beside the pages for learners, so nothing was written.`,
    fix: 'Name another folder.'
  }),
  'site-would-replace': (p: { file: string }) => ({
    message: `${p.file} exists, and is no page of a course. Nothing was written.`,
    fix: 'Name another folder, or move that file away.'
  })
} as const
