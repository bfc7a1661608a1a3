import { formatDelay } from '../delay.ts'
import { plainMoment } from '../moment.ts'
import type { StartedAgain } from '../subjects/controllers.ts'
import type {
  Adjustment,
  AdjustmentMistake,
  EditedItem,
  FinalEvent,
  FindingCode,
  SubmissionFinding
} from '../subjects/submission-finding.ts'

const plural = (count: number, one: string, many: string): string => (count === 1 ? `1 ${one}` : `${count} ${many}`)

const refusals: Record<Extract<SubmissionFinding, { code: 'refused' }>['why'], string> = {
  'too-big': 'it is bigger than any submission',
  archive: 'it is an archive, and only a .zip file that the command names is opened',
  'not-compressed': 'it is damaged, or is not a Quorate submission (not gzip, or incomplete)',
  'inflates-too-much': 'it is too big when uncompressed',
  'not-utf-8': 'its text is not UTF-8',
  'not-submission': 'it is not a Quorate submission',
  'wrong-shape': 'its content does not have the format of a submission',
  'not-a-file': 'it is a link, a pipe or a device, not a regular file',
  unreadable: 'it cannot be read',
  'not-understood': 'its evidence is not the output of any probe',
  'too-costly': 'grading it takes too long, or too much memory'
}

const shared: Record<Extract<SubmissionFinding, { code: 'shared' }>['what'], string> = {
  key: 'It is signed with the same key as',
  lab: 'It comes from the same lab as',
  machine: 'It has the same machine ids as',
  journal: 'Its journal begins like that of',
  seed: 'It has the same seed as'
}

const adjusted = (one: Adjustment): string => {
  if (one.kind === 'extraMinutes') return `${plural(one.minutes, 'more minute', 'more minutes')} in the exam`
  if (one.kind === 'due') return `${one.lab} is due on ${plainMoment(one.due)}`
  if (one.kind === 'credit') return `${one.lab} is graded with ${one.credit} points`
  return one.kind === 'excused' ? `excused from ${one.lab}` : `${one.lab} counts although the solution was applied`
}

const finalEvents: Record<FinalEvent['kind'], string> = {
  answer: 'the first answer to',
  hint: 'the hints for',
  drill: 'the runs of',
  exam: 'the start of the exam'
}

const editedItems: Record<EditedItem['why'], (p: EditedItem) => string> = {
  'no-evidence': (p) =>
    `The file has no evidence for ${p.item} as it is in your course. «keep» counts its result at the hand-in. To judge the evidence instead, put the old version of a changed check under «earlier».`,
  'never-run': (p) =>
    `${p.item} did not run at the hand-in, because it waited for a check that no longer blocks it. «keep» leaves it out of this grade and its maximum.`,
  added: (p) => `${p.item} was added after the hand-in. «keep» leaves it out of this grade and its maximum.`,
  renamed: (p) =>
    `The file has ${p.item}, but your course does not. ${p.to === undefined ? 'If you have renamed it, fill in its new id.' : `It seems to be ${p.to} now.`} If you have removed it, choose «regrade».`,
  uncertain: (p) =>
    `${p.item} has another result than at the hand-in, and the learner may have seen ${p.variables === undefined ? 'another question, other choices or other values' : `another value of ${p.variables.join(', ')}`}. «keep» counts the old result, and «regrade» the new one.`
}

type Details = { [C in FindingCode]: SubmissionFinding & { readonly code: C } }

const findings: { readonly [C in FindingCode]: (p: Details[C]) => string } = {
  refused: (p) => `Not graded: ${refusals[p.why]}.`,
  signature: () => 'The signature does not fit the content: it was changed after it was signed, or not signed at all.',
  journal: (p) => `Line ${p.line} of the journal does not continue the one before: lines were removed or edited.`,
  'journal-unreadable': () => 'The journal cannot be read. Answers and hints are not counted.',
  'other-course': (p) => `It is about the course ${p.found}, not ${p.expected}. Its labs are judged by your course.`,
  'other-content': () => 'The learner had another version of this course. Yours counts.',
  'other-version': (p) => `It was made with Quorate ${p.found}; this is ${p.expected}.`,
  'too-old': (p) =>
    `It was made with Quorate ${p.found}, but the course requires ${p.expected} or later (grading.minVersion). Ask the learner to update and hand in again, and replace this file.`,
  'earlier-checks': (p) =>
    `These checks were judged by an earlier version, which may be easier to pass: ${p.checks.join(', ')}.`,
  'newer-checks': (p) =>
    `The learner ran a newer version of these experiments, so they have no points yet: ${p.checks.join(', ')}. Update your Quorate and your course, and grade the file again.`,
  'edited-item': (p) => editedItems[p.why](p),
  updated: (p) =>
    `The built-in labs have changed since the hand-in, and the file cannot be judged again for these items. They keep the result that the file states, or are left out if they are new or never ran: ${p.items.join(', ')}.`,
  'points-changed': (p) =>
    p.items.length === 0
      ? `It had ${p.before} points at the hand-in, and has ${p.now} with your course.`
      : `It had ${p.before} points at the hand-in, and has ${p.now} with your course. These have other points now: ${p.items.join(', ')}.`,
  'other-values': (p) =>
    `Your course draws other values than the learner had. Those of the learner count: ${p.variables.join(', ')}.`,
  rebuilt: (p) =>
    `These labs were graded on rebuilt files, not on those that the learner wrote: ${p.labs.join(', ')}.${p.experiments.length === 0 ? '' : ` These experiments have points, but never passed on the learner's own files: ${p.experiments.join(', ')}.`}`,
  'time-future': () => 'It was made in the future, by the clock of this machine.',
  'time-order': (p) =>
    ({
      journal: `The times of the journal run backwards, or past the submission, at ${p.at}.`,
      looks: `The controllers were checked at ${p.at}, before they were created or after the submission.`,
      lab: `By the journal, the controllers were created at another time, ${p.at}.`
    })[p.what],
  'lab-not-created': (p) => `The journal does not say that the lab ${p.lab} was created.`,
  'machine-name': (p) => `The machine submitted as ${p.node} has the name «${p.found}».`,
  'machine-address': (p) => `${p.node} does not have its address.`,
  'machines-alike': (p) => `The same machine was submitted as several: ${p.nodes.join(', ')}.`,
  facts: (p) => `The facts of ${p.probe} on ${p.node} do not fit the recorded output.`,
  outcome: (p) => `${p.check}: the evidence says ${p.found}, the submission ${p.claimed ?? 'nothing'}.`,
  points: (p) => `The evidence gives ${p.found} points, the submission claims ${p.claimed}.`,
  answer: (p) => `${p.question}: the verdict in the journal does not fit the answer there.`,
  drill: (p) =>
    `The recording of the drill ${p.drill} is missing, was changed, or has another cause than this course draws.`,
  experiment: (p) => `${p.check}: the steps are not those of the experiment.`,
  'labs-missing': (p) => `${p.isInClass ? 'Not graded yet' : 'Not submitted'}: ${p.labs.join(', ')}.`,
  incomplete: (p) =>
    `The result is incomplete: these checks got no verdict, and have no points: ${p.checks.join(', ')}. Each one names the cause. Mend it, and grade again.`,
  'other-checks': (p) =>
    `The evidence of these challenges does not answer all checks of this course: ${p.checks.join(', ')}. They were done with another version of the course, or their evidence is lost. Only what the evidence shows has points.`,
  'no-evidence': (p) =>
    `These challenges were begun before Quorate kept evidence, so their points rest on the learner's own journal: ${p.checks.join(', ')}.`,
  'drill-broken-off': (p) =>
    `The drill ${p.drill} was broken off in ${plural(p.runs, 'run', 'runs')} that would have counted. That may be an accident, or a way to drop a bad result. To count less, give a «credit».`,
  'after-deadline': (p) =>
    `${p.student} handed in ${p.labs.join(', ')} ${formatDelay(p.minutes, 'en')} after the deadline. Only work that first passed after the deadline is late.`,
  'late-upload': (p) =>
    `The learning platform marks this upload as late. Only work that first passed after its deadline is late. The file was made on ${plainMoment(p.at)} by the learner's clock. To count less, give a «credit».`,
  'second-try': (p) =>
    `These experiments passed only when they were repeated: ${p.checks.join(', ')}. That may be chance, or a mistake that the restore before the repeat has ended.`,
  'saved-later': (p) =>
    `The hand-in began at ${p.startedAt}, but was interrupted, and graded the controllers as they were at ${p.savedAt}. Experiments that first passed in it are dated to its start, although the student could have changed something in between.`,
  'other-controllers': (p) =>
    `The learner got new controllers during the exam ${p.exam}. These were saved, not those that it was begun on.`,
  'exam-end': (p) =>
    p.lateMinutes === undefined
      ? `The desk did not give all its files at the end of the exam ${p.exam}. The last answers or the backup store may be missing.`
      : `The controllers of the exam ${p.exam} ran on for ${p.lateMinutes} min after its end, so they may hold later work. No point is deducted.`,
  'exam-remark': (p) => `The exam ${p.exam} of ${p.student}: ${p.remark}`,
  fell: (p) =>
    `The result of ${p.student} in ${p.lab} fell from ${p.best} points (${p.file}) to ${p.newest}. ${p.hasNewKey ? 'The earlier result counts, because the newer file has another key.' : p.counts === 'best' ? 'The best result counts.' : 'The newest result counts.'}`,
  'other-total': (p) =>
    `These labs had ${p.found} points in the learner's version of the course, and have ${p.expected} in yours.`,
  'no-result': (p) => `${p.student} has no result for ${p.labs.join(', ')}: ${p.why}`,
  shared: (p) =>
    `${shared[p.what]} ${p.with.join(', ')}${p.more === true ? ' and others' : ''}, submitted under another name.`,
  twice: (p) =>
    `Several files of this student have the same lab: ${p.files.join(', ')}. The best result of each lab counts, or the newest if the course says so; the newest file is ${p.counts}.`,
  continues: (p) => `It continues the work of ${p.file} with a new key, as after an import on another computer.`,
  'new-start': (p) =>
    `It has another key than ${p.file}, and does not continue that work. The student began again, for example on another computer, or somebody else used this id. It lowers no earlier result.`,
  'histories-differ': (p) =>
    `Its journal and that of ${p.file} disagree on ${p.events.map(({ kind, lab, name }) => `${finalEvents[kind]} ${lab}${name && `.${name}`}`).join(', ')}.`,
  'other-account': (p) =>
    `Another account has uploaded ${p.file} with the same student id. Reject the wrong file, or accept it with the right student.`,
  accepted: (p) => `Accepted by the instructor (${p.reason}).`,
  rejected: (p) => `Rejected by the instructor (${p.reason}).`,
  adjusted: ({ adjustment: one }) => `Adjusted for ${one.student}: ${adjusted(one)} (${one.reason}).`,
  'not-in-roster': (p) =>
    p.likely === undefined
      ? `«${p.student}» is not in the roster.`
      : `«${p.student}» is not in the roster, but «${p.likely}» is. Did a spreadsheet take away zeros?`,
  'seed-not-assigned': (p) => `The seed is not the one assigned to ${p.student}.`
}

const finding = <C extends FindingCode>(p: Details[C]): string => {
  const render: (p: Details[C]) => string = findings[p.code as C]
  return render(p)
}

export const grade = {
  title: 'Grade',
  of: (p: { credit: number; possible: number }) => `${p.credit} of ${p.possible} points`,
  /** This text is used if some of the points do not count. */
  reached: (p: { points: number; possible: number }) => `${p.points} of ${p.possible} points before deductions`,
  student: 'Student',
  gradedAt: 'Date',
  course: 'Course',
  lab: 'Lab',
  task: 'Task',
  check: 'Check',
  question: 'Question',
  questions: 'Questions',
  outcome: 'Outcome',
  points: 'Points',
  possible: 'Possible',
  credit: 'Credit',
  why: 'Why less',
  expected: 'expected',
  observed: 'observed',
  cause: 'cause',
  outcomes: {
    pass: 'passed',
    fail: 'FAILED',
    'not-yet': 'not yet',
    blocked: 'waiting',
    error: 'ERROR',
    'not-checked': 'not checked',
    right: 'right',
    wrong: 'WRONG',
    unanswered: 'not answered'
  },
  waitsFor: (p: { check: string }) => `waits for ${p.check}`,
  reductions: {
    solved: () => 'the controllers hold the reference solution of this task: no credit',
    cause: () => 'Quorate named the cause in this run: no credit, but a new run can earn it',
    unrepaired: () => 'a repair counts only if all its checks pass: no credit',
    overtime: (p: { minutes: number }) =>
      `reached ${plural(p.minutes, 'minute', 'minutes')} after the end of the exam: no credit`,
    late: (p: { days: number; percent: number }) =>
      `first passed ${plural(p.days, 'day', 'days')} late: ${p.percent}% less`,
    hints: (p: { hints: number; percent: number }) => `${plural(p.hints, 'hint', 'hints')}: ${p.percent}% less`
  },
  grading: (p: { labs: number }) => `Grading ${plural(p.labs, 'lab', 'labs')}.`,
  keeping: 'The controllers are saved now, and restored after the experiments.',
  notRolledBack: 'Warning: putting the controllers back had a problem. A grade that was written is valid.',
  startedAgain: ({ node, service, why }: StartedAgain) =>
    why === 'not-enabled'
      ? `${service} ran on ${node}, but is not enabled, so the boot left it out. Quorate starts it. To have it start at boot, run there: systemctl enable ${service}`
      : `${service} ran on ${node}, but failed or ended at boot. Quorate starts it again. To see why, run there: journalctl -b -u ${service}`,
  written: (p: { file: string }) => `Written: ${p.file}`,
  /** This warning is about the table of a learning platform. */
  absent: (p: { file: string; students: readonly string[] }) =>
    `${p.file} has no line for these students, so their grades are not in it: ${p.students.join(', ')}`,
  /** This warning names the students who are excused, or whose grade is locked. */
  kept: (p: { file: string; students: readonly string[] }) =>
    `${p.file}: excused or locked, so these grades are not entered: ${p.students.join(', ')}`,
  copied: (p: { file: string; copy: string }) => `${p.file} as it was before is kept in ${p.copy}`,
  replaced: (p: { file: string; student: string; column: string; before: string; after: string }) =>
    `${p.file}: replaced the grade of ${p.student} in «${p.column}»: ${p.before} is now ${p.after}`,
  percent: (p: { file: string }) =>
    `${p.file} holds percent: import it into a new grade item, or into one of 100 points. Moodle would cut other grades off without a word.`,
  formula: (p: { file: string; students: readonly string[] }) =>
    `${p.file} leaves out names that a spreadsheet would run as a formula: ${p.students.join(', ')}`,
  lateInWorksheet: (p: { file: string; student: string; status: string }) =>
    `${p.file} marks the upload of ${p.student} as late: «${p.status}». Only work that first passed after its deadline is late. To count less, give a «credit».`,
  unreadStatus: (p: { file: string; status: string; students: readonly string[] }) =>
    `${p.file}: Quorate does not know the words in «${p.status}», so it cannot tell whether these students uploaded late: ${p.students.join(', ')}. Read their status yourself, or download the worksheet in English.`,
  noStatusColumn: (p: { file: string }) =>
    `${p.file}: Quorate finds no column for the status, so it cannot tell who uploaded late. Look in Moodle, or download the worksheet in English.`,
  /** The encoding of the file was guessed. `sample` has words that show whether the guess is right. */
  encoding: (p: { file: string; encoding: string; sample: string }) =>
    `${p.file} is not UTF-8. It was read as ${p.encoding}, for example «${p.sample}». If these words are wrong, save the file again as UTF-8 (in Excel, as «CSV UTF-8»).`,
  leftOut: (p: { file: string; lines: readonly string[] }) =>
    `${p.file}: left out, because they are no students or no longer enrolled: ${p.lines.join('; ')}`,
  noneInRoster: (p: { file: string; column: string }) =>
    `No submission is of a student in ${p.file}. Its column «${p.column}» was taken for their ids; --student-column names another one.`,
  submit: {
    written: (p: { file: string; student: string }) => `Written for ${p.student}: ${p.file}`,
    content:
      'It holds your journal, what the probes printed on the three controllers, your configuration files without their secrets, the recordings of your drills with the commands in them, and your seed, from which the passwords of the lab can be worked out. Hand it to nobody but your instructor.'
  },
  names: (names: readonly string[]) => names.join(', '),
  evidence: {
    checks: 'Evidence of the checks',
    experiment: (id: string) => `Output of the experiment ${id}`,
    step: (p: { step: number; node: string; exitCode: number | null }) =>
      `step ${p.step} on ${p.node}, exit code ${p.exitCode ?? '-'}`
  },
  none: 'No contradictions.',
  weights: { refused: 'refused', withheld: 'held back', note: 'note' },
  finding,
  edits: {
    decide:
      'Below each "held back", copy one line into adjustments.yaml, and fill in the reason. A line about an edit holds for the whole class. Then repeat the command with --adjustments adjustments.yaml.',
    mark: (p: { before: number; now: number }) => `edits changed ${p.before} to ${p.now}`,
    lint: (p: { files: number; changed: number; held: number }) =>
      `${plural(p.files, 'submission', 'submissions')} graded with this course: ${p.changed} with other points than at the hand-in, ${p.held} held back by edits.`
  },
  proof:
    'What this proves: each score comes from the raw outputs in the file, judged by your own course with the values of the seed that it names, and a file without a finding about its signature was not changed after it was signed. In a class on your servers, your own program read the controllers. What it cannot prove for a file that a learner sent: that the outputs came from real controllers. Learners are root on their own machines and could make them up. Values that differ per learner, the comparison of submissions, and grading on your own servers make that harder.',
  sum: (p: { graded: number; withheld: number; refused: number }) =>
    [
      `${plural(p.graded, 'submission', 'submissions')} graded`,
      `${p.withheld} of them held back`,
      `${p.refused} refused`
    ].join(', '),
  class: {
    title: 'Class',
    standings: { graded: 'graded', withheld: 'held back', missing: 'missing', excused: 'excused' },
    fell: (p: { newest: number; best: number; counts: string }) =>
      p.counts === 'best' ? `a later result has ${p.newest}` : `fell from ${p.best} to ${p.newest}`,
    rebuilt: (labs: readonly string[]) => `rebuilt: ${labs.join(' ')}`,
    brokenOff: (drill: string) => `broken off: ${drill}`,
    lateUpload: 'uploaded late',
    afterDeadline: (p: { minutes: number }) => `handed in ${formatDelay(p.minutes, 'en')} after the deadline`,
    byHand: 'set by hand',
    distribution: 'Distribution',
    share: (p: { from: number; to: number }) => `${p.from} to ${p.to}%`,
    students: 'Students',
    count: (count: number) => plural(count, 'student', 'students'),
    files: (count: number) => plural(count, 'file', 'files'),
    andMore: (count: number) => `and ${count} more`,
    lowest: 'Lowest credit',
    labs: 'Labs',
    median: 'Median',
    medianTime: 'Time from opening it to its last point',
    minutes: (minutes: number) => `${minutes} min`,
    stuck: 'Checks that fail',
    wrong: 'Questions answered wrong',
    /** `of` counts only the students who have reached the task. */
    stuckShare: (p: { count: number; of: number }) => `${p.count} of ${p.of} (${Math.round((100 * p.count) / p.of)}%)`,
    notBegun: 'not begun',
    stuckAt: 'First check that fails',
    creditOf: (possible: number) => `Credit of ${possible}`,
    matrix: 'Students by checks',
    signs: { good: 'passed or right', bad: 'failed or wrong', open: 'not reached', unknown: 'could not be checked' },
    remarks: 'Findings'
  }
} as const

const sampleEntry = '- { student: s1, extraMinutes: 30, reason: approved }'

const adjustmentMistakes: Record<
  AdjustmentMistake,
  (key: string, detail: string | undefined) => readonly [message: string, fix: string]
> = {
  syntax: (_, detail) => [`this is not YAML (${detail}).`, `Write the entry like this, without tabs: ${sampleEntry}`],
  'no-entry': () => ['this is no entry of the list.', `Write the entry like this: ${sampleEntry}`],
  missing: (key) => [`the key «${key}» is missing, or has no value.`, `Add it to the entry, as in «${key}: …».`],
  unknown: (key, meant) => [
    `there is no key «${key}».${meant && ` Did you mean «${meant}»?`}`,
    'Put a colon and a space after each key. The keys are student, reason, lab, due, credit, excused, countSolved, extraMinutes, accept, reject, keep, regrade, renamed and to.'
  ],
  comma: (key, rest) => [
    `a comma ends the value of «${key}», and «${rest}» is left over.`,
    'Put the whole value into quotation marks.'
  ],
  'no-kind': () => [
    'the entry does not say what changes.',
    'Add one of the keys due, credit, excused, countSolved, extraMinutes, accept, reject, keep, regrade and renamed.'
  ],
  surplus: (key, other) => [
    `the key «${key}» does not go with «${other}».`,
    'Remove it. Each exception needs an entry of its own. extraMinutes holds for all exams, accept and reject for a whole file, and keep, regrade and renamed for all students.'
  ],
  number: (key, value) => [
    `the value «${value}» of «${key}» is no number.`,
    'Write it without a sign or a unit, such as 30.'
  ],
  date: (key, value) => [
    `the value «${value}» of «${key}» is no date.`,
    'Write the year first, such as 2027-03-08 or 2027-03-08 12:00.'
  ],
  zone: (key, zone) => [
    `the date of «${key}» has no offset from UTC, and the course has no time zone.`,
    `Add your zone under «grading» in course.yaml, such as: timeZone: ${zone}`
  ],
  'file-id': (key, value) => [
    `the value «${value}» of «${key}» is not the id of a file.`,
    'Copy the line that gradebook prints below its finding on the file. regrade shows the id of every file.'
  ],
  true: (key, value) => [
    `the value of «${key}» is «${value}», but can only be true.`,
    'To take an exception back, delete its entry.'
  ]
}

export const gradeErrors = {
  'exam-no-help': (p: { lab: string }) => ({
    message: `${p.lab} is part of an exam, so there is no help and no reference solution.`,
    fix: 'Read what is asked, and see what the checks report: quorate check'
  }),
  'lab-ungraded': (p: { lab: string; known: string }) => ({
    message: `${p.lab} does not count for the grade of this course by itself, so you need not hand it in.`,
    fix: `These parts count: ${p.known}. To see their dates and points, run: quorate course`
  }),
  'format-unknown': (p: { file: string; known: string }) => ({
    message: `The format to write does not follow from the name ${p.file}.`,
    fix: `Name the format: --format with one of ${p.known}.`
  }),
  'student-name': (_: object) => ({
    message: 'This cannot be the name or number of a student.',
    fix: 'Give 1 to 100 characters on one line, as in the roster, such as --student s1234567'
  }),
  'submission-unreadable': (p: { path: string; detail: string }) => ({
    message: `${p.path} cannot be read (${p.detail}).`,
    fix: 'Name submitted files, or folders that contain them.'
  }),
  'submission-none': (p: { paths: string }) => ({
    message: `There are no files in ${p.paths}.`,
    fix: 'Name submitted files, or folders that contain them.'
  }),
  'table-unreadable': (p: { path: string; detail: string }) => ({
    message: `The table ${p.path} cannot be read (${p.detail}).`,
    fix: 'Export it again as CSV, and name that file.'
  }),
  'table-too-long': (p: { path: string; most: number }) => ({
    message: `The table ${p.path} has more than ${p.most} rows, which is the limit.`,
    fix: 'Export only the students of this course, and name that file.'
  }),
  'table-empty': (p: { path: string }) => ({
    message: `The table ${p.path} is empty.`,
    fix: 'Export it again, and name that file.'
  }),
  'table-kind': (p: { path: string; kind: 'xlsx' | 'xls' | 'ods' | 'zip' | 'pdf' | 'html' }) => ({
    message: `${p.path} is ${
      {
        xlsx: 'an Excel workbook, which the learning platform would not import',
        xls: 'a workbook of an old Excel',
        ods: 'an OpenDocument workbook',
        zip: 'an archive of files',
        pdf: 'a PDF document',
        html: 'a web page, or XML'
      }[p.kind]
    }.`,
    fix:
      p.kind === 'xlsx'
        ? 'Name the CSV file that the platform exported.'
        : 'Open it in a spreadsheet, save it as «CSV UTF-8», and name that file.'
  }),
  'table-encoding': (p: { path: string }) => ({
    message: `The encoding of the table ${p.path} cannot be told: it is not UTF-8.`,
    fix: 'Save it again as «CSV UTF-8».'
  }),
  'roster-column': (p: { path: string; named: string | undefined; columns: readonly string[] }) => ({
    message:
      p.named === undefined
        ? `No column of ${p.path} is known to identify students. Its columns are: ${p.columns.join(', ')}.`
        : `${p.path} has no column «${p.named}». Its columns are: ${p.columns.join(', ')}.`,
    fix: 'Name the one with the ids that students gave to submit, such as --student-column "Student ID". The columns need names in the first line.'
  }),
  'roster-twice': (p: { path: string; student: string; column: string; columns: readonly string[] }) => ({
    message: `In ${p.path}, students with different names have the same «${p.column}»: ${p.student}.`,
    fix: `Mend the line, or name the column with the ids of the students by --student-column. There are: ${p.columns.join(', ')}.`
  }),
  'canvas-students': (p: { path: string }) => ({
    message: `${p.path} is no gradebook of Canvas: it has no column ID, SIS User ID or SIS Login ID.`,
    fix: 'Export the gradebook in Canvas, and name that file.'
  }),
  'canvas-columns': (p: { path: string; found: readonly string[] }) => ({
    message:
      p.found.length === 0
        ? `${p.path} has no assignment.`
        : `No assignment in ${p.path} is the one to fill in. It has: ${p.found.join(', ')}.`,
    fix:
      p.found.length === 0
        ? 'Create the assignment in Canvas, and export the gradebook again.'
        : 'Name one by the number behind its name, such as --assignment 1234'
  }),
  'brightspace-columns': (p: { path: string; found: string }) => ({
    message: `${p.path} has no ids of students, or no numeric grade item that is named like a lab or the course. Its items are: ${p.found || 'none'}.`,
    fix: 'Export the grades from Brightspace with Org Defined ID or Username, and with Points grade. Name the item that gets the grade: --assignment NAME'
  }),
  'adjustment-form': (p: {
    path: string
    line: number
    why: AdjustmentMistake
    key: string
    detail: string | undefined
  }) => {
    const [what, fix] = adjustmentMistakes[p.why](p.key, p.detail)
    return { message: `${p.path}, line ${p.line}: ${what}`, fix }
  },
  'adjustment-lab': (p: { path: string; line: number; lab: string; known: string }) => ({
    message: `${p.path}, line ${p.line}: no lab, challenge, drill or exam «${p.lab}» counts in this course.`,
    fix: `These do: ${p.known}.`
  }),
  'adjustment-credit': (p: { path: string; line: number; lab: string; most: number }) => ({
    message: `${p.path}, line ${p.line}: ${p.lab} has only ${p.most} points.`,
    fix: 'Give the credit in points, not in percent.'
  }),
  'adjustment-student': (p: { path: string; line: number; student: string; likely: string }) => ({
    message: `${p.path}, line ${p.line}: «${p.student}» is not in the roster, but «${p.likely}» is.`,
    fix: 'Nothing was written. Correct the id, or remove the entry.'
  }),
  'roster-empty': (p: { path: string }) => ({
    message: `${p.path} has the names of its columns, but no student below them.`,
    fix: 'Export the list again, with the students of the class.'
  }),
  'table-maximum': (p: { path: string; found: string; place: string }) => ({
    message: `${p.path} does not state the maximum of its grades${p.place && ` for ${p.place}`}: «${p.found}» is no number above 0.`,
    fix: 'Set a maximum for the assignment on the learning platform, and export the file again.'
  }),
  'table-maximum-ambiguous': (p: { path: string; found: string; place: string; low: number; high: number }) => ({
    message: `In ${p.path}, the maximum «${p.found}» for ${p.place} can mean ${p.low} or ${p.high}, and the other numbers of the table do not decide that.`,
    fix: `Nothing was written. In a text editor, replace each maximum «${p.found}» by ${p.low.toFixed(4)} or by ${p.high}, and run the command again.`
  }),
  'moodle-columns': (p: { path: string }) => ({
    message: `${p.path} is no grading worksheet of Moodle, or in a language that is not known here.`,
    fix: 'Set Moodle to English, and download the grading worksheet from the assignment again.'
  }),
  'moodle-scale': (p: { path: string }) => ({
    message: `The assignment of ${p.path} is graded by a scale of words, not by points.`,
    fix: 'Set the grade of the assignment to points in Moodle, and download the worksheet again.'
  }),
  'moodle-students': (p: { path: string }) => ({
    message: `${p.path} has neither address, ID number nor user name of any student.`,
    fix: 'If marking is anonymous, reveal the identities first. Otherwise let Moodle show them («Show user identity»), and download the worksheet again.'
  })
} as const
