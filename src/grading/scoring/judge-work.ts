// This module grades one work of a submission from its evidence: the homework, or an exam.

import { buildTopology, mapNodes } from '../../base/topology.ts'
import { createExplainer } from '../../checks/causes/explainer.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import { reportLabs } from '../../checks/judge/report.ts'
import { type CourseLab, getWrittenPoints, isExperiment, listCheckFacts } from '../../course/course.ts'
import { deriveDrillSeed } from '../../course/grading/exam.ts'
import { listGradedLabs, listGradedParts, selectParts } from '../../course/grading/parts.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { listProbes } from '../../probes/registry.ts'
import { gradeChallenges } from '../../progress/score/challenges.ts'
import { gradeDrills } from '../../progress/score/drills.ts'
import { computeGrade } from '../../progress/score/grade.ts'
import { dropLeftOutItems, listChangedItems, reportOpenItems } from '../edits/open-items.ts'
import { applyTodaysIds, findFormerId } from '../edits/renames.ts'
import { getLabId, listUnchecked } from '../finding.ts'
import { addSubmittedErrorOutput } from '../submission/error-output.ts'
import { wasAsked } from '../submission/evidence.ts'
import { type Submission, splitByWorkspace } from '../submission/submission.ts'
import { judgeChallenges, listJudgedResults, reportUnprovedChallenges } from './challenges.ts'
import { listAnsweringMachines, reportWrongFacts, reportWrongMachines } from './doubts.ts'
import { restoreSubmittedChecks } from './earlier-checks.ts'
import type { GradingContext } from './grading-context.ts'
import { judgeEvidence } from './judge-evidence.ts'
import { reportRebuilds } from './rebuilt.ts'
import { isChangedByUpdate, reportEarlierChecks } from './versions.ts'
import type { Work } from './works.ts'

/** A check that the course has dropped needs no verdict, unless it blocks another check. */
const isDropped = (labs: readonly CourseLab[], report: CheckReport, id: string): boolean =>
  labs.some((lab) =>
    lab.checks.some((check) => `${lab.id}.${check.id}` === id && check.points === 0 && getWrittenPoints(check) > 0)
  ) && !report.labs.some(({ checks }) => checks.some(({ blockedBy }) => blockedBy === id))

/** A check without any evidence was not in the learner's version of the course. Another finding reports that case. */
const wasTried = ({ experiments, looks }: Submission, labs: readonly CourseLab[], id: string): boolean => {
  const check = labs.flatMap((lab) => lab.checks.filter((one) => `${lab.id}.${one.id}` === id))[0]
  if (check === undefined || isExperiment(check)) return experiments.some((one) => one.check === id)
  return listProbes(listCheckFacts(check)).every((probe) => wasAsked(probe, looks))
}

const judgeWorkspace = async (work: Work, grading: GradingContext, isEdited: boolean) => {
  const { submission, course } = work
  const isSameCourse = submission.course.digest === grading.digest
  const topology = buildTopology(submission.lab.prefix)
  const current = listGradedLabs(course).filter(({ id }) => submission.labs.includes(id))
  // A learner who had the instructor's course cannot have run an earlier version of a check.
  const submitted = isSameCourse ? current : current.map((lab) => restoreSubmittedChecks(lab, submission))
  const { values, facts, experiments, open, ...judged } = await judgeEvidence(work, submitted, grading, isEdited)
  const raw = mapNodes((node) => submission.files[node].map(({ path, text }) => ['file', path, '', text]))
  const explain = createExplainer({ labs: submitted, topology, values, raw, withoutSecrets: String })
  const report = explain(addSubmittedErrorOutput(judged.report, submission.witnesses))
  const machines = listAnsweringMachines(facts)
  const unchecked = listUnchecked(report).filter(
    (id) => wasTried({ ...submission, experiments }, submitted, id) && !isDropped(submitted, report, id)
  )
  const findings = [
    ...judged.findings,
    ...reportWrongMachines(machines, topology),
    ...reportWrongFacts(submission, submitted, facts, isSameCourse)
  ]
  return { current, submitted, values, open, results: report.labs, machines, unchecked, findings }
}

/** @param at is the start of the hand-in. @param isEdited is true if the learner had another version of the course */
export const judgeWork = async (original: Work, grading: GradingContext, isEdited: boolean, at: string) => {
  const { course, decisions, valuesKey } = original
  const renamed = applyTodaysIds(original, { course, drills: grading.drills, isEdited, decisions })
  const { journal } = renamed
  // An exam is handed in as a whole, even if the instructor has added a lab to it since.
  const names =
    course.exam && renamed.submission.labs.length > 0 ? [...course.exam.labs, 'drills'] : renamed.submission.labs
  const submission = { ...renamed.submission, labs: [...new Set([...renamed.submission.labs, ...names])] }
  const work = { ...original, ...renamed, submission }
  const workspaces = await Promise.all(
    splitByWorkspace(submission).map((own) => judgeWorkspace({ ...work, submission: own }, grading, isEdited))
  )
  const all = <Key extends Exclude<keyof (typeof workspaces)[number], 'values'>>(key: Key) =>
    workspaces.flatMap((workspace): readonly (typeof workspace)[Key][number][] => workspace[key])
  const [current, open, unchecked] = [all('current'), all('open'), all('unchecked')]
  const [report, values] = [reportLabs(all('results'), 0), workspaces[0]?.values ?? {}]
  const parts = selectParts(listGradedParts(course), names)
  const handedIn = parts.map(({ id }) => id)
  // The journal has the answers of all labs.
  const counted = journal.filter((line) => line.event !== 'answered' || handedIn.includes(line.lab))
  const rules = { course, allowance: grading.allowance, journal: counted }
  const judgedRuns = judgeChallenges(course, submission.seed, journal, submission.challenges)
  const challenges = gradeChallenges(rules, parts, judgedRuns)
  const drills = gradeDrills(rules, parts, {
    drills: grading.drills,
    seed: deriveDrillSeed(submission.seed, valuesKey),
    recordings: submission.drills ?? [],
    findFormerId: (drill) => findFormerId(renamed, 'drill', `drills.${drill}`).replace('drills.', '')
  })
  const grade = computeGrade({
    ...rules,
    parts: listGradedParts(course),
    labs: course.labs.map((lab) => dropLeftOutItems(lab, open)),
    others: [...challenges, ...drills.credits],
    values,
    keptVerdicts: new Map(open.flatMap(({ id, wasRight }) => (wasRight === undefined ? [] : [[id, wasRight]]))),
    report,
    at
  })
  const repeated = submission.experiments.flatMap(({ check, wasRepeated }) => (wasRepeated ? check : []))
  const findings: readonly SubmissionFinding[] = [
    ...all('findings'),
    ...(unchecked.length > 0 ? [{ code: 'incomplete', checks: unchecked } as const] : []),
    ...(repeated.length > 0 ? [{ code: 'second-try', checks: repeated } as const] : []),
    ...drills.findings,
    ...reportEarlierChecks(current, all('submitted')),
    ...reportUnprovedChallenges(journal, challenges),
    ...reportRebuilds(journal, submission.lab.id, current, grade),
    ...renamed.findings,
    ...reportOpenItems(
      open,
      decisions,
      // A lab that the file lacks was added to the exam by the instructor.
      (item) =>
        renamed.submission.labs.includes(getLabId(item.id)) && isChangedByUpdate(item, submission, grading.unedited)
    )
  ]
  const ofHandIn = grade.labs.filter(({ id }) => handedIn.includes(id))
  return {
    exam: course.exam?.id,
    handedIn,
    values,
    report,
    grade,
    findings,
    machines: all('machines'),
    challenges: listJudgedResults(course, journal, judgedRuns),
    changedItems: isEdited ? listChangedItems(work, ofHandIn) : [],
    isAsHandedIn: !renamed.hasRenames && open.length === 0
  }
}
