import type { Measurement } from '../../../checks/drills/recording.ts'
import { servedFor } from '../../../checks/drills/score.ts'
import { layOutRecording, wrapParagraph } from '../../../checks/drills/text/recording-rows.ts'
import { describeRecording } from '../../../checks/drills/text/sentences.ts'
import { findFirstNotice, getCountedSpan, isServed, measureOutage } from '../../../checks/outages/outage.ts'
import { requireDrillItem } from '../../../course/drills/drills.ts'
import { loadDrills } from '../../../course/drills/read.ts'
import { operationNames } from '../../../course/drills/schema.ts'
import { openStudy } from '../../../progress/study/study.ts'
import { measureFault } from '../../../testbed/drills/measure.ts'
import { isOfDrill, readRecordings } from '../../../testbed/drills/recordings.ts'
import { requireManifest } from '../../../testbed/machines/require-manifest.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { formatTable } from '../../output/table.ts'

const figuresOf = ({ run, startedAt, timeline, rows, messages }: Measurement) => {
  const [from, to] = getCountedSpan(timeline)
  return {
    run,
    startedAt,
    isBack: isServed(timeline.tracks, to, servedFor),
    outageMs: measureOutage(timeline.tracks, from, to),
    operations: Object.fromEntries(timeline.tracks.map((track) => [track.name, measureOutage([track], from, to)])),
    rows,
    messages,
    noticedBy: findFirstNotice(timeline)?.source
  }
}

/** Formats this measurement beside the previous measurement. */
const comparison = (
  { messages, locale }: CliContext,
  all: readonly ReturnType<typeof figuresOf>[]
): readonly string[] => {
  const { drill: words } = messages
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'short', timeStyle: 'short' })
  const outages = operationNames
    .filter((name) => all.some(({ operations }) => name in operations))
    .map((name) => [
      `${words.measure.outage}: ${words.operations[name]}`,
      ...all.map(({ operations: { [name]: ms } }) => (ms === undefined ? '-' : words.time(ms)))
    ])
  return formatTable([
    [
      '',
      ...all.map(({ startedAt }, index) =>
        index === 0 ? words.measure.now : words.measure.before(time.format(new Date(startedAt)))
      )
    ],
    ...outages,
    ...(['rows', 'messages'] as const).map((of) => [
      words.measure.lost[of],
      ...all.map(({ [of]: { lost, acknowledged } }) => (acknowledged === 0 ? '-' : `${lost ?? '?'} / ${acknowledged}`))
    ])
  ])
}

/** Runs `quorate drill measure [FAULT]`, which measures the outage and the lost writes of one fault. */
export const run: CommandHandler<[string | undefined]> = async (context, name) => {
  const { home, messages, locale, paint } = context
  const words = messages.drill
  const study = await openStudy(home, context.courseFolder)
  const { common } = await loadDrills(study.course)
  const faults = common?.faults ?? []
  const fault = name === undefined ? undefined : requireDrillItem('fault', faults, name)
  if (fault === undefined || common === undefined) {
    const listed = faults.map(({ id, title }) => ({ id, title: title[locale] }))
    if (context.json) context.printJson({ faults: listed })
    else
      context.print(
        [words.measure.faults, ...formatTable(listed.map(({ id, title }) => [paint('accent', id), title]))].join('\n')
      )
    return 0
  }
  await requireManifest(context.lab)
  if (!(await confirm(context, words.measure.question))) return 1
  const last = (await readRecordings(home)).findLast(
    (one): one is Measurement => !isOfDrill(one) && one.fault === fault.id
  )
  const measurement = await measureFault(context.lab, { study, common, fault }, context.job)
  const [now, before] = [figuresOf(measurement), last && figuresOf(last)]
  if (context.json) context.printJson({ fault: fault.id, ...now, before, recording: measurement })
  else {
    const sentence = messages.cli.sentences([
      describeRecording(measurement, messages),
      ...(now.isBack ? [] : [words.notBack])
    ])
    const figures = comparison(context, before === undefined ? [now] : [now, before])
    context.print(
      [
        paint('strong', fault.title[locale]),
        ...layOutRecording(measurement, context, context),
        '',
        ...figures,
        '',
        ...wrapParagraph(sentence, context)
      ].join('\n')
    )
  }
  return now.isBack ? 0 : 1
}
