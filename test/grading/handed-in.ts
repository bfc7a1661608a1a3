import { createHash, generateKeyPairSync, type KeyObject } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { buildTopology, type NodeName, nodeNames } from '../../src/base/topology.ts'
import { version } from '../../src/base/version.ts'
import { drawValues } from '../../src/course/variables.ts'
import { toClaimedFacts } from '../../src/grading/hand-in/submit.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { type GradingContext, type Regraded, regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import { listFactsToGrade, parseRecordedFacts } from '../../src/grading/submission/evidence.ts'
import type { Submission } from '../../src/grading/submission/submission.ts'
import { en } from '../../src/i18n/en/index.ts'
import { listSectionsToJudge, nameSection, type ProbeId } from '../../src/probes/registry.ts'
import { upgradeOutput } from '../../src/probes/upgrade-output.ts'
import type { JournalEvent } from '../../src/progress/journal/journal.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { nonce, onlySections } from '../probes/recorded.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

/** Submissions made of recordings: what controllers really printed on which labs were solved. */

const prefix = '10.99'
const minute = 60_000
const begin = Date.UTC(2026, 2, 1, 8)
const at = (minutes: number): string => new Date(begin + minutes * minute).toISOString()

const recordings: readonly (readonly [string, readonly ProbeId[]])[] = [
  ['memcached', ['host', 'memcached', 'oslo']],
  ['galera', ['galera']],
  ['rabbitmq', ['rabbitmq']],
  ['pacemaker', ['corosync', 'pacemaker']],
  ['haproxy', ['clustercheck', 'haproxy', 'vip', 'keepalived']]
]
const recorded = new Map(
  recordings.flatMap(([lab]) =>
    nodeNames.map(
      (node) =>
        [
          `${lab} ${node}`,
          upgradeOutput(readFileSync(`test/fixtures/${lab}/solved.${node}.txt`, 'utf8'), nonce)
        ] as const
    )
  )
)

const hash = (text: string): string => createHash('sha256').update(text).digest('hex')

const grading: Promise<GradingContext> = loadGradingContext(
  locateHome({ QUORATE_HOME: '/nonexistent' }),
  'labs',
  en,
  'en'
).then((own) => ({
  ...own,
  now: begin + 600 * minute
}))
export const ownGradingContext = (): Promise<GradingContext> => grading

const { file, labs: allLabs } = await loadSharedCourse('labs')

/** Seeds of learners whose values are those that memcached was recorded with. */
const seeds = (function* (): Generator<string, never> {
  for (let number = 0; ; number += 1) {
    const values = drawValues(file.variables, `seed-${number}`, buildTopology(prefix))
    const { memcachedMemory, memcachedConnections, deadRetry } = values
    if (memcachedMemory === 160 && memcachedConnections === 2048 && deadRetry === 20) yield `seed-${number}`
  }
})()

/** A journal of these events, a minute each, with its chain. */
export const journalOf = (events: readonly JournalEvent[]): string => {
  let previous = '0'.repeat(64)
  return events
    .map((event, index) => {
      const line = JSON.stringify({ at: at(index), previous, ...event })
      previous = hash(line)
      return `${line}\n`
    })
    .join('')
}

/** The recorded sections that are needed to judge all labs. */
const asked = listSectionsToJudge(listFactsToGrade(allLabs))

const looksOf = (student: string): Submission['looks'] =>
  recordings.map(([lab, probes], index) => {
    const sections = asked.filter(({ probe }) => probes.includes(probe)).map(nameSection)
    const reply = (node: NodeName) => {
      const text = onlySections(recorded.get(`${lab} ${node}`) ?? '', sections)
      // Each learner's machines have ids of their own.
      const id = /^controller\d\n(?<id>[0-9a-f]{32})$/m.exec(text)?.groups?.['id']
      return { nonce, output: id === undefined ? text : text.replaceAll(id, hash(`${student} ${node}`).slice(0, 32)) }
    }
    return {
      at: at(300 + index),
      sections,
      nodes: { controller1: reply('controller1'), controller2: reply('controller2'), controller3: reply('controller3') }
    }
  })

/** A submission whose claims are what its evidence says. */
export const honest = async (
  student: string,
  change: (bare: Submission) => Submission = (bare) => bare
): Promise<Submission> => {
  const own = await grading
  const id = hash(student).slice(0, 8)
  const bare = change({
    version: 1,
    student,
    createdAt: at(320),
    quorate: version,
    course: { id: own.course.file.id, digest: own.digest },
    seed: seeds.next().value,
    lab: { id, engine: 'lxd', prefix, createdAt: at(0) },
    labs: [...own.course.labs.map((lab) => lab.id), 'drills'],
    journal: journalOf([
      { event: 'lab-created', id, engine: 'lxd', prefix },
      { event: 'opened', lab: 'memcached' },
      { event: 'hint', lab: 'memcached', task: 'install', rung: 1 },
      { event: 'answered', lab: 'concepts', question: 'replication', answer: 'a', right: false }
    ]),
    looks: looksOf(student),
    experiments: [],
    files: { controller1: [], controller2: [], controller3: [] },
    claimed: {
      points: 0,
      possible: 0,
      credit: 0,
      outcomes: {},
      facts: { controller1: {}, controller2: {}, controller3: {} }
    }
  })
  return { ...bare, claimed: await claimsOf(bare) }
}

/** The claims that fit this evidence. */
export const claimsOf = async (bare: Submission): Promise<Submission['claimed']> => {
  const { grade, report } = await regraded(bare)
  const { course } = await grading
  const labs = course.labs.filter(({ id }) => bare.labs.includes(id))
  const facts = parseRecordedFacts(bare.looks, labs, buildTopology(bare.lab.prefix))
  const { points, possible, credit } = grade
  return {
    points,
    possible,
    credit,
    outcomes: Object.fromEntries(report.labs.flatMap(({ checks }) => checks.map((one) => [one.id, one.outcome]))),
    facts: JSON.parse(
      JSON.stringify({
        controller1: toClaimedFacts(facts.controller1),
        controller2: toClaimedFacts(facts.controller2),
        controller3: toClaimedFacts(facts.controller3)
      })
    )
  }
}

export const regraded = async (submission: Submission): Promise<Regraded> =>
  regradeSubmission({ submission, key: 'key', isSigned: true }, await grading)

export const newKey = (): KeyObject => generateKeyPairSync('ed25519').privateKey
