import type { CourseLab } from '../../course/course.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Study } from '../../progress/study/study.ts'
import { fitExactly, fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import type { Today } from '../../testbed/challenge/today.ts'

export interface PageOfLesson {
  /** Pages are numbered from 1. */
  readonly page: number
  readonly of: number
  readonly heading: string
}

/** Draws a row with a verb, its object, and the key for that action. */
const actionRow = (verb: string, text: string, key: string, columns: number, paint: Paint): string => {
  const shownKey = key && ` ${key}`
  const room = columns - measureWidth(verb) - measureWidth(shownKey) - 5
  return ` ${paint('accent', '▌')} ${paint('accent', paint('strong', verb))}  ${paint('strong', fitExactly(text, room))}${paint('accent', shownKey)}`
}

/** Draws what is due today. The key stands beside the row that it begins. */
export const drawDue = (
  { questions, challenge }: Today,
  { messages }: Language,
  columns: number,
  paint: Paint
): readonly string[] => {
  const { today: words, tui } = messages
  const texts = [
    ...(questions.length > 0 ? [words.questions(questions.length)] : []),
    ...(challenge ? [words.challenge(challenge)] : [])
  ]
  return texts.map((text, index) => {
    const key = index === 0 ? 'w' : ''
    return paint.spoken
      ? fitText(tui.spoken.list([`${words.title} ${text}`, key].filter(Boolean)), columns)
      : actionRow(words.title, text, key, columns, paint)
  })
}

/** Draws the action of Enter on a lab: begin it, go on at a page, or look at it again. */
export const drawGoOn = (
  lab: CourseLab,
  page: PageOfLesson | undefined,
  { progress }: Pick<Study, 'progress'>,
  { locale, messages }: Language,
  columns: number,
  paint: Paint
): string => {
  const words = messages.tui.home
  const at = progress.get(lab.id)
  const title = lab.title[locale].replace(/[:：].*$/, '')
  const verb = at?.state === 'locked' ? words.locked : at?.opened === true ? words.goOn : words.begin
  const place = page === undefined || at?.opened !== true ? lab.title[locale] : words.page({ lab: title, ...page })
  if (paint.spoken) return fitText(`${verb} ${place}`, columns)
  return actionRow(verb, place, at?.state === 'locked' ? '' : 'Enter', columns, paint)
}
