const minutes = (count: number): string => (count === 1 ? '1 minute' : `${count} minutes`)

export const exam = {
  none: 'No exam is open or planned.',
  taken: (id: string) => `Your exam ${id} has ended. No other exam is open or planned.`,
  destroyInExam: (id: string) =>
    `Warning: you are in the exam ${id}. This removes your work in it, and the earlier work that was saved at its start. The clock does not stop. To begin again on the same controllers, run: quorate reset`,
  planned: (p: { id: string; opens: string }) => `The exam ${p.id} opens on ${p.opens}.`,
  notHeld: (id: string) => `Your instructor has not started the exam ${id} yet.`,
  rules: (labs: string) =>
    `The exam covers: ${labs}. You get fresh controllers and new values, and no hints or solutions. Your earlier work comes back afterwards. The clock starts when the controllers are ready.`,
  reopened:
    'Your instructor has opened the exam again for you. You continue where it ended. The clock starts when you begin.',
  question: (left: number) => `Exam, ${minutes(left)} from now. Begin?`,
  preparing: 'Preparing the controllers for the exam',
  running: (p: { id: string; labs: readonly string[]; drills?: readonly string[] | undefined; minutesLeft: number }) =>
    `The exam ${p.id} is running: ${minutes(p.minutesLeft)} left.${p.labs.length > 0 ? ` Open it with: quorate learn ${p.labs[0]}` : ''}${p.drills?.length ? '\nIts drills count with their first run: quorate drill list' : ''}
When you are done: quorate exam end`,
  closes: (time: string) => `closes ${time}`,
  minutesLeft: (left: number) => `${left} min left`,
  left: (left: number) => `Exam: ${left} min left`,
  clock: (left: number) => `Exam: ${left} min left, E ends it`,
  isOpen: 'An exam is open: press E',
  warning: (left: number) => `Your exam ends in ${minutes(left)}. Save the files that you are editing.`,
  ended:
    'The exam has ended. This connection closes when everybody has finished, or when your instructor lets you go. Then log in again: your own desk is back as you left it.',
  /** `runPattern` matches the words before a command that `press` replaces, too. */
  advice: {
    runPattern: '[Rr]un:? ' as string,
    press: (key: string) => `press ${key}`,
    askInstructor: 'Ask your instructor: press !'
  },
  closedLab: {
    prompt: 'Your work and your shells are kept. Press Enter to see the list of labs.',
    keys: 'Enter list of labs'
  },
  isOver: 'The time of the exam is over. Go back to your earlier work: quorate exam end',
  endQuestion: (left: number) => `You have ${minutes(left)} left, and cannot begin again. End the exam?`,
  returning: 'The exam has ended. Bringing your earlier work back',
  saved: 'Your exam is saved for your instructor, and your earlier work is back.',
  handIn: (id: string) =>
    `Your exam is saved, and your earlier work is back. Hand it in: quorate submit ${id} --student ID --out ${id}.quorate`,
  goOn: 'Press Enter to go on. ',
  noted: 'Your answer is saved.',
  lastCounts: 'In the exam, your last answer counts. You are not told whether it is right.',
  answered: (count: number, of: number) => `${count}/${of} answered`,
  states: {
    planned: 'not open yet',
    open: 'open, begin with: quorate exam',
    over: 'the time is over',
    done: 'done',
    missed: 'missed'
  },
  listed: (p: { id: string; labs: string; from: string; to: string; standing: string }) =>
    `Exam ${p.id} (${p.labs}), ${p.from} to ${p.to}: ${p.standing}`
} as const

export const examErrors = {
  'lab-not-open': (p: { lab: string; until: string; timeZone: string | undefined }) => ({
    message: `${p.lab} opens on ${new Date(p.until).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'long', timeZone: p.timeZone })}.`,
    fix: 'See what is open: quorate labs'
  }),
  'lab-in-exam': (p: { lab: string; exam: string; isTaken: boolean }) => ({
    message: `The lab ${p.lab} is closed, because it is part of the exam ${p.exam}.`,
    fix: p.isTaken
      ? 'You have taken that exam. Its labs stay closed at least until it is over for everybody. See the others: quorate labs'
      : 'Begin the exam, or see when it opens: quorate exam'
  }),
  'exam-running': (p: { exam: string; labs: string }) => ({
    message: `That is not possible during the exam ${p.exam}, which is on: ${p.labs}.`,
    fix: 'Repeat the command after the exam has ended: quorate exam end'
  }),
  'exam-over': (_: object) => ({
    message: 'The time of the exam is over, so this answer was not saved.',
    fix: 'Go back to your earlier work: quorate exam end'
  }),
  'exam-destroyed': (_: object) => ({
    message:
      'The exam has ended. Its controllers were removed, so nothing of them is saved, and your earlier work is gone.',
    fix: 'Tell your instructor. Make new controllers: quorate up'
  }),
  'exam-none-running': (_: object) => ({ message: 'You are not in an exam.', fix: 'See the next one: quorate exam' }),
  'exam-not-in-course': (p: { exam: string }) => ({
    message: `You are in the exam ${p.exam}, which this course does not have.`,
    fix: 'Name the course that has it with --course, or ask your instructor.'
  }),
  'exam-alone': (p: { exam: string }) => ({
    message: `The exam ${p.exam} is graded from its own saved copy, so a class cannot grade it together with labs.`,
    fix: 'Name only the exam, and grade the labs with another command.'
  }),
  'exam-not-taken': (p: { exam: string }) => ({
    message: `The exam ${p.exam} was not taken, so there is nothing to grade.`,
    fix: 'Its cell in a gradebook stays empty, unless the instructor gives credit in the adjustments.'
  }),
  'exam-graded-by-instructor': (_: object) => ({
    message: 'In a class, the instructor saves and grades your exam.',
    fix: 'You need not hand it in. Feedback will be in: quorate messages'
  }),
  'exam-unknown': (p: { id: string; known: string }) => ({
    message: `The course of the class has no exam ${p.id}.${p.known && ` It has: ${p.known}.`}`,
    fix: 'Write it under grading.exams in course.yaml, and give the class that course: quorate class add'
  }),
  'exam-other-held': (p: { exam: string }) => ({
    message: `The class is in the exam ${p.exam}.`,
    fix: `Hold it to its end first: quorate class exam ${p.exam}`
  })
} as const
