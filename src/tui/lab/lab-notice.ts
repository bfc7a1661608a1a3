import type { ProgressStep } from '../../base/job.ts'
import { isExperiment, isOfQuestions } from '../../course/course.ts'
import { formatStep } from '../../engines/amounts.ts'
import { listOwedExperiments } from '../../progress/score/progress.ts'
import { describeResult } from '../../testbed/challenge/text.ts'
import { formatError, type Notice } from '../frame/notice.ts'
import type { Ui } from '../frame/ui.ts'
import { hasAllAnswers, isComplete } from './end-page.ts'
import type { RunningExperiment } from './experiment.ts'
import type { LabData } from './useLabModel.ts'

type Texts = Pick<Ui, 'language' | 'study'>

/**
 * Sums up the state of a lab in one notice, problems first. This notice shows while there is no other notice.
 * @param step the step of what has to be finished before the machines can be reached
 */
export const chooseNotice = (data: LabData, step: ProgressStep | undefined, ui: Texts): Notice => {
  const { lab, lesson, checks, experiments } = data
  const { messages } = ui.language
  const words = messages.tui.lab
  if (experiments.running !== undefined) return experimentNotice(experiments.running, ui)
  if (lesson.kind === 'problem') return { text: formatError(lesson.error, messages), tone: 'bad' }
  if (step !== undefined) return { text: `${messages.engine.steps[step]}…`, tone: 'quiet' }
  if (checks.problem !== undefined) return { text: formatError(checks.problem, messages), tone: 'warning' }
  if (lesson.kind === 'loading') return { text: messages.tui.loading, tone: 'quiet' }
  if (isOfQuestions(lab)) return questionsNotice(data, ui)
  const delay = findDelayNotice(data, ui)
  if (delay !== undefined) {
    // A pass is in the journal already, so slow checks must not hold its news back.
    const { challenge, progress } = ui.study
    const hasPassed = challenge
      ? challenge.passedAt
      : checks.result?.outcome === 'pass' && progress.get(lab.id)?.state === 'passed'
    return hasPassed ? { text: messages.cli.sentences([passedNotice(data, ui).text, delay.text]), tone: 'good' } : delay
  }
  if (checks.progress !== undefined && !checks.isKeeping) {
    const { done } = checks.progress
    const share = done === undefined ? '' : ` ${Math.round(done * 100)} %`
    return { text: `${formatStep(checks.progress, messages)}…${share}`, tone: 'accent' }
  }
  if (checks.result === undefined) return { text: checks.isKeeping ? words.keeping : words.looking, tone: 'quiet' }
  const better = ui.study.progress.get(lab.id)?.better
  const { text, tone }: Notice = checks.result.outcome === 'pass' ? passedNotice(data, ui) : { text: '', tone: 'quiet' }
  const { length } = data.remarks.shown
  const more = [
    ...(better ? [messages.rollback.better(better)] : []),
    ...(length > 0 && data.state.page !== 'end' ? [messages.remarks.inUi.notice(length)] : [])
  ]
  return { text: more.length === 0 ? text : messages.cli.sentences([text, ...more]).trim(), tone }
}

const findDelayNotice = ({ age, live }: LabData, { language: { messages } }: Texts): Notice | undefined => {
  if (age !== undefined) return { text: messages.tui.lab.outdated(age), tone: 'quiet' }
  return live.isOverloaded ? { text: messages.lab.overloadedInUi, tone: 'warning' } : undefined
}

const experimentNotice = ({ sentences, begun, isStopping }: RunningExperiment, { language }: Texts): Notice => {
  const words = language.messages.tui.experiment
  const text = isStopping ? words.stopping : words.underWay(sentences[begun - 1] ?? words.looking)
  return { text, tone: 'accent' }
}

const questionsNotice = ({ lab }: LabData, { language, study }: Texts): Notice => {
  const words = language.messages.tui.lab
  const progress = study.progress.get(lab.id)
  if (study.exam !== undefined)
    return { text: language.messages.exam.answered(progress?.understood.length ?? 0, lab.quiz.length), tone: 'quiet' }
  if (progress?.state !== 'passed') {
    return { text: words.questions({ right: progress?.understood.length ?? 0, of: lab.quiz.length }), tone: 'quiet' }
  }
  const { pointsNow: points } = progress
  return { text: words.passed({ points, possible: lab.points, isAnswered: true, isTried: true }), tone: 'good' }
}

const passedNotice = ({ lab }: LabData, { language, study }: Texts): Notice => {
  const progress = study.progress.get(lab.id)
  const owed = listOwedExperiments(lab, progress).length
  if (owed > 0 && !study.challenge?.passedAt)
    return { text: language.messages.tui.lab.owesExperiments(owed), tone: 'quiet' }
  if (study.challenge) {
    const { challenge: words, cli } = language.messages
    const state = words.state({ ...study.challenge, result: describeResult(study.challenge, language) })
    const text = cli.sentences([state, words.inUi.readMore])
    return { text: study.challenge.passedAt ? text : '', tone: 'good' }
  }
  if (progress?.state !== 'passed') return { text: language.messages.tui.lab.recording(lab.id), tone: 'good' }
  const isAnswered = hasAllAnswers(lab, progress)
  const isTried = lab.checks.filter(isExperiment).every(({ id }) => progress.passing.includes(id))
  const points = progress?.pointsNow ?? 0
  if (isComplete(lab, progress)) {
    return { text: language.messages.tui.lab.complete({ points, possible: lab.points }), tone: 'good' }
  }
  const text = language.messages.tui.lab.passed({ points, possible: lab.points, isAnswered, isTried })
  return { text, tone: 'good' }
}
