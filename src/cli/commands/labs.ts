import { formatChallengeCommand } from '../../course/challenge/kinds.ts'
import { type CourseLab, isOptional } from '../../course/course.ts'
import { formatCourseDate } from '../../course/grading/due.ts'
import { listExams } from '../../course/grading/exam.ts'
import { describeSource, findOwnCourseFolder } from '../../course/load/origin.ts'
import { Localization } from '../../course/localization.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { findShownState, listLocks } from '../../progress/score/progress.ts'
import { sumPresentTotal } from '../../progress/score/total.ts'
import { describeWorkspaces, listWholeCourse, summarizeWorkspaces } from '../../progress/study/overview.ts'
import { describePartDate, describePartTitle, listOwnParts } from '../../progress/study/own-parts.ts'
import { findExamState } from '../../progress/study/schedule.ts'
import { offersProductionPage } from '../../progress/study/study.ts'
import { describeLabWork, listLabResults } from '../../testbed/challenge/text.ts'
import { planToday } from '../../testbed/challenge/today.ts'
import type { CommandHandler } from '../context.ts'
import { openStudyToRead } from '../course/study.ts'
import { formatTable } from '../output/table.ts'

/** Runs `quorate labs`, which lists the labs and the other graded parts with the learner's progress. */
export const run: CommandHandler<[]> = async (context) => {
  const { messages, paint } = context
  const study = listWholeCourse(await openStudyToRead(context))
  const total = sumPresentTotal(study.whole)
  const { course, progress, current, values } = study
  const exams = listExams(course).map((exam) => findExamState(study, exam, Date.now()))
  const localization = new Localization({ ...context, values })
  const parts = listOwnParts(study)
  const rows = course.labs.map((lab) => ({
    lab,
    at: progress.get(lab.id),
    part: parts.find(({ id }) => id === lab.id)
  }))
  if (context.json) {
    context.printJson({
      course: {
        id: course.file.id,
        title: localization.text(course.file.title),
        folder: findOwnCourseFolder(course.folder)
      },
      labs: rows.map(({ lab, at, part }) => ({
        id: lab.id,
        title: localization.text(lab.title),
        minutes: lab.minutes,
        state: at?.state ?? 'locked',
        points: at?.points ?? 0,
        pointsNow: at?.pointsNow ?? 0,
        better: at?.better,
        possible: lab.points,
        isOptional: isOptional(course, lab.id),
        due: part?.due,
        opens: part?.opens,
        ...(lab.hasSheet && { challenges: listLabResults(study, lab.id) })
      })),
      parts: parts
        .filter(({ isCounted }) => isCounted)
        .map(({ id, kind, opens, due, credit, points }) => ({
          id,
          kind,
          opens,
          due,
          pointsNow: credit,
          possible: points
        })),
      total: { points: total.credit, possible: total.possible },
      workspaces: summarizeWorkspaces(study),
      ...(exams.length > 0 && {
        exams: exams.map(({ exam: { id, labs, drills, opens, closes }, kind, ...rest }) => ({
          id,
          labs,
          drills,
          opens,
          closes,
          state: kind,
          ...rest
        }))
      })
    })
    return 0
  }
  const texts = messages.cli.labs
  const tones = {
    locked: 'quiet',
    open: 'accent',
    begun: 'accent',
    passed: 'good',
    'passed-before': 'warning'
  } as const
  const here = (lab: CourseLab): string => (lab.id === current.id ? paint('accent', texts.here) : ' ')
  const listIds = (labs: readonly CourseLab[]): string => messages.check.list(labs.map(({ id }) => id))
  const locks = [...Map.groupBy(course.labs, (lab) => listIds(listLocks(course, progress, lab)))].flatMap(
    ([needs, labs]) => (needs === '' ? [] : texts.lockedUntil({ labs: listIds(labs), needs }))
  )
  const lines = formatTable(
    parts.map((part) => {
      const lab = course.labs.find(({ id }) => id === part.id)
      const state = lab && findShownState(lab, progress.get(lab.id))
      return [
        lab ? here(lab) : ' ',
        lab || part.kind === 'exam' ? part.id : `  ${part.id}`,
        fillPlaceholders(describePartTitle(part, context), values),
        state ? paint(tones[state], texts.states[state]) : '',
        part.isCounted ? texts.points(part.credit, part.points) : '',
        lab ? paint('quiet', texts.minutes(lab.minutes)) : '',
        describePartDate(study, part, context) ?? ''
      ]
    })
  ).flatMap((line, index) => {
    const results = describeLabWork(study, parts[index]?.id ?? '', context)
    return results === '' ? line : [line, `     ${paint('quiet', results)}`]
  })
  const examLines = exams.map((state) => {
    const { id, labs, drills = [], opens, closes } = state.exam
    const [from = '', to = ''] = [opens, closes].map((date) =>
      formatCourseDate(date, course.file.grading, context.locale)
    )
    const standing =
      state.kind === 'running' ? messages.exam.minutesLeft(state.minutesLeft) : messages.exam.states[state.kind]
    return messages.exam.listed({ id, labs: [...labs, ...drills].join(', '), from, to, standing })
  })
  const better = rows.flatMap(({ lab, at }) =>
    at?.better ? paint('accent', messages.rollback.betterIn({ lab: lab.id, ...at.better })) : []
  )
  const { questions, challenge } = planToday(study, Date.now())
  const { today: words } = messages
  const due = [
    ...(questions.length > 0 ? [words.inUi(words.questions(questions.length))] : []),
    ...(challenge
      ? [words.withCommand({ text: words.challenge(challenge), command: formatChallengeCommand(challenge) })]
      : [])
  ]
  context.print(
    [
      `${paint('strong', localization.text(course.file.title))} ${paint('quiet', `(${describeSource(course.folder, messages)})`)}`,
      ...due.map((line) => paint('accent', line)),
      ...lines,
      ...(locks.length === 0 ? [] : [...locks, texts.aboutLocks].map((line) => paint('quiet', line))),
      ...(offersProductionPage(study) ? [paint('quiet', texts.production)] : []),
      ...better,
      ...examLines,
      messages.workspace.total(total),
      ...describeWorkspaces(study, messages).map((line) => paint('accent', line))
    ].join('\n')
  )
  return 0
}
