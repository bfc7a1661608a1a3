// The services of the lab host that a check uses: those under `uses`, and those whose port it names, as in `{{storePort}}`.

import { type HostService, hostServices } from '../common/topology.ts'
import { type CourseLab, factChecksOf, factsOfCheck, isExperiment, neededFor } from './course.ts'
import type { ExperimentCheck, ExperimentStep, FactCheck } from './schema/check.ts'
import { findPlaceholders } from './variables.ts'

const listServices = (declared: readonly HostService[] = [], texts: readonly string[] = []): HostService[] => {
  const variables = texts.flatMap((text) => findPlaceholders(text))
  return hostServices.filter((service) => declared.includes(service) || variables.includes(`${service}Port`))
}

/** The name of a script's fact contains the script. */
export const servicesOfCheck = (check: FactCheck): readonly HostService[] =>
  listServices(check.uses, factsOfCheck(check))

/** @param steps those that have run: a port in a later step explains no failure */
export const servicesOfSteps = ({ uses }: ExperimentCheck, steps: readonly ExperimentStep[]): readonly HostService[] =>
  listServices(
    uses,
    steps.flatMap(({ run, undo = '' }) => [run, undo])
  )

/**
 * An experiment also uses what the cluster under test relies on: Pacemaker may fence at any time. This is noted in the
 * experiment itself, because an exam takes it out of its course.
 */
export const withServicesOfCluster = (lab: CourseLab, labs: readonly CourseLab[]): CourseLab => {
  const ofCluster = [lab, ...neededFor({ labs }, lab)].flatMap(factChecksOf).flatMap(servicesOfCheck)
  if (ofCluster.length === 0) return lab
  const checks = lab.checks.map((check) =>
    isExperiment(check) ? { ...check, uses: listServices([...(check.uses ?? []), ...ofCluster]) } : check
  )
  return { ...lab, checks }
}
