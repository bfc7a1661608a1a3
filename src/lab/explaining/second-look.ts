// Reads the setup of a lab that has passed, and all that is needed to tell the learner's own settings in it.

import { hash } from 'node:crypto'
import type { CheckReport, Remark } from '../../check/outcome.ts'
import { expectedFacts } from '../../check/run.ts'
import { QuorateError } from '../../common/errors.ts'
import type { Release } from '../../common/release.ts'
import { forEachNode, type NodeName, nodeNames } from '../../common/topology.ts'
import { version } from '../../common/version.ts'
import { listFiles } from '../../compare/description.ts'
import { listLessonLines } from '../../compare/lesson-lines.ts'
import { belongsTo, listOwnUnits, remarkOnUnits } from '../../compare/remarks/own-units.ts'
import { type Accepted, findRemarks, type Review } from '../../compare/remarks/remarks.ts'
import { hasPlace, listReviewed, type Reviewed, reviewedIn, reviewScript } from '../../compare/remarks/reviewed.ts'
import { isReplicated, listSettings } from '../../compare/settings.ts'
import { comparedProbes } from '../../compare/subject.ts'
import { type Course, type CourseLab, isStandalone, neededFor } from '../../course/course.ts'
import type { Values } from '../../course/variables.ts'
import { findKnownWords } from '../../course/vocabulary.ts'
import { buildOriginalsScript, type RawSetup } from '../../probe/setup/setup.ts'
import { buildCommandsScript, commandsOf } from '../../probe/setup/state.ts'
import { remember } from '../../runtime/remember.ts'
import { redact } from '../../secrets/redact.ts'
import { redactStored } from '../../secrets/stored.ts'
import { writeJson } from '../store/files.ts'
import { type OpenLab, slownessOf } from '../store/open-lab.ts'
import { markDismissed, readDismissed, readRemarks } from '../store/remarks.ts'
import type { Study } from '../study/study.ts'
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

/** The learner's own units that no lesson has, and that are not among the compared files of a lab. */
const reviewUnits = async (lab: CourseLab, { course, values, raw }: ReviewSource): Promise<readonly Remark[]> => {
  const compared = reviewedIn(course.labs.filter((one) => isCompared(course, one)))
  const units = listOwnUnits(raw).filter(({ path }) => !hasPlace(compared, path))
  if (units.length === 0) return []
  const [lesson, all] = await Promise.all([readWholeLesson(lab), Promise.all(course.labs.map(readWholeLesson))])
  const own = units.filter(
    (unit) => belongsTo(unit, comparedProbes(lab), lesson) && !all.some((text) => text.includes(unit.path))
  )
  const known = findKnownWords({ course, values })
  // A unit has commands, and `redact` does not know the places of passwords in commands.
  return remarkOnUnits(own, (text) => redactStored(text, known))
}

/** What the services of the needed labs store, and the lab's checks do not read. It may still add accounts there. */
const statesBelow = (course: Course, lab: CourseLab): readonly string[] =>
  reviewedIn(neededFor(course, lab)).states.filter((name) => !reviewedIn([lab]).states.includes(name))

/** Each step reads more of what is accepted, and is taken only while remarks are left. */
const reviewSettings = async (lab: CourseLab, source: ReviewSource): Promise<readonly Remark[]> => {
  const { course, values, release, raw } = source
  const reviewed = reviewedIn([lab])
  const isOwn = ([word = '', path = '']: readonly string[]): boolean =>
    hasPlace(reviewed, word === 'file' ? path : word)
  const read: typeof listSettings = (setup, mask) => listReviewed(setup.filter(isOwn), mask)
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
    facts: expectedFacts([lab])
  }
  if (findRemarks(review, ofLab).length === 0) return []

  const mayChangeIt = (other: CourseLab): boolean =>
    neededFor(course, other).includes(lab) ||
    reviewedIn([other]).files.some((file) => reviewed.files.includes(file)) ||
    statesBelow(course, other).some((state) => reviewed.states.includes(state))
  const others = course.labs.filter(
    (other) => other !== lab && isCompared(course, other) && !isStandalone(course, other) && mayChangeIt(other)
  )
  const ofOthers = await readAccepted(others)
  const accepted: Accepted = {
    setups: [...ofLab.setups, ...ofOthers.setups],
    lessonLines: (node) => [...ofLab.lessonLines(node), ...ofOthers.lessonLines(node)]
  }
  const remarks = findRemarks(review, accepted)
  const inFiles = remarks.filter(({ place, kind }) => place.startsWith('/etc/') && kind !== 'lacks')
  if (inFiles.length === 0) return remarks

  const paths = Map.groupBy(inFiles, ({ nodes }) => nodes[0] ?? nodeNames[0])
  const originals = await Promise.all(
    [...paths].map(([node, own]) => source.readOriginals(node, [...new Set(own.map(({ place }) => place))]))
  )
  return findRemarks(review, { ...accepted, originals: listSettings(originals.flat(), mask) })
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

/** The time that a service gets to answer on a fast machine, in seconds. */
const limit = 3

/** For the recording of a right setup. With it, the second look at other labs knows what this lab adds to their services. */
export const readStatesBelow = (open: OpenLab, node: NodeName, course: Course, lab: CourseLab): Promise<RawSetup> => {
  const states = statesBelow(course, lab)
  const seconds = Math.ceil(limit * slownessOf(open))
  return askNode(open, node, states.length === 0 ? '' : buildCommandsScript(commandsOf(states), seconds))
}

/** The services replicate most of what they store, so one controller is asked for that. */
const readSetup = async (open: OpenLab, reviewed: Reviewed, checker?: OpenChannels): Promise<RawSetups> => {
  const [first] = nodeNames
  const seconds = Math.ceil(limit * slownessOf(open))
  const ofOthers = { ...reviewed, states: reviewed.states.filter((name) => !isReplicated(name)) }
  const raw = await forEachNode((node) =>
    askNode(open, node, reviewScript(node === first ? reviewed : ofOthers, seconds), checker)
  )
  const replicated = raw[first].filter(([word = '']) => isReplicated(word))
  return forEachNode(async (node) => (node === first ? raw[node] : [...raw[node], ...replicated]))
}

/**
 * Adds remarks to the labs that have passed.
 * @param checker lends its open channels. It must not probe meanwhile.
 */
export const takeSecondLook = async (
  open: OpenLab,
  { course, values }: Study,
  labs: readonly CourseLab[],
  report: CheckReport,
  checker?: OpenChannels
): Promise<CheckReport> => {
  const { home, record } = open
  const passed = labs
    // A hand-in grades an exam as one lab that the course does not have.
    .filter((lab) => course.labs.some(({ id }) => id === lab.id) && isCompared(course, lab))
    .filter((lab) => report.labs.some(({ id, outcome }) => id === lab.id && outcome === 'pass'))
  if (passed.length === 0) return report
  const readOriginals: ReviewSource['readOriginals'] = (node, paths) => askNode(open, node, buildOriginalsScript(paths))
  const [raw, kept, dismissed] = await Promise.all([
    readSetup(open, reviewedIn(passed), checker),
    readRemarks(home),
    readDismissed(home)
  ])
  // A controller that has not answered would seem to lack everything.
  if (Object.values(raw).some((lines) => !lines.some(([word]) => word === 'firewall'))) return report
  const found = { ...kept }
  const shown = new Set<string>()
  const remarks = new Map<string, readonly Remark[]>()
  for (const lab of passed) {
    // Reading the right setups takes longer than the checks.
    const setup = hash('sha256', JSON.stringify([version, course.folder, raw]))
    const source = { course, values, release: record.release, raw, readOriginals }
    const own = kept[lab.id]?.setup === setup ? kept[lab.id] : undefined
    const entry = own ?? { setup, remarks: await reviewLab(lab, source).catch(withoutRemarks) }
    found[lab.id] = entry
    // Several labs have the same file.
    const fresh = entry.remarks.filter(({ id }) => !shown.has(id) && shown.add(id))
    remarks.set(lab.id, markDismissed(fresh, dismissed))
  }
  // Without the file, the next look only takes longer.
  if (passed.some(({ id }) => found[id] !== kept[id])) await writeJson(home.remarks, found).catch(() => undefined)
  return {
    ...report,
    labs: report.labs.map((lab) => (remarks.has(lab.id) ? { ...lab, remarks: remarks.get(lab.id) ?? [] } : lab))
  }
}
