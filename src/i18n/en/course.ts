import type {
  Expected,
  Form,
  FoundValue,
  Problem,
  ProblemCode,
  ProblemDetail,
  Referent,
  WordAdvice,
  YamlType
} from '../subjects/course-problem.ts'

const types: Record<YamlType, string> = {
  text: 'a text',
  number: 'a number',
  'whole-number': 'a whole number',
  boolean: 'true or false',
  list: 'a list',
  mapping: 'a mapping'
}

const forms: Record<Form, string> = {
  identifier: 'lower-case words joined by hyphens, such as same-order',
  duration: 'a number with ms, s or m, such as 30s',
  'box-url': 'an address that begins with https:// or http://',
  checksum: 'a SHA-256 checksum of 64 hexadecimal digits',
  'diagnosis-code': 'a system and a name, such as memcached.loopback-only',
  'variable-name': 'letters and digits that begin with a lower-case letter, such as deadRetry',
  matcher: 'a value, a list of values, or one of gte, lte, oneOf, matches, includes, not, same, distinct',
  scope: 'each, any, exactly-one, cluster, or a list of controllers',
  script: 'a bash script, or file: scripts/NAME.sh',
  'step-scope': 'each, a list of controllers, kept: a name, or others: a name',
  tier: 'foundation, service or cluster with expect, or experiment with its steps',
  expectation: 'at least one fact: a check that expects nothing would always pass',
  placeholder: 'a number, or one variable such as {{deadRetry}}',
  'integer-range': 'a min that is not above max, and no more than 4294967295 between them',
  'question-kind': 'kind: choice or kind: number',
  'variable-kind': 'kind: integer, kind: choice, kind: password or kind: mysql-hash',
  choices: 'two or more texts, or two or more numbers',
  'correct-choice': 'at least one choice with correct: true',
  'package-name': 'the name of a Debian package, such as memcached',
  'command-name': 'the name of a command or an absolute path, such as chronyc',
  moment: 'a date with the year first, such as 2026-03-01 or 2026-03-01 14:30',
  version: 'a version with three numbers, such as 0.6.0',
  weight: 'a factor in steps of 0.25, such as 0.5 or 3',
  'time-zone':
    'a time zone by its region and city, such as Europe/Berlin or Asia/Shanghai, because names such as CST or GMT+8 have several meanings',
  exam: 'labs or drills, with at least one entry',
  part: 'the name of a part, such as galera, galera.build or stuck-messages',
  'drill-step': 'a step with one of run, script, power or bmc'
}

const referents: Record<Referent, string> = {
  lab: 'lab',
  task: 'task',
  check: 'check',
  question: 'question',
  item: 'check or question',
  mistake: 'mistake',
  route: 'route',
  diagnosis: 'diagnosis',
  variable: 'variable',
  fact: 'fact',
  controller: 'controller',
  command: 'command',
  script: 'script file',
  kept: 'kept value of an earlier step',
  row: 'row of the live view',
  part: 'lab, challenge, drill or exam',
  drill: 'drill',
  challenge: 'challenge',
  cause: 'cause',
  system: 'system',
  fault: 'fault',
  promise: 'promise',
  sequence: 'sequence of steps'
}

const measures = { value: '', entries: ' entries', characters: ' characters' } as const

const found = (what: FoundValue): string => {
  switch (what.kind) {
    case 'nothing':
      return 'nothing'
    case 'list':
      return 'a list'
    case 'mapping':
      return 'a mapping'
    case 'text':
      return `«${what.text}»`
  }
}

const expected = (what: Expected): string => {
  switch (what.kind) {
    case 'type':
      return types[what.type]
    case 'values':
      return what.values.length === 1 ? `${what.values[0]}` : `one of ${what.values.join(', ')}`
    case 'form':
      return forms[what.form]
    case 'at-least':
      return `at least ${what.limit}${measures[what.of]}`
    case 'at-most':
      return `at most ${what.limit}${measures[what.of]}`
  }
}

const meant = (nearest: string | undefined): string => (nearest === undefined ? '' : ` Did you mean «${nearest}»?`)

type Details = { [C in ProblemCode]: Extract<ProblemDetail, { code: C }> }

const problems = {
  unreadable: (p) => `The file cannot be read (${p.reason}).`,
  'too-large': (p) =>
    `The file is larger than ${p.mebibytes} MiB, or is a pipe or a device. Make it smaller, or move it out of the course.`,
  yaml: (p) => `This is not YAML: ${p.reason}`,
  unexpected: (p) => `${p.path || 'The file'}: found ${found(p.found)}, expected ${expected(p.expected)}.`,
  'missing-key': (p) => `The key «${p.key}» is missing.`,
  'unknown-key': (p) =>
    `There is no key «${p.key}» here.${p.key.includes(' ') ? ' A comma ends a text inside { }, so put that text in quotes.' : meant(p.nearest)} Legal keys: ${p.legal.join(', ')}.`,
  'folder-missing': (p) => `The course lists the lab «${p.lab}», but there is no folder NN-${p.lab}.`,
  'id-differs': (p) => `The id of the lab is «${p.found}», but its folder is named after «${p.folder}».`,
  'in-two-files': (p) => `lab.yaml has «${p.key}», too. Keep this list in only one of the two files.`,
  'unquoted-colon': () =>
    'This value contains a colon. Put the whole value in quotes, as in title: "Cloud: High availability".',
  'decimal-comma': (p) =>
    `The comma in «${p.number}» ends the value. Write a number with a decimal point: ${p.number.replace(',', '.')}`,
  ambiguous: (p) => `«${p.id}» names both a check and a question. Write ${p.meant.join(' or ')}.`,
  'lab-unread': (p) =>
    `The lab in «${p.name}» is not read. Name its folder with two digits and the lab's id, such as 01-${p.id}, and list the id in «labs». To change only points, use grading.points.`,
  stray: (p) => `No task, mistake, route or lab uses «${p.name}».`,
  'missing-file': (p) => `The file ${p.name} is missing.`,
  duplicate: (p) => `There is more than one ${referents[p.of]} «${p.id}».`,
  unknown: (p) =>
    `There is no ${referents[p.of]} «${p.id}».${meant(p.nearest)}${p.known ? ` These can stand here: ${p.known.join(', ')}.` : ''}${p.of === 'command' ? ' If controllers have it, add it to commands.yaml in the folder of the course, below its package.' : ''}`,
  misspelt: (p) => `«${p.id}» is not in this course, so it has no effect on a grade.${meant(p.nearest)}`,
  circular: (p) => `These need each other in a circle: ${p.ids.join(' -> ')}.`,
  'later-lab': (p) => `The lab «${p.lab}» is needed here but comes later in the course.`,
  'needs-unlisted': (p) =>
    `«${p.id}» needs labs that do not come before it in the course. Add them to «labs»: ${p.needs.join(', ')}.`,
  'exam-times': () => 'The exam has to close after it opens.',
  'exam-gap': (p) =>
    p.isRepair
      ? `The repair of «${p.lab}» begins with that lab solved, but learners build a lab that it needs in the same exam. Use two exams.`
      : `The exam has to include «${p.lab}»: that lab needs one of its labs, and another one needs it.`,
  'exam-short': (p) =>
    `The exam «${p.exam}» gives ${p.minutes} minutes, but the sheets of its builds say that they take ${p.needed}.`,
  'two-dates': (p) =>
    `The exam «${p.exam}» has another date under «${p.key === 'opens' ? 'opens' : 'late.labs'}», which has no effect. Remove one of the two dates.`,
  'due-before-opening': (p) => `«${p.part}» is due before it opens. Give it a later date under «late.labs».`,
  'due-before-need': (p) =>
    `«${p.part}» is due before the lab «${p.need}», which it needs. Change one of the two dates.`,
  'no-time-zone': (p) =>
    `A date has no offset from UTC, so no instructor can grade with this course. Add your zone under «grading», such as: timeZone: ${p.zone}`,
  points: (p) => `The lab says ${p.found} points; its checks and questions add up to ${p.expected}.`,
  'same-text': () =>
    'The English and the Chinese text are the same: it was not translated. For a course in English only, write `languages: [en]` in course.yaml.',
  'one-language-variable': (p) => `Only the ${p.locale} text uses {{${p.name}}}.`,
  'section-missing': (p) => `The lesson has no section for the task «${p.task}»: ## … {#${p.task}}`,
  'sheet-lacks': (p) =>
    `The check «${p.check}» uses {{${p.name}}}, but the sheet does not name that value. A learner could not know it.`,
  'task-build-empty': (p) =>
    `The task «${p.task}» has «buildMinutes». So it needs a part in the sheet, ### … {#${p.task}}, and a check that needs no later task.`,
  'repair-unseen': (p) =>
    `Only experiments catch the mistake «${p.name}», so a repair would begin with green checks. Take it out of «repairs».`,
  'review-missing': (p) => `The review has no section for the cause «${p.cause}»: ## … {#${p.cause}}`,
  'sections-differ': (p) => `The sections are not those of ${p.other} in the same order.`,
  'code-blocks-differ': (p) =>
    `The section «${p.heading}» has ${p.found} code blocks, in ${p.other} it has ${p.expected}.`,
  'code-kind': (p) =>
    p.found === ''
      ? `This block of code has no kind, which must be one of ${p.legal.join(', ')}.`
      : `«${p.found}» is no kind of code.${meant(p.nearest)} It is one of ${p.legal.join(', ')}.`,
  'code-differs': (p) =>
    p.of === 'kind'
      ? `This block of code is of another kind than the one in ${p.other}, line ${p.line}.`
      : `This block of code is not the same as the one in ${p.other}, line ${p.line}.`,
  formula: (p) => `«${p.formula}» is no formula. Use numbers, variables, + - * /, parentheses, floor() and ceil().`,
  'formula-value': (p) => `The formula «${p.formula}» does not give a number.`,
  'not-a-number': (p) => `{{${p.name}}} is no number, and this place needs one.`,
  pattern: (p) => `«${p.pattern}» is no regular expression: ${p.reason}`,
  'fact-type': (p) => `The matcher «${p.matcher}» cannot apply to ${p.fact}, which is ${p.type}.`,
  'fact-value': (p) => `${p.fact} is never «${p.found}»; it is one of ${p.values.join(', ')}.`,
  'few-hints': (p) => `The task «${p.task}» has fewer than three hints.`,
  'unnamed-script': (p) =>
    `The check «${p.check}» has a script, but no key finds. Say there in words what the script finds: learners read it when the check fails.`,
  instruction: (p) =>
    `This instruction is not understood. Write <!-- verify FORM -->, with one of: ${p.forms.join('; ')}`,
  'instruction-without-block': () =>
    'This instruction is for the next block of commands, but no such block follows on this page.',
  'instruction-in-translation': (p) => `Instructions are read only from ${p.other}. Move this one there.`,
  'prediction-marker': (p) =>
    `This marker is malformed, out of order, or has no end. Write these on one page, each on a line of its own: ${p.forms.join(' ')}`,
  'scene-marker': (p) =>
    `This scene is malformed, or is the second one on its page. Write one on a line of its own: ${p.form}`,
  'optional-marker': (p) => `Write ${p.form} on a line of its own, directly below a heading with ## or ###.`,
  'single-variant': () =>
    'All variants of this lesson have the same name. Mark the usual way as a variant, too, and put that variant first.',
  'prediction-points': (p) =>
    `The question ${p.id} is a prediction, and the lesson tells its answer. Give it points: 0.`,
  'prediction-without-outcome': (p) =>
    `The prediction ${p.id} has no outcome. Put the text that tells it between <!-- outcome --> and <!-- end -->.`,
  'predictions-differ': (p) =>
    `The predictions, outcomes, variants or optional parts are not those of ${p.other}. Both languages need the same markers.`,
  'work-in-outcome': () => 'A learner needs this block before the outcome shows. Move it out of the outcome.',
  'gap-given-away': (p) =>
    `The answer to this gap, «${p.answer}», stands in the same block. Make that a gap, too, or choose another gap.`,
  'time-out-passes': (p) =>
    `The check «${p.check}» passes if «${p.command} …» gets no answer in time. End the script with exit 124 in that case: the check then has no verdict, and is repeated. If students have handed it in, keep its old script under earlier.`,
  'time-out-ignored': (p) =>
    `The check «${p.check}» may pass if «${p.command} …» gets no answer in time, because the script ignores that exit code. Write answer=$(…) || exit 124, and then judge the answer.`,
  'no-client': () => 'No client runs here. Start one with at least one service, and stop it in a later step.',
  'no-route': (p) =>
    `The lab ${p.lab} has no route: nothing proves that its checks accept another legitimate way than the solution's.`,
  'unproved-check': (p) => `No mistake makes the check «${p.check}» fail, so nothing proves that it can.`,
  'unchecked-task': (p) => `The task «${p.task}» has no check, and in a lab without checks no question.`
} as const satisfies { [C in ProblemCode]: (p: Details[C]) => string }

/** Formats one problem as a line, with its position. */
const problem = (p: Problem): string => {
  const { file, line, column } = p.place
  const place = [file, line, column].filter((part) => part !== undefined).join(':')
  const words: (p: Problem) => string = problems[p.code] as (p: Problem) => string
  return `${place}: ${words(p)}`
}

/** `quorate lint --new` writes these texts into a new lab, and the author replaces them. */
const example = {
  course: 'A new course',
  title: 'A new lab',
  summary: 'The goal of this lab, in one or two sentences for the list of labs.',
  introduction: `Say here what the lab is about: what goes wrong without it, and how it works. Learners read this first.`,
  task: 'Install memcached on every controller',
  sheet: 'memcached runs on each controller. Its manual is `man memcached`.',
  section: `Each task has a section like this one. It explains what is to be done and why; the checks then look at the
controllers. On each of them:`,
  hints: {
    meaning: 'What has to run on a controller, so that the services there can use a cache?',
    look: '`systemctl status memcached` says whether the service is there, and whether it runs.',
    idea: 'The package brings the service and starts it. If it was stopped afterwards, it has to be started again.'
  },
  check: 'memcached is installed and running',
  why: 'Each controller holds a third of the cache. Where memcached does not run, its third is lost.',
  question: 'memcached on one of three controllers stops. What is lost?',
  right: {
    text: 'The keys that it held',
    explain: 'Each key is on one server only. The services work the values out again, which takes time.'
  },
  wrong: {
    text: 'Nothing: the other two have copies',
    explain: 'memcached replicates nothing: the servers do not even know of each other.'
  },
  route: 'memcached with its own unit file',
  diagnosis: 'memcached on {{node}} is not running, so the keys that it held are gone.',
  /** These comments in `lab.yaml` guide the author. */
  comments: {
    tasks: 'The steps of the lab, in order. Each task has a section in the lessons and a script in solution/.',
    checks: 'The required state of the controllers after each task.',
    quiz: 'Questions about the lesson.',
    mistakes: 'Wrong setups that the checks must catch: scripts in mistakes/, run after the solution.',
    routes: 'Other right ways, which the checks must accept: scripts in routes/, in place of those in solution/.'
  }
} as const

const advice = ({ place, avoid, write }: WordAdvice): string =>
  `${place.file}:${place.line}:${place.column}: The glossary has “${write}” for “${avoid}”.`

export const course = {
  problem,
  sources: { builtIn: 'built-in course', ofClass: 'course of your class' },
  inUse: (p: { title: string; source: string }) => `You use: ${p.title} (${p.source})`,
  calendar: {
    part: 'part',
    opens: 'opens',
    due: 'deadline',
    points: 'points',
    share: 'share',
    total: 'total',
    late: (p: { perDay: number; most: number }) =>
      `Homework is late if it first passed after its deadline. Each day that has begun costs ${p.perDay}% of the late points, and at most ${p.most}%.`,
    ungraded: (labs: string) => `These labs have no grade of their own: ${labs}`,
    assumedZone: (zone: string) =>
      `The course has no timeZone, so these dates are read in the zone of this machine, ${zone}. Your instructor may mean another zone.`
  },
  classKeepsItsOwn: (path: string) => `Your class keeps its course until you run: quorate class add --course ${path}`,
  pointsChanged: (p: { folder: string; labs: readonly { id: string; before: number; after: number }[] }) =>
    `An update of Quorate has changed the points of this course: ${p.labs.map(({ id, before, after }) => `${id} from ${before} to ${after}`).join(', ')}. Grades now use the new points. To end this warning, run: quorate course use ${p.folder}`,
  page: {
    placeholders: (lab: string) =>
      `A name like ‹this› stands for a value of your own. To see your values, open the lab ${lab} in Quorate. You fill in each ____ yourself.`,
    command: 'If your shell does not find the command `quorate`, type `npm start --` in its place, in the clone.',
    hiddenBlock: 'learners see this block after the last hint',
    leftOutBlock: 'You write this block yourself. In Quorate, the last hint of the task shows the block.',
    hasSamples: 'replace the sample values with your own',
    onHost: 'on your own computer or desk'
  },
  example,
  advice
} as const

export const courseErrors = {
  'course-absent': (p: { folder: string }) => ({
    message: `There is no course in ${p.folder}: it has no course.yaml and no lab folder.`,
    fix: 'Name the folder that holds course.yaml with --course DIR, or for all commands with quorate course use DIR. For the course that comes with Quorate: quorate course use built-in'
  }),
  'time-zone-missing': (p: { file: string; zone: string }) => ({
    message: `${p.file} has a date without an offset from UTC, and no time zone. A grade would depend on the machine that computes it.`,
    fix: `Add the zone of your deadlines under «grading». For the zone of this machine, the line is: timeZone: ${p.zone}`
  }),
  'course-file-name': (p: { path: string }) => ({
    message: `${p.path} is a file, but its name is not course.yaml.`,
    fix: 'Rename it to course.yaml, or unpack it if it is an archive. Keep it in a folder where it can stay for the term.'
  }),
  'course-broken': (p: { problems: readonly Problem[] }) => ({
    message: `The course cannot be read:\n${p.problems.map(problem).join('\n')}`,
    fix: 'Correct these places; quorate lint shows everything else that may be wrong.'
  }),
  'lab-id-wrong': (p: { id: string }) => ({
    message: `«${p.id}» cannot be the id of a lab.`,
    fix: `An id is ${forms.identifier}.`
  }),
  'lab-exists': (p: { id: string; folder: string }) => ({
    message: `The course in ${p.folder} has a lab «${p.id}» already. Nothing was changed.`,
    fix: 'Choose another id.'
  }),
  'file-exists': (p: { path: string }) => ({
    message: `${p.path} exists already, and is not overwritten. Nothing was changed.`,
    fix: 'Choose another id or another folder, or move this file away.'
  }),
  'lab-not-listed': (p: { id: string; file: string }) => ({
    message: `The lab «${p.id}» cannot be added to the list in ${p.file}, because of its format. Nothing was changed.`,
    fix: `Add ${p.id} under «labs» by hand, then repeat the command.`
  }),
  'course-folder-needed': (_: object) => ({
    message: "Without a folder, the lab would become part of Quorate's own course, which the next update replaces.",
    fix: 'Name the folder of your course; it may be a new one: quorate lint --new ID DIR'
  }),
  'page-unknown': (p: { lab: string; page: string; pages: number; tasks: string }) => ({
    message: `The lesson of ${p.lab} has no page «${p.page}».`,
    fix: `Give a number from 1 to ${p.pages}, or one of these tasks: ${p.tasks}`
  }),
  'variant-unknown': (p: { name: string; names: string }) => ({
    message: `This lesson has no variant «${p.name}».`,
    fix: p.names === '' ? 'Leave out --variant: this lesson has no variants.' : `Its variants are: ${p.names}`
  }),
  'lesson-absent': (p: { file: string }) => ({
    message: `The lesson ${p.file} cannot be read.`,
    fix: 'Run: quorate lint'
  }),
  'script-absent': (p: { file: string }) => ({
    message: `The script ${p.file} is missing.`,
    fix: 'Run: quorate lint'
  }),
  'variable-unknown': (p: { name: string; nearest: string | undefined }) => ({
    message: `The course uses a variable {{${p.name}}} that it does not define.${meant(p.nearest)}`,
    fix: 'Define it in course.yaml, or correct its name. quorate lint shows where it is used.'
  }),
  'variable-not-a-number': (p: { text: string }) => ({
    message: `The course compares a number with «${p.text}», which is none.`,
    fix: 'Use a variable of kind integer. quorate lint shows where it is used.'
  })
} as const
