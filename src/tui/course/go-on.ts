import type { CourseLab } from '../../course/course.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Study } from '../../lab/study/study.ts'
import { fit, widthOf } from '../../terminal/cells.ts'
import type { Paint } from '../../terminal/paint.ts'

/** A page of a lesson. */
export interface PageOfLesson {
  /** The number of the page, from 1. */
  readonly page: number
  readonly of: number
  readonly heading: string
}

/** The action of Enter on a lab: begin it, go on at a page, or look at it again. */
export const goOnRow = (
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
  if (paint.spoken) return fit(`${verb} ${place}`, columns)
  const key = at?.state === 'locked' ? '' : ' Enter'
  const shown = fit(place, columns - widthOf(verb) - widthOf(key) - 5)
  const gap = ' '.repeat(Math.max(0, columns - widthOf(verb) - widthOf(shown) - widthOf(key) - 5))
  return ` ${paint('accent', '▌')} ${paint('accent', paint('strong', verb))}  ${paint('strong', shown)}${gap}${paint('accent', key)}`
}
