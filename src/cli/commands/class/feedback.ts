import type { GradeDocument, GradedItem } from '../../../grading/report/document.ts'
import type { Study } from '../../../progress/study/study.ts'
import { createPaint } from '../../../render/terminal/paint.ts'
import { wrapText } from '../../../render/terminal/wrap.ts'
import type { CliContext } from '../../context.ts'
import { formatGrade } from '../../grading/grade-text.ts'

const columns = 76

const isUnanswered = ({ outcome }: GradedItem): boolean => outcome === 'unanswered'
const isFull = ({ outcome, credit, possible }: GradedItem): boolean =>
  (outcome === 'pass' || outcome === 'right') && credit === possible

/** Lists the items that cost points, and counts the rest. @param study as the learner's desk had it before the grade */
export const formatFeedback = (
  { messages, locale }: Pick<CliContext, 'messages' | 'locale'>,
  document: GradeDocument,
  { progress }: Pick<Study, 'progress'>
): string => {
  const words = messages.class.feedback
  const items = document.labs.flatMap((lab) => lab.items)
  const [full, unanswered] = [items.filter(isFull).length, items.filter(isUnanswered).length]
  const differences = document.labs.flatMap(({ id, credit }) => {
    const onDesk = progress.get(id)?.pointsNow
    return onDesk === undefined || onDesk === credit ? [] : words.onDesk({ lab: id, points: onDesk })
  })
  const notes = [
    ...(full + unanswered > 0 ? [words.leftOut({ full, unanswered })] : []),
    ...(differences.length > 0 ? [words.differs(differences)] : [])
  ]
  const screen = { messages, locale, paint: createPaint(false, true), columns }
  const text = formatGrade(screen, document, (item) => !isFull(item) && !isUnanswered(item))
  return [text.replace(/\n{3,}/g, '\n\n'), ...notes.flatMap((note) => wrapText(note, columns))].join('\n')
}
