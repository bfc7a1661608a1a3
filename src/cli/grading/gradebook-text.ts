import { stripControl } from '../../base/text/control.ts'
import { getWeight } from '../../grading/finding.ts'
import { listChallengeResults } from '../../grading/gradebook/challenge-results.ts'
import { isOpenEdit } from '../../grading/gradebook/decisions.ts'
import { findLabGrade, type Gradebook, type GradebookRow, isSetByHand } from '../../grading/gradebook/gradebook.ts'
import type { GradebookOutcome } from '../../grading/gradebook/make-gradebook.ts'
import { countSubmissions } from '../../grading/gradebook/marking.ts'
import type { Roster } from '../../grading/gradebook/roster.ts'
import { describeDeductions, groupNotes } from '../../grading/report/words.ts'
import { sumHelp } from '../../grading/scoring/help.ts'
import { joinGroups, type LabGrade } from '../../progress/score/grade.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { describeBriefly } from '../../testbed/challenge/text.ts'
import type { CliContext } from '../context.ts'
import { formatTable } from '../output/table.ts'
import { adviseOnDecisions, formatFindings, formatOpenEdits } from './submissions.ts'

/** A name is shown whole up to this number of columns. */
const maxNameWidth = 40

export const showGradebook = (context: CliContext, outcome: GradebookOutcome): void => {
  const { gradebook, written, filled, moodle, unsafe, roster, notes } = outcome
  const texts = context.messages.grade
  const incomplete = [
    ...filled.map(({ table: { path }, absent }) => ({ file: path, absent })),
    ...(moodle === undefined ? [] : [{ file: moodle, absent: unsafe }])
  ].filter(({ absent }) => absent.length > 0)
  const kept = filled
    .map((one) => ({ file: one.table.path, students: one.kept }))
    .filter((one) => one.students.length > 0)
  const copies = filled.flatMap(({ table, copy }) => (copy === undefined ? [] : { file: table.path, copy }))
  const replaced = filled.flatMap((one) => one.replaced.map((grade) => ({ file: one.table.path, ...grade })))
  if (context.json) {
    context.printJson({
      students: gradebook.rows.map(jsonOf),
      files: gradebook.judged.map(({ file, fileId, findings }) => ({
        file,
        fileId,
        findings: findings.map((finding) => ({ ...finding, message: texts.finding(finding) }))
      })),
      written,
      incomplete,
      kept,
      copies,
      replaced,
      notes
    })
    return
  }
  const { paint } = context
  const tones = { graded: 'good', withheld: 'warning', missing: 'quiet', excused: 'quiet' } as const
  const rows = gradebook.rows.map((row) => [
    shortened(row.enrolled.student),
    shortened(row.enrolled.name ?? ''),
    paint(tones[row.standing], texts.class.standings[row.standing]),
    row.grade === undefined ? '' : texts.of(row.grade),
    marksOf(context, row).join(', ')
  ])
  if (rows.length > 0) context.print(formatTable(rows).join('\n'))
  for (const line of challengeLines(context, gradebook)) context.print(line)
  for (const file of written) context.print(texts.written({ file }))
  for (const copy of copies) context.print(texts.copied(copy))
  for (const grade of replaced)
    context.print(stripControl(texts.replaced({ ...grade, student: shortened(grade.student) })))
  if (moodle !== undefined) context.remark(texts.percent({ file: moodle }))
  for (const { file, absent } of incomplete) {
    const text = file === moodle ? texts.formula : texts.absent
    context.remark(text({ file, students: absent.map(shortened) }))
  }
  for (const { file, students } of kept) context.remark(texts.kept({ file, students: students.map(shortened) }))
  for (const finding of gradebook.rows.flatMap((row) => [...adjustedIn(row), ...reasonsIn(row), ...remarksIn(row)]))
    context.remark(stripControl(texts.finding(finding)))
  for (const { about, text } of groupNotes(gradebook.judged, context.messages))
    context.remark(`${stripControl(about)}: ${paint('quiet', texts.weights.note)}: ${stripControl(text)}`)
  const aboutFiles = gradebook.judged.flatMap((file) => {
    const findings = file.findings.filter((finding) => getWeight(finding) !== 'note' && !isOpenEdit(finding))
    return findings.length === 0 ? [] : `${formatFindings(context, { ...file, findings }).join('\n')}\n`
  })
  const doubts = [...formatOpenEdits(context, gradebook.judged), ...aboutFiles]
  if (doubts.length > 0) context.remark('')
  for (const line of [...doubts, ...adviseOnDecisions(context, gradebook.judged), ...notes.map(stripControl)])
    context.remark(line)
  if (roster !== undefined && isOfStrangers(gradebook, roster)) {
    context.remark(texts.noneInRoster({ file: roster.path, column: stripControl(roster.column) }))
  }
  context.remark(texts.sum(countSubmissions(gradebook.judged)))
}

/** Formats a row for each student and challenge, because a column for each challenge would not fit a terminal. */
const challengeLines = ({ messages, paint }: CliContext, { rows }: Gradebook): readonly string[] => {
  const cells = rows.flatMap((row) =>
    listChallengeResults(row).map((result) => [
      shortened(row.enrolled.student),
      messages.challenge.name(result),
      describeBriefly(result, messages)
    ])
  )
  return cells.length === 0 ? [] : ['', paint('strong', messages.challenge.title), ...formatTable(cells)]
}

/** Lists the marks beside a grade, which say how the grade came about. */
const marksOf = ({ messages, paint }: CliContext, row: GradebookRow): readonly string[] => {
  const labs = row.grade?.labs.filter(({ id }) => !isSetByHand(row, id)) ?? []
  const help = sumHelp(labs)
  const { class: words, edits } = messages.grade
  const [longestDelay] = row.findings
    .filter((finding) => finding.code === 'after-deadline')
    .toSorted((a, b) => b.minutes - a.minutes)
  const marks = row.findings.flatMap((finding) => {
    switch (finding.code) {
      case 'fell':
        return `${finding.lab}: ${words.fell(finding)}`
      case 'points-changed':
        return finding.before === finding.now ? [] : edits.mark(finding)
      case 'rebuilt':
        return words.rebuilt(finding.labs)
      case 'drill-broken-off':
        return words.brokenOff(finding.drill)
      case 'after-deadline':
        return finding === longestDelay ? words.afterDeadline(finding) : []
      case 'late-upload':
        return words.lateUpload
      default:
        return []
    }
  })
  return [
    ...[...new Set(marks), ...describeDeductions(messages, labs)].map((text) => paint('warning', text)),
    ...(help.hints > 0 ? [paint('quiet', messages.homework.shortHelp(help))] : [])
  ]
}

/** Puts a name on one line that leaves room for the other columns. */
const shortened = (name: string): string => fitText(stripControl(name).replace(/\s+/g, ' '), maxNameWidth)

/** If there are submissions, but none is from a student of the roster, the roster was probably misread. */
const isOfStrangers = ({ rows }: Gradebook, { students }: Roster): boolean =>
  rows.some(({ file }) => file !== undefined) && rows.slice(0, students.length).every(({ file }) => file === undefined)

const adjustedIn = ({ findings }: GradebookRow) => findings.filter((finding) => finding.code === 'adjusted')

const reasonsIn = ({ findings }: GradebookRow) => findings.filter((finding) => finding.code === 'no-result')

const remarksIn = ({ findings }: GradebookRow) =>
  findings.filter(({ code }) => code === 'fell' || code === 'exam-remark' || code === 'after-deadline')

const jsonOf = (row: GradebookRow): object => {
  const { enrolled, standing, file, submittedAt, grade } = row
  const describeLab = (lab: LabGrade): object => {
    const { id, points, possible, credit } = lab
    return { id, points, possible, credit, graded: findLabGrade(row, id) !== undefined, ...sumHelp([lab]) }
  }
  const adjustments = adjustedIn(row).map(({ adjustment }) => adjustment)
  const noResult = reasonsIn(row).map(({ labs, why }) => ({ labs, why }))
  return {
    ...enrolled,
    standing,
    file,
    submittedAt,
    points: grade?.points,
    possible: grade?.possible,
    credit: grade?.credit,
    labs: grade && joinGroups(grade.labs).map(describeLab),
    parts: grade?.labs.map(describeLab),
    ...(listChallengeResults(row).length > 0 && { challenges: listChallengeResults(row) }),
    ...(adjustments.length > 0 && { adjustments }),
    ...(noResult.length > 0 && { noResult }),
    ...(remarksIn(row).length > 0 && { remarks: remarksIn(row) })
  }
}
