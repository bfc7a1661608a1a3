// This module stores how long the steps of experiments took when they last passed on this machine.

import * as z from 'zod'
import { type ExperimentPart, getProgress, noProgress, splitIntoParts } from '../../checks/judge/plan/parts.ts'
import type { Plan } from '../../checks/judge/plan/plan.ts'
import type { ExperimentStep } from '../../course/schema/check.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'

/** The durations are in milliseconds, by the id of the experiment and the name of the step. */
const durationsSchema = z.record(z.string(), z.record(z.string(), z.number().min(0)))
type Durations = z.infer<typeof durationsSchema>

/** The durations only serve an estimate, so a damaged file must not stop an experiment. */
export const readDurations = async (home: Home): Promise<Durations> =>
  (await readJson(home.durations, durationsSchema).catch(() => undefined)) ?? {}

export const storeDurations = async (home: Home, durations: Durations): Promise<void> =>
  writeJson(home.durations, { ...(await readDurations(home)), ...durations })

/** A right cluster needs only a small part of a time limit. */
const guess = ({ within = 0 }: ExperimentStep): number => 2000 + Math.min(within / 10, 5000)

/** Saving, checking and restoring the services of one lab takes this many milliseconds. */
const perLab = 12_000

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

/** Estimates the milliseconds of a grade in which all these experiments pass, without the parts that have ended. */
export const estimateGrade = (plan: Plan, durations: Durations, slowness: number, progress = noProgress): number => {
  // The cluster's own timers take about half of the time on any machine. The other half follows the machine's speed.
  const factor = (1 + slowness) / 2
  const timeOf = ({ steps, experiment }: ExperimentPart): number =>
    sum(steps.map((step) => durations[experiment.id]?.[step.name ?? ''] ?? guess(step) * factor))
  const parts = plan.flatMap(splitIntoParts).filter((part) => getProgress(progress, part).result === undefined)
  const rounds = Map.groupBy(parts, ({ round, id }) => round ?? id)
  const labs = new Set(plan.flatMap(({ lab, neededLabs }) => [lab.id, ...neededLabs]))
  return sum([...rounds.values()].map((round) => Math.max(...round.map(timeOf)))) + labs.size * perLab * factor
}
