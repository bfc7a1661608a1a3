import { callError } from '../../common/errors.ts'
import type { HelpKind } from '../../course/challenge/kinds.ts'
import type { CourseLab } from '../../course/course.ts'
import { isInExam } from '../../course/grading/exam.ts'
import type { Home } from '../store/home.ts'
import { appendJournal } from '../store/journal.ts'
import type { Study } from '../study/study.ts'

/** @throws call error `exam-no-help` */
export const refuseHelpInExam = ({ course }: Pick<Study, 'course'>, lab: CourseLab): void => {
  if (isInExam(course, lab.id)) throw callError('exam-no-help', { lab: lab.id })
}

/** Comes right before the help is shown. In a challenge, it is counted. @throws call error `exam-no-help` */
export const askForHelp = async (
  home: Home,
  study: Pick<Study, 'course' | 'challenge'>,
  lab: CourseLab,
  kind: HelpKind
): Promise<void> => {
  refuseHelpInExam(study, lab)
  if (study.challenge !== undefined) await appendJournal(home, { event: 'challenge-help', kind })
}
