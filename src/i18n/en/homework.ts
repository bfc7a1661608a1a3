// This module has the texts of decisions on files, of feedback, and of archives.

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`

interface Place {
  path: string
  line: number
}

export const homework = {
  decide:
    'To decide on a file, copy one of its lines into adjustments.yaml, and fill in the reason. Then repeat the command with --adjustments adjustments.yaml.',
  nothingRead:
    'No file could be read as a submission, so nothing was written. Name the .quorate files, their folder, or the ZIP of your learning platform.',
  unusedException: (p: Place & { student: string }) =>
    `${p.path}, line ${p.line}: note: «${p.student}» is neither in the roster nor in a submission, so this exception has no effect. If the student has not left, correct the id.`,
  unusedDecision: (p: Place) =>
    `${p.path}, line ${p.line}: note: none of these files has this id, so the line has no effect.`,
  cannotAccept: (p: Place) =>
    `${p.path}, line ${p.line}: this file cannot be read, so it has no grade to accept. Ask for a new file, or give a credit.`,
  otherPages: (p: { folder: string; count: number }) =>
    `${p.folder} also has ${count(p.count, 'page')} from another run. Use an empty folder or a ZIP for the upload.`,
  unmatched: (students: readonly string[]) =>
    `The platform cannot assign the pages of these students, so send them yourself: ${students.join(', ')}`,
  noPlatformNames:
    'No page has a name by which a learning platform finds its student, so send the pages yourself. For a bulk upload, grade the ZIP as the platform has given it to you.',
  otherDownload: (p: { download: string; main: string; students: readonly string[] }) =>
    `Upload the feedback in the assignment of ${p.main}, and also in that of ${p.download}. Only there does it reach these students: ${p.students.join(', ')}`,
  canvasRenames:
    'Canvas shows each page under the name of the submitted file. Tell your students: “The file in the comment is your feedback. Rename it to feedback.html, and open it in a browser.”',
  help: (p: { hints: number; revealedPoints: number }) =>
    `${count(p.hints, 'hint')} taken.${p.revealedPoints > 0 ? ` ${count(p.revealedPoints, 'point')} came after a hint had shown the answer.` : ''}`,
  shortHelp: (p: { hints: number; revealedPoints: number }) =>
    `${count(p.hints, 'hint')}${p.revealedPoints > 0 ? ` (${count(p.revealedPoints, 'point')} revealed)` : ''}`,
  deductions: {
    late: 'late',
    hints: 'hints',
    solved: 'reference solution',
    cause: 'cause named',
    unrepaired: 'unfinished repair',
    overtime: 'after the exam'
  },
  lostIn: {
    check: (number: number) => `${count(number, 'check')} not passed`,
    question: (number: number) => `${count(number, 'question')} wrong or not answered`,
    drill: (number: number) => `${count(number, 'drill')} below full points`,
    challenge: (number: number) => `${count(number, 'challenge')} not passed`
  },
  page: {
    lost: 'Lost points',
    earned: 'Earned points',
    uncounted: 'Not counted',
    evidence: 'Evidence',
    wrong: 'Your answer was not right.',
    firstAnswerCounts: 'For each question, your first answer counts.',
    lastAnswerCounts: 'For each question, your last answer counts.',
    blocked: 'not tested',
    revealed: 'passed after the last hint had shown the answer',
    results: 'What you handed in',
    withoutResult: (p: { count: number; total: string }) =>
      `${count(p.count, 'other part')} of the course ${p.count === 1 ? 'has' : 'have'} no result. In all, you have ${p.total}.`,
    yourAnswer: (answer: string) => `Your answer was “${answer}”.`,
    notBegun: (task: string) => `You have not begun the task “${task}”. Its checks are:`,
    notDone: 'You have not done this step yet.',
    waitFor: (title: string) => `Not tested, because “${title}” did not pass:`,
    unanswered: 'You have not answered:',
    otherQuestions: 'Questions about the whole lab',
    next: {
      title: 'What to do next',
      begin: (task: string) => `Do the task “${task}”. This command shows its part of the lesson:`,
      repair: (task: string) =>
        `Finish the task “${task}”, with the causes above. This command shows its part of the lesson:`,
      check: (lab: string) => `Check the lab “${lab}” until no check fails:`,
      answer: (p: { count: number; lab: string }) => `Answer ${count(p.count, 'open question')} of the lab “${p.lab}”:`,
      drill: 'Run the drills that lack points:',
      challenge: 'Try the challenges that you have not passed:',
      handIn: 'If your instructor still takes submissions, hand in again, and send the new file:',
      review: 'A new hand-in cannot earn the lost points. Read their causes above, and then the lesson of each task.',
      nothing: 'This work needs nothing more. Go on with your next lab.'
    },
    deducted: (p: { points: number; deductions: readonly string[] }) =>
      `${count(p.points, 'point')} before deductions: ${p.deductions.join(', ')}.`,
    byHand: 'Your instructor has set the points of this lab.',
    handedIn: (time: string) => `Handed in on ${time}.`,
    noGrade: 'There is no grade yet. If you have handed in your work, ask your instructor.',
    unreadable:
      'The file that you sent could not be read, so it has no grade. Send your instructor the file that quorate submit has written. Its name ends in .quorate.',
    rejected: 'The file that you sent has no grade. Ask your instructor.',
    due: (p: { lab: string; due: string }) => `Your deadline for “${p.lab}” is ${p.due}.`,
    excused: (lab: string) => `You are excused from “${lab}”.`
  },
  class: {
    doubts: 'Files that need your decision',
    unread: 'unreadable files',
    standing: 'Status',
    withoutResults: (labs: string) => `Nobody has a result in: ${labs}`,
    onlyGraded: 'Grades that are held back do not count here.',
    hints: 'Hints',
    revealed: 'Revealed points',
    aboutRevealed: 'Revealed points are from checks that first passed after the last hint had shown the answer.',
    unpack: (archive: string) => `To follow the links, unpack ${archive} into a folder of the same name.`,
    order:
      'The highest failure rate comes first; only students who got this far are counted. “…” stands for a value that differs between students.'
  }
} as const

export const homeworkErrors = {
  'archive-unreadable': (p: { path: string; detail: string }) => ({
    message: `${p.path} cannot be read as a ZIP archive (${p.detail}).`,
    fix: 'Nothing was written. The download may be incomplete: download the submissions again.'
  }),
  'archive-too-big': (p: { path: string; entries: number; gibibytes: number }) => ({
    message: `${p.path} has more than ${p.entries} entries, or more than ${p.gibibytes} GiB of content.`,
    fix: 'Nothing was written. Download the submissions in parts, and name all parts in one command.'
  }),
  'feedback-target': (p: { path: string }) => ({
    message: `The feedback cannot go to ${p.path}: it is neither a folder nor a ZIP archive.`,
    fix: 'Name a new folder or archive, such as --feedback feedback.zip'
  }),
  'regrade-one-file': (p: { count: number }) => ({
    message: `--out and --format write the grade of one submission, but there are ${p.count}.`,
    fix: 'Name one file. To write a page for each student, run: quorate gradebook FILE… --feedback DIR'
  })
} as const
