import * as z from 'zod'
import { challengeKinds, helpSteps } from '../../course/challenge/kinds.ts'

const outcome = z.enum(['pass', 'fail', 'not-yet', 'blocked', 'error'])
const outcomeNames = new Set<unknown>(outcome.options)

/** `z.record` would copy each of the many thousand outcomes of a long journal. */
const outcomesSchema = z.custom<Record<string, z.infer<typeof outcome>>>(
  (value) =>
    value instanceof Object && !Array.isArray(value) && Object.values(value).every((name) => outcomeNames.has(name))
)

/** The schema is built with the first line that is read, because building it is a tenth of a short command. */
const eventSchema = z.lazy(() =>
  z.discriminatedUnion('event', [
    z.object({ event: z.literal('lab-created'), id: z.string(), engine: z.string(), prefix: z.string() }),
    z.object({ event: z.literal('lab-destroyed'), id: z.string() }),
    z.object({ event: z.literal('opened'), lab: z.string() }),
    z.object({
      event: z.literal('checked'),
      lab: z.string(),
      outcome,
      points: z.number(),
      possible: z.number(),
      checks: outcomesSchema,
      /** The checks of these tasks ran on the files of the reference solution, and earned nothing. */
      solved: z.array(z.string()).optional(),
      /** The hand-in or grade that ran these checks began at this time. The results describe the state of that time. */
      startedAt: z.iso.datetime().optional(),
      /** The hand-in was interrupted before it had saved the controllers, so the results describe this later time. */
      savedAt: z.iso.datetime().optional(),
      /** `class grade` ran these checks on a copy, so the time of this line says nothing about the learner. */
      isByInstructor: z.literal(true).optional()
    }),
    z.object({ event: z.literal('passed'), lab: z.string() }),
    z.object({
      event: z.literal('hint'),
      lab: z.string(),
      task: z.string(),
      rung: z.int().min(1).max(3),
      /** An instructor has asked for this hint on the learner's screen. */
      isFree: z.literal(true).optional()
    }),
    z.object({
      event: z.literal('answered'),
      lab: z.string(),
      question: z.string(),
      answer: z.string(),
      right: z.boolean(),
      /** This key has hashes of the texts that the learner saw, the choices in `answer`'s order, and the numbers. */
      asked: z
        .object({
          text: z.string(),
          choices: z.array(z.string()).max(100).optional(),
          values: z.record(z.string(), z.number()).optional()
        })
        .optional()
    }),
    /**
     * The reference solution did a task on the testbed with the id `controllers`. The task earns nothing in the states
     * that hold this work. `upgradeJournal` adds that id to the lines that `solve` wrote before version 0.14.0.
     */
    z.object({ event: z.literal('solved'), lab: z.string(), task: z.string(), controllers: z.string().optional() }),
    /** The reference solution did a task at no cost. */
    z.object({ event: z.literal('rebuilt'), lab: z.string(), task: z.string(), controllers: z.string() }),
    z.object({ event: z.literal('went-to'), lab: z.string() }),
    z.object({ event: z.literal('drill-begun'), drill: z.string(), run: z.string(), isPractice: z.boolean() }),
    z.object({
      event: z.literal('drill-ended'),
      drill: z.string(),
      run: z.string(),
      score: z.number(),
      /** The digest covers the recording, without the learner's notes. */
      digest: z.string(),
      /** A false alarm is practice. Version 0.8.0 and earlier did not mark them, so those runs keep counting. */
      isFalseAlarm: z.literal(true).optional()
    }),
    z.object({
      event: z.literal('exam-begun'),
      exam: z.string(),
      /** These minutes affect only the learner's clock. The grade uses the instructor's adjustments. */
      extraMinutes: z.number().optional(),
      /** Version 0.9.0 began a challenge with this line. `upgradeJournal` rewrites it. */
      challenge: z.object({ lab: z.string(), kind: z.enum(challengeKinds), mistakes: z.array(z.string()) }).optional()
    }),
    z.object({
      event: z.literal('challenge-begun'),
      lab: z.string(),
      kind: z.enum(challengeKinds),
      /** Only a build of one task has this key. */
      task: z.string().optional(),
      /** A repair has these mistakes, in the form that `sealMistake` returns. */
      mistakes: z.array(z.string()),
      /** The run began before Quorate kept the evidence of challenges. */
      isUnrecorded: z.literal(true).optional()
    }),
    /** Better evidence, in which these checks pass, has replaced the evidence of a challenge. */
    z.object({
      event: z.literal('challenge-scored'),
      passing: z.array(z.string()),
      /** This hash identifies the checks that have judged the evidence. */
      judgedBy: z.string(),
      /** The controllers were in that state at this time. The key is set if a hand-in found the state later. */
      reachedAt: z.iso.datetime().optional()
    }),
    z.object({ event: z.literal('challenge-left') }),
    z.object({
      event: z.literal('challenge-help'),
      kind: z.enum([...helpSteps, 'lesson', 'hint']),
      /** The form is `<lab>.<check>`. Version 0.10.0 gave a lesson's hint or all causes, and named no check. */
      check: z.string().optional(),
      /** An instructor has asked for this help on the learner's screen. */
      isFree: z.literal(true).optional(),
      /** The learner has agreed that this cause of a repair leaves the run without points. */
      endsPoints: z.literal(true).optional()
    }),
    z.object({ event: z.literal('challenge-passed') }),
    /** The repairs of an exam begin with these mistakes, in the form that `sealMistake` returns. */
    z.object({ event: z.literal('mistakes-planted'), mistakes: z.array(z.string()) }),
    /** The controllers are saved for the grade. In a class, the instructor's copy has the instructor's own times. */
    z.object({
      event: z.literal('exam-stopped'),
      exam: z.string(),
      begunAt: z.iso.datetime().optional(),
      endsAt: z.iso.datetime().optional(),
      /** In the instructor's copy, this key says when the work ended, if that was before this line. */
      stoppedAt: z.iso.datetime().optional(),
      /** In the instructor's copy, this key says that the desk did not deliver its files at the end. */
      isPartial: z.literal(true).optional(),
      /** When the time of an exam is over, its desk writes the extra time that it knew of. */
      extraMinutes: z.number().optional()
    }),
    /** The learner is back at the homework. */
    z.object({ event: z.literal('exam-ended'), exam: z.string() }),
    z.object({ event: z.literal('snapshot-saved'), name: z.string() }),
    z.object({ event: z.literal('snapshot-restored'), name: z.string() }),
    z.object({ event: z.literal('snapshot-deleted'), name: z.string() })
  ])
)

/** An event belongs to the open workspace, unless the event names another workspace. */
export type JournalEvent = z.infer<typeof eventSchema> & { readonly workspace?: string | undefined }

/** Lines from versions without workspaces name no workspace. These lines are the common past of all homework. */
const headSchema = z.object({ at: z.string(), previous: z.string(), workspace: z.string().optional() })

/** A line is an event with its time and the hash of the previous line. */
export type JournalLine = z.infer<typeof headSchema> &
  z.infer<typeof eventSchema> & {
    /** The line was written with other controllers than the controllers of this home. */
    readonly isImported?: true
  }

/** An intersection of the two schemas would take twice as long. @throws for a value that is no line */
export const parseLine = (value: unknown): JournalLine => ({ ...headSchema.parse(value), ...eventSchema.parse(value) })

/** Returns a text that identifies a line in all copies of a journal, even after an import has moved the line. */
export const identifyLine = (line: JournalLine): string => {
  // The adoption of a lost testbed writes this line again, and an import can turn a run into practice.
  if (line.event === 'lab-created') return `${line.event} ${line.id}`
  if (line.event === 'drill-begun') return `${line.event} ${line.run}`
  const { previous: _, isImported: __, ...content } = line
  return JSON.stringify(Object.entries(content).sort(([first], [second]) => first.localeCompare(second)))
}

/** Equal results in a journal share the object of their checks, and a long journal has thousands of results. */
const passedChecks = new WeakMap<object, string[]>()

export const listPassedChecks = ({ checks }: Extract<JournalLine, { event: 'checked' }>): string[] =>
  passedChecks.getOrInsertComputed(checks, () => Object.keys(checks).filter((id) => checks[id] === 'pass'))
