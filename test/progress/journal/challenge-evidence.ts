// The evidence of challenges of memcached, made of what real controllers have printed.

import { expect } from 'vitest'
import { buildTopology, mapNodes } from '../../../src/base/topology.ts'
import type { ChallengeKind } from '../../../src/course/challenge/kinds.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { readSubmission } from '../../../src/grading/gradebook/intake.ts'
import { listFactsToGrade } from '../../../src/grading/submission/evidence.ts'
import { listSectionsToJudge, nameSection } from '../../../src/probes/registry.ts'
import { getValuesKey } from '../../../src/progress/journal/challenges.ts'
import type { JournalEvent } from '../../../src/progress/journal/journal.ts'
import { writeChallengeEvidence } from '../../../src/progress/store/evidence.ts'
import type { Home } from '../../../src/progress/store/home.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { createChallengeEvidence } from '../../../src/testbed/checking/evidence.ts'
import { nonce, onlySections, untouched } from '../../probes/recorded.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { passed, scored, wholeRun } from './challenge-runs.ts'

const course = await loadSharedCourse('labs')
const lab = requireCourseLab(course, 'memcached')

/** A hand-in in which all checks of memcached pass. */
const solved = readSubmission('test/fixtures/released/submission-0.9.0.quorate') ?? expect.unreachable()
const { prefix } = solved.lab
const wanted = drawValues(course.file.variables, solved.seed, buildTopology(prefix))

const valuesOf = (seed: string, id: string, kind: ChallengeKind) =>
  drawValues(course.file.variables, seed, buildTopology(prefix), getValuesKey({ id, lab: lab.id, kind }))

/** The first name that leads to the values of that hand-in. */
const findName = (valuesWith: (name: string) => ReturnType<typeof valuesOf>): string => {
  for (let number = 0; ; number += 1) {
    const values = valuesWith(`n-${number}`)
    if (['memcachedMemory', 'memcachedConnections', 'deadRetry'].every((name) => values[name] === wanted[name]))
      return `n-${number}`
  }
}

/** The learner of these runs needs this seed. */
export const seed = findName((name) => valuesOf(name, '', 'repair'))
const ids = { build: findName((name) => valuesOf(seed, name, 'build')), repair: 'repair' }

const sections = listSectionsToJudge(listFactsToGrade([lab])).map(nameSection)
const broken = {
  at: new Date().toISOString(),
  sections,
  nodes: mapNodes((node) => ({ nonce, output: onlySections(untouched(node), sections) }))
}

/** The lines of a run that was passed after these events. */
export const passedRun = (kind: ChallengeKind, ...events: JournalEvent[]): JournalEvent[] =>
  wholeRun(ids[kind], lab.id, kind, ...events, scored(...lab.checks.map(({ id }) => id)), passed)

export const writeEvidence = (home: Home, kind: ChallengeKind): Promise<void> =>
  writeChallengeEvidence(home, {
    ...createChallengeEvidence(ids[kind], lab, { course, prefix, values: valuesOf(seed, ids[kind], kind) }),
    start: kind === 'repair' ? [broken] : undefined,
    quorate: solved.quorate,
    looks: solved.looks,
    experiments: solved.experiments
  })
