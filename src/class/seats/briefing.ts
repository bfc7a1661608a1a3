// This module tells a desk the instructor's decisions and messages. The instructor's machine keeps them, too.

import { readFile } from 'node:fs/promises'
import { environmentError } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { findAllowance } from '../../grading/gradebook/adjustments.ts'
import type { Adjustment } from '../../i18n/subjects/submission-finding.ts'
import { type Briefing, readMessages } from '../../progress/store/classroom.ts'
import { writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { type ClassAttempt, isSettled, readClassAttempt } from '../exam/attempt.ts'
import { computeOfferEnd, countSittings, findOffer } from '../exam/clock.ts'
import { deskHome } from '../names.ts'
import { type ClassMember, locateFetchedDesk, type OpenClass } from '../store.ts'
import { putFiles } from './home-copy.ts'
import type { SeatOnMachine } from './seat.ts'
import { buildSessionCall, outdated } from './session-script.ts'

type Desk = Pick<SeatOnMachine, 'run'>

/** Shows a text in each of the learner's terminals. @throws environment error `class-desk-outdated` */
export const tellTerminals = async (desk: Desk, text: string): Promise<void> => {
  const call = buildSessionCall('tell', [deskHome.uiDrawing])
  const printed = await desk.run(call, { stdin: `${stripControl(text)}\n`, seconds: 30 })
  if (printed.trim() === outdated) throw environmentError('class-desk-outdated', {})
}

/** sshd names the terminal of a login in the title of its process. A desk also has a terminal for its console. */
export const isLoggedIn = async (desk: Desk): Promise<boolean> =>
  (await desk.run("grep -lsa '^sshd.*@pts/' /proc/[0-9]*/cmdline || true", { seconds: 20 })) !== ''

const putMessages = async (desk: Desk, copy: Home): Promise<void> => {
  const content = await readFile(copy.messages).catch(() => undefined)
  if (content !== undefined) await putFiles(desk, [[deskHome.messages, content]])
}

/** @returns whether the desk has the message. A stopped desk gets the message when it is opened. */
export const sendMessage = async (
  open: OpenClass,
  seat: SeatOnMachine,
  learner: ClassMember,
  text: string,
  shown = text
): Promise<boolean> => {
  const copy = locateFetchedDesk(open.home, learner)
  await writeJson(copy.messages, [...(await readMessages(copy)), { at: new Date().toISOString(), text }])
  if ((await seat.deskState()) !== 'running') return false
  await putMessages(seat, copy)
  await tellTerminals(seat, shown)
  return true
}

const describeReopening = (exam: string, attempt: ClassAttempt): Briefing['reopened'] => {
  const offer = findOffer(attempt)
  const reopening = offer ?? (isSettled(attempt) ? undefined : attempt.reopenings?.at(-1))
  if (reopening === undefined) return undefined
  const until = new Date(computeOfferEnd(reopening)).toISOString()
  return { exam, sitting: countSittings(attempt) + (offer ? 1 : 0), minutes: reopening.minutes, until }
}

export const buildBriefing = async (
  { home }: OpenClass,
  learner: ClassMember,
  own: readonly Adjustment[]
): Promise<Briefing> => {
  const { extraMinutes = 0, due = [] } = findAllowance(own) ?? {}
  const { exam } = learner.seat
  const attempt = exam === undefined ? undefined : await readClassAttempt(home, learner, exam)
  return {
    student: learner.student,
    exam,
    reopened: exam !== undefined && attempt !== undefined ? describeReopening(exam, attempt) : undefined,
    extraMinutes: Math.max(extraMinutes, attempt?.extraMinutes ?? 0),
    due: Object.fromEntries(due),
    excused: own.flatMap((one) => (one.kind === 'excused' ? one.lab : []))
  }
}

/** Gives a running desk its rules and its messages. `own` has the adjustments of this learner. */
export const briefDesk = async (
  open: OpenClass,
  desk: Desk,
  learner: ClassMember,
  own: readonly Adjustment[],
  more: Pick<Briefing, 'isRebuilding'> = {}
): Promise<void> => {
  // The cache may still have labs or hints that the course of the desks has lost.
  await desk.run(`rm -f ${deskHome.cache}/course-*`)
  const briefing = { ...(await buildBriefing(open, learner, own)), ...more }
  await putFiles(desk, [[deskHome.briefing, Buffer.from(JSON.stringify(briefing))]])
  await putMessages(desk, locateFetchedDesk(open.home, learner))
}
