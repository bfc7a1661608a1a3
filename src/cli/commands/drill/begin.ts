import { scaleBudget } from '../../../checks/drills/score.ts'
import { wrapParagraph } from '../../../checks/drills/text/recording-rows.ts'
import { describeLiveDrill, listFailingTracks } from '../../../checks/drills/text/sentences.ts'
import { getLiveTitle, introduceIncident } from '../../../checks/drills/text/shift.ts'
import { layOutLatest } from '../../../checks/drills/text/timeline.ts'
import { findLastEnd, getCountedSpan, measureOutage } from '../../../checks/outages/outage.ts'
import { requireDrillItem } from '../../../course/drills/drills.ts'
import { fillPlaceholders } from '../../../course/variables.ts'
import { nameDrillForLearner, onCall, refuseDuringDrill } from '../../../progress/store/drill.ts'
import { noteLabOpened, openStudy, requireCourseLab, requireDrills, type Study } from '../../../progress/study/study.ts'
import { renderMarkdown } from '../../../render/markdown/render.ts'
import { beginDrill } from '../../../testbed/drills/begin.ts'
import { type LiveDrill, requireLiveDrill } from '../../../testbed/drills/live.ts'
import { readOverview } from '../../../testbed/drills/overview.ts'
import { drawNextIncident } from '../../../testbed/drills/shift.ts'
import { requireManifest } from '../../../testbed/machines/require-manifest.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { canShowUi, showUi } from '../learn.ts'
import { run as list } from './list.ts'

/** Prints the symptom of the running drill, and what its client has seen. */
const showLive = async (context: CliContext, study: Study, { drill, current, read }: LiveDrill): Promise<number> => {
  const { messages, locale, paint } = context
  const { timeline, answer } = await read()
  const budgetMs = scaleBudget(drill, (await requireManifest(context.lab)).slowness)
  const symptom = fillPlaceholders(drill.symptom[locale], study.values)
  if (context.json) {
    const outageMs = measureOutage(timeline.tracks, ...getCountedSpan(timeline))
    const failing = listFailingTracks(timeline).map(({ name }) => name)
    context.printJson({
      drill: nameDrillForLearner(current),
      ...(current.incident && { incident: current.incident.number }),
      state: 'running',
      run: current.run,
      symptom,
      budgetMs,
      outageMs,
      failing,
      answer,
      timeline
    })
    return 0
  }
  const words = messages.drill
  const isWork = drill.causes.every(({ kind }) => kind === 'work')
  context.print(
    [
      paint('strong', getLiveTitle(drill, current.incident, context)),
      '',
      ...renderMarkdown(symptom, context),
      '',
      ...layOutLatest(timeline, findLastEnd(timeline), context),
      ...wrapParagraph(words.legend, context, 'quiet'),
      ...wrapParagraph(
        messages.cli.sentences([describeLiveDrill(timeline, messages), words.begin.budget(budgetMs)]),
        context
      ),
      '',
      isWork ? words.begin.nextOfWork : words.begin.next
    ].join('\n')
  )
  return 0
}

/**
 * Runs `quorate drill [NAME]`, which opens the drills in the terminal UI.
 * Without a terminal, the command begins the named drill, shows the running drill, or lists the drills.
 */
export const run: CommandHandler<[string | undefined, { readonly seed?: string }]> = async (
  context,
  name,
  { seed }
) => {
  const { home, messages, locale } = context
  const study = await openStudy(home, context.courseFolder)
  requireDrills(study)
  const overview = await readOverview(home, study)
  const { drills, standings, live } = overview
  // A course may have a drill of that name.
  const isShift = name === onCall && !drills.all.some(({ id }) => id === onCall)
  // A mistyped name may also mean the shift.
  if (name !== undefined) requireDrillItem('drill', [...drills.all, { id: onCall }], name)
  const chosen = drills.all.find(({ id }) => id === name)
  const isRunning = live !== undefined && (name === undefined || name === nameDrillForLearner(live.current))
  if (!isRunning) await refuseDuringDrill(home)
  if (canShowUi(context))
    return showUi(context, { beginsWithSetup: false, drills: { begin: isRunning ? undefined : name, seed } })
  if (isRunning) return showLive(context, study, live)
  const incident = isShift ? await drawNextIncident(home, study, overview) : undefined
  const drill = incident?.drill ?? chosen
  if (drill === undefined) return list(context)

  await requireManifest(context.lab)
  const words = messages.drill.begin
  const counts = seed === undefined && standings.some(({ id, countsNext }) => id === drill.id && countsNext)
  if (incident === undefined) context.remark(counts ? words.counts : words.practice)
  else context.remark(introduceIncident(incident, context).join('\n'))
  if (!(await confirm(context, words.question))) return 1
  const unpassed = await beginDrill(context.lab, { study, drill, seed, incident, locale }, context.job)
  if (unpassed === undefined) return showLive(context, study, await requireLiveDrill(home, drills))
  const lab = requireCourseLab(
    { ...study.course, labs: study.course.allLabs ?? study.course.labs },
    unpassed.id.slice(0, unpassed.id.indexOf('.'))
  )
  await noteLabOpened(home, study, lab)
  if (context.json) context.printJson({ drill: name, state: 'not-ready', lab: lab.id, check: unpassed })
  else
    context.print(
      messages.cli.sentences([words.notReady({ check: unpassed.title, lab: lab.id }), words.goThere(lab.id)])
    )
  return 1
}

/** Runs `quorate drill on-call`, which begins the next incident of a shift. */
export const shift: CommandHandler<[]> = (context) => run(context, onCall, {})
