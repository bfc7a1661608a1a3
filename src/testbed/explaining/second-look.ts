// This module reads the setup of a passed lab, and all that is needed to tell the learner's own settings in it.

import { hash } from 'node:crypto'
import { QuorateError } from '../../base/errors.ts'
import type { Release } from '../../base/release.ts'
import { remember } from '../../base/remember.ts'
import { redact } from '../../base/secrets/redact.ts'
import { redactCommand } from '../../base/secrets/stored.ts'
import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import { version } from '../../base/version.ts'
import { listFiles } from '../../checks/causes/description.ts'
import { listLessonLines } from '../../checks/causes/lesson-lines.ts'
import { belongsTo, listOwnUnits, remarkOnUnits } from '../../checks/causes/remarks/own-units.ts'
import { type Accepted, findRemarks, hasBlock, type Review } from '../../checks/causes/remarks/remarks.ts'
import {
  buildReviewScript,
  hasPlace,
  listReviewedPlaces,
  listReviewedSettings,
  type Reviewed
} from '../../checks/causes/remarks/reviewed.ts'
import { isReplicated, listSettings } from '../../checks/causes/settings.ts'
import { listComparedProbes } from '../../checks/causes/subject.ts'
import { type CheckReport, type CheckResult, mapChecks, type Remark } from '../../checks/judge/outcome.ts'
import { listExpectedFacts } from '../../checks/judge/run.ts'
import { type Course, type CourseLab, isStandalone, listNeededLabs } from '../../course/course.ts'
import type { Values } from '../../course/variables.ts'
import { findKnownWords } from '../../course/vocabulary.ts'
import { buildOriginalsScript, type RawSetup } from '../../probes/setup/setup.ts'
import { buildCommandsScript, getStateCommands } from '../../probes/setup/state.ts'
import { writeJson } from '../../progress/store/files.ts'
import { markDismissed, readDismissed, readRemarks } from '../../progress/store/remarks.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { askNode, type OpenChannels } from './differences.ts'
import { isCompared, readSetups, readWholeLesson } from './right-setups.ts'

type RawSetups = Readonly<Record<NodeName, RawSetup>>

export interface ReviewSource {
  readonly course: Course
  readonly values: Values
  readonly release: Release
  readonly raw: RawSetups
  /** Asks a controller for some files as their packages bring them. */
  readonly readOriginals: (node: NodeName, paths: readonly string[]) => Promise<RawSetup>
}

/** Remarks on the learner's own units that no lesson has, and that are not among the compared files of a lab. */
const reviewUnits = async (lab: CourseLab, { course, values, raw }: ReviewSource): Promise<readonly Remark[]> => {
  const compared = listReviewedPlaces(course.labs.filter((one) => isCompared(course, one)))
  const units = listOwnUnits(raw).filter(({ path }) => !hasPlace(compared, path))
  if (units.length === 0) return []
  const [lesson, all] = await Promise.all([readWholeLesson(lab), Promise.all(course.labs.map(readWholeLesson))])
  const own = units.filter(
    (unit) => belongsTo(unit, listComparedProbes(lab), lesson) && !all.some((text) => text.includes(unit.path))
  )
  const known = findKnownWords({ course, values })
  // A unit has commands, and `redact` does not know the places of passwords in commands.
  return remarkOnUnits(own, (text) => redactCommand(redact(text, course.file.variables, values), known))
}

/** Lists the needed labs' states that the lab's checks do not read. The lab may still add accounts there. */
const statesBelow = (course: Course, lab: CourseLab): readonly string[] =>
  listReviewedPlaces(listNeededLabs(course, lab)).states.filter(
    (name) => !listReviewedPlaces([lab]).states.includes(name)
  )

/** Each step reads more of what is accepted, and is taken only while remarks are left. */
const reviewSettings = async (lab: CourseLab, source: ReviewSource): Promise<readonly Remark[]> => {
  const { course, values, release, raw } = source
  const reviewed = listReviewedPlaces([lab])
  const isOwn = ([word = '', path = '']: readonly string[]): boolean =>
    hasPlace(reviewed, word === 'file' ? path : word)
  const read: typeof listSettings = (setup, mask) => listReviewedSettings(setup.filter(isOwn), mask)
  const readAccepted = async (labs: readonly CourseLab[]): Promise<Accepted> => {
    const lessons = (await Promise.all(labs.map(readWholeLesson))).join('\n')
    const setups = await Promise.all(labs.map((one) => readSetups(course, one, release, { read })))
    return { setups: setups.flat(), lessonLines: remember((node: NodeName) => listLessonLines(lessons, node), String) }
  }
  const ofLab = await readAccepted([lab])
  if (ofLab.setups.length === 0) return []
  const mask = remember((text: string) => redact(text, course.file.variables, values), String)
  const review: Review = {
    setup: { values, nodes: await forEachNode(async (node) => read(raw[node], mask)) },
    files: await forEachNode(async (node) => listFiles(raw[node], (text) => mask(text.replaceAll('\r\n', '\n')))),
    facts: listExpectedFacts([lab])
  }
  if (findRemarks(review, ofLab).length === 0) return []

  const mayChangeIt = (other: CourseLab): boolean =>
    listNeededLabs(course, other).includes(lab) ||
    listReviewedPlaces([other]).files.some((file) => reviewed.files.includes(file)) ||
    statesBelow(course, other).some((state) => reviewed.states.includes(state))
  const others = course.labs.filter(
    (other) => other !== lab && isCompared(course, other) && !isStandalone(course, other) && mayChangeIt(other)
  )
  const ofLabs = new Map(
    await Promise.all(others.map(async (other) => [other, await readAccepted([other])] as const))
  ).set(lab, ofLab)
  const accepted: Accepted = {
    setups: [lab, ...others].flatMap((one) => ofLabs.get(one)?.setups ?? []),
    lessonLines: (node) => [...ofLabs.values()].flatMap(({ lessonLines }) => lessonLines(node))
  }
  // Labs share files. A section or a constraint belongs to the first lab whose right setups have it.
  const belongsHere = (remark: Remark): boolean =>
    (course.labs.find((one) => hasBlock(ofLabs.get(one)?.setups ?? [], remark)) ?? lab) === lab
  const remarks = findRemarks(review, accepted).filter(belongsHere)
  const inFiles = remarks.filter(({ place, kind }) => place.startsWith('/etc/') && kind !== 'lacks')
  if (inFiles.length === 0) return remarks

  const paths = Map.groupBy(inFiles, ({ nodes }) => nodes[0] ?? nodeNames[0])
  const originals = await Promise.all(
    [...paths].map(([node, own]) => source.readOriginals(node, [...new Set(own.map(({ place }) => place))]))
  )
  return findRemarks(review, { ...accepted, originals: listSettings(originals.flat(), mask) }).filter(belongsHere)
}

export const reviewLab = async (lab: CourseLab, source: ReviewSource): Promise<readonly Remark[]> => [
  ...(await reviewSettings(lab, source)),
  ...(await reviewUnits(lab, source))
]

/** Remarks must not change the result of a check or a hand-in, for example where a lesson cannot be read. */
const withoutRemarks = (error: unknown): readonly Remark[] => {
  if (error instanceof QuorateError) return []
  throw error
}

/** A service gets this many seconds to answer on a fast machine. */
const limit = 3

/** Reads what a lab adds to the services of other labs. Right setups record it for the second look at those labs. */
export const readStatesBelow = (open: Testbed, node: NodeName, course: Course, lab: CourseLab): Promise<RawSetup> => {
  const states = statesBelow(course, lab)
  const seconds = Math.ceil(limit * getSlowness(open))
  return askNode(open, node, states.length === 0 ? '' : buildCommandsScript(getStateCommands(states), seconds))
}

/** The services replicate most of what they store, so one controller is asked for that. */
export const readSetup = async (open: Testbed, reviewed: Reviewed, checker?: OpenChannels): Promise<RawSetups> => {
  const [first] = nodeNames
  const seconds = Math.ceil(limit * getSlowness(open))
  const ofOthers = { ...reviewed, states: reviewed.states.filter((name) => !isReplicated(name)) }
  const raw = await forEachNode((node) =>
    askNode(open, node, buildReviewScript(node === first ? reviewed : ofOthers, seconds), checker)
  )
  const replicated = raw[first].filter(([word = '']) => isReplicated(word))
  return forEachNode(async (node) => (node === first ? raw[node] : [...raw[node], ...replicated]))
}

/** A controller that has not answered would seem to lack everything. */
export const hasAllAnswered = (raw: RawSetups): boolean =>
  Object.values(raw).every((lines) => lines.some(([word]) => word === 'firewall'))

/** Finds the remarks by the id of a lab. @param checker lends its open channels, and must not probe meanwhile */
const findRemarksOf = async (
  open: Testbed,
  { whole: { course }, course: present, values }: Study,
  labs: readonly CourseLab[],
  checker?: OpenChannels
): Promise<ReadonlyMap<string, readonly Remark[]>> => {
  const { home, manifest } = open
  const remarks = new Map<string, readonly Remark[]>()
  // A hand-in grades an exam as one lab that the course does not have.
  const compared = [...new Set(labs)].filter(
    (lab) => course.labs.some(({ id }) => id === lab.id) && isCompared(present, lab)
  )
  if (compared.length === 0) return remarks
  const readOriginals: ReviewSource['readOriginals'] = (node, paths) => askNode(open, node, buildOriginalsScript(paths))
  const [raw, kept, dismissed] = await Promise.all([
    readSetup(open, listReviewedPlaces(compared), checker),
    readRemarks(home),
    readDismissed(home)
  ])
  if (!hasAllAnswered(raw)) return remarks
  const found = { ...kept }
  const shown = new Set<string>()
  for (const lab of compared) {
    // Reading the right setups takes longer than the checks.
    const setup = hash('sha256', JSON.stringify([version, course.folder, raw]))
    const source = { course, values, release: manifest.release, raw, readOriginals }
    const own = kept[lab.id]?.setup === setup ? kept[lab.id] : undefined
    const entry = own ?? { setup, remarks: await reviewLab(lab, source).catch(withoutRemarks) }
    found[lab.id] = entry
    // Several labs have the same file.
    const fresh = entry.remarks.filter(({ id }) => !shown.has(id) && shown.add(id))
    remarks.set(lab.id, markDismissed(fresh, dismissed))
  }
  // Without the file, the next look only takes longer.
  if (compared.some(({ id }) => found[id] !== kept[id])) await writeJson(home.remarks, found).catch(() => undefined)
  return remarks
}

/** Adds remarks to the labs that have passed. */
export const takeSecondLook = async (
  open: Testbed,
  study: Study,
  labs: readonly CourseLab[],
  report: CheckReport,
  checker?: OpenChannels
): Promise<CheckReport> => {
  const passed = labs.filter((lab) => report.labs.some(({ id, outcome }) => id === lab.id && outcome === 'pass'))
  const remarks = await findRemarksOf(open, study, passed, checker)
  return {
    ...report,
    labs: report.labs.map((lab) => (remarks.has(lab.id) ? { ...lab, remarks: remarks.get(lab.id) ?? [] } : lab))
  }
}

/** An experiment fails although the plain checks pass, so its cause is often a line that no check judges. */
export const addRemarksToExperiments = async (
  open: Testbed,
  study: Study,
  report: CheckReport,
  checker?: OpenChannels
): Promise<CheckReport> => {
  const { course } = study.whole
  const isFailedExperiment = ({ outcome, stepsPassed }: CheckResult): boolean =>
    outcome === 'fail' && stepsPassed !== undefined
  const listLabs = ({ id }: CheckResult): readonly CourseLab[] =>
    course.labs
      .filter((lab) => id.startsWith(`${lab.id}.`) && isCompared(study.course, lab))
      .flatMap((lab) => [lab, ...listNeededLabs(course, lab)])
  const failed = report.labs.flatMap(({ checks }) => checks.filter(isFailedExperiment))
  const remarks = await findRemarksOf(open, study, failed.flatMap(listLabs), checker)
  return mapChecks(report, (check) => {
    const own = failed.includes(check) ? listLabs(check).flatMap(({ id }) => remarks.get(id) ?? []) : []
    return own.length === 0 ? check : { ...check, remarks: own }
  })
}
