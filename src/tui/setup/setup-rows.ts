import type { DoctorFinding } from '../../engines/engine.ts'
import { type EngineKind, engines } from '../../engines/engines.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { wrapIndented, wrapText } from '../../render/terminal/wrap.ts'
import { describeLostTestbed } from '../../testbed/machines/lost-text.ts'
import { chooseNextStep, type PlanItem, type Survey } from '../../testbed/machines/setup-plan.ts'
import { findingIcons } from '../frame/theme.ts'

/** Formats a size in megabytes or gigabytes. */
export const formatMegabytes = (bytes: number, locale: string): string => {
  const megabytes = bytes / 1_000_000
  const isLarge = megabytes >= 1000
  return new Intl.NumberFormat(locale, {
    style: 'unit',
    unit: isLarge ? 'gigabyte' : 'megabyte',
    maximumFractionDigits: isLarge ? 1 : 0
  }).format(isLarge ? megabytes / 1000 : megabytes)
}

/** Words a step of the setup, with what it downloads and takes on the disk. */
export const describeStepPlan = (item: PlanItem, engine: EngineKind, { locale, messages }: Language): string => {
  const words = messages.tui.setup.plan
  const size = (bytes: number): string => formatMegabytes(bytes, locale)
  switch (item.kind) {
    case 'root':
      return words.root
    case 'packages':
      return words.packages({ names: item.names, download: size(item.cost.download), disk: size(item.cost.disk) })
    case 'image':
      return messages.engine.setup[engine].image({
        download: size(item.cost.download),
        disk: size(item.cost.disk),
        from: item.from
      })
    case 'controllers':
      return words.controllers({ disk: size(item.cost.disk) })
    case 'engine':
      return messages.engine.setup[engine].start
    case 'start':
      return words.start
  }
}

/** Puts a sign before the first row, and indents the other rows as much. */
const signed = (sign: string, rows: readonly string[]): readonly string[] =>
  rows.map((row, index) => `${index === 0 ? sign : ' '} ${row}`)

const findingRows = (
  { id, level, detail, fixable }: DoctorFinding,
  engine: EngineKind,
  columns: number,
  { messages }: Language,
  paint: Paint
): readonly string[] => {
  const text: { readonly message: string; readonly fix?: string } = messages.doctor.findings[id][level]({
    detail: detail ?? ''
  })
  const { spoken } = messages.tui
  // The plan says what will be done about this finding.
  const isPlanned = id === engines[engine].findings.image
  const { sign, tone } = findingIcons[level !== 'ok' && (fixable || isPlanned) ? 'planned' : level]
  const fix = level === 'ok' || isPlanned ? undefined : fixable ? messages.tui.setup.byQuorate : text.fix
  const rows = (message: string, room: number): readonly string[] => [
    ...wrapText(message, room),
    ...(fix === undefined ? [] : wrapText(fix, room).map((row) => paint('quiet', row)))
  ]
  return paint.spoken
    ? rows(spoken.row(spoken.findings[level], text.message), columns)
    : signed(paint(tone, sign), rows(text.message, columns - 2))
}

const readyRows = (
  { damage = [] }: Survey,
  columns: number,
  { messages }: Language,
  paint: Paint
): readonly string[] =>
  damage.length === 0
    ? wrapText(messages.tui.setup.nothing, columns).map((row) => paint('good', row))
    : messages.accidents
        .damage(damage)
        .split('\n')
        .flatMap((line) => wrapIndented(line, columns))
        .map((row) => paint('warning', row))

/** Draws the planned steps, and the findings about this machine, errors first. */
export const drawSurvey = (survey: Survey, columns: number, language: Language, paint: Paint): readonly string[] => {
  const words = language.messages.tui.setup
  const next = chooseNextStep(survey)
  const heading = (text: string): readonly string[] => [
    '',
    ...wrapText(text, columns).map((row) => paint('strong', row))
  ]
  const engine = words.engine({
    name: engines[survey.engine].name,
    kind: language.messages.engine.setup[survey.engine].machines
  })
  const { findings } = survey
  const ordered = (['error', 'warn', 'ok'] as const).flatMap((level) => findings.filter((one) => one.level === level))
  const has = ordered.flatMap((finding) => findingRows(finding, survey.engine, columns, language, paint))
  const plan = survey.plan.flatMap((item, index) =>
    signed(String(index + 1), wrapText(describeStepPlan(item, survey.engine, language), columns - 2))
  )
  const what =
    next === 'ready'
      ? ['', ...readyRows(survey, columns, language, paint)]
      : next === 'blocked'
        ? ['', ...wrapText(words.blocked, columns).map((row) => paint('warning', row))]
        : [...heading(words.doing), ...plan]
  const { messages } = language
  const warnings = (survey.lost ?? []).map((lab) => describeLostTestbed(lab, messages))
  const remarks = [
    ...(survey.isFirstStart ? wrapText(messages.backup.firstStart, columns) : []),
    ...warnings.flatMap(({ message, fix }) => [
      '',
      ...wrapText(message, columns).map((row) => paint('warning', row)),
      ...wrapText(fix, columns)
    ])
  ]
  return [
    ...wrapText(words.intro, columns),
    ...wrapText(engine, columns),
    ...remarks,
    ...what,
    ...heading(words.has),
    ...has
  ]
}
