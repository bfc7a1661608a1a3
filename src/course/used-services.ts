// A check uses a service of the lab host if `uses` lists it, or if the check names its port, as in `{{storePort}}`.

import { type HostService, hostServices } from '../base/topology.ts'
import { type CourseLab, isExperiment, listCheckFacts, listFactChecks, listNeededLabs } from './course.ts'
import type { ExperimentCheck, ExperimentStep, FactCheck } from './schema/check.ts'
import { findPlaceholders } from './variables.ts'

const listServices = (declared: readonly HostService[] = [], texts: readonly string[] = []): HostService[] => {
  const variables = texts.flatMap((text) => findPlaceholders(text))
  return hostServices.filter((service) => declared.includes(service) || variables.includes(`${service}Port`))
}

/** The name of a script's fact contains the script. */
export const listCheckServices = (check: FactCheck): readonly HostService[] =>
  listServices(check.uses, listCheckFacts(check))

/** @param steps are the steps that have run, because a port in a later step explains no failure */
export const listStepServices = ({ uses }: ExperimentCheck, steps: readonly ExperimentStep[]): readonly HostService[] =>
  listServices(
    uses,
    steps.flatMap(({ run, undo = '' }) => [run, undo])
  )

/**
 * Adds to each experiment the services that the cluster under test relies on, as Pacemaker may fence at any time. The
 * services are noted in the experiment itself, because an exam takes the experiment out of its course.
 */
export const addClusterServices = (lab: CourseLab, labs: readonly CourseLab[]): CourseLab => {
  const ofCluster = [lab, ...listNeededLabs({ labs }, lab)].flatMap(listFactChecks).flatMap(listCheckServices)
  if (ofCluster.length === 0) return lab
  const checks = lab.checks.map((check) =>
    isExperiment(check) ? { ...check, uses: listServices([...(check.uses ?? []), ...ofCluster]) } : check
  )
  return { ...lab, checks }
}
