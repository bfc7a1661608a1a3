import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import { Interrupted, internalError } from '../../base/errors.ts'
import type { Locale } from '../../i18n/messages.ts'
import type { Credit } from '../../progress/score/grade.ts'
import type { EditDecision } from '../finding.ts'
import { makeFileId, makeIdsDistinct } from './decisions.ts'
import type { Inputs } from './inputs.ts'
import type { FileContent, SubmissionResult } from './intake.ts'

export interface PoolOptions {
  /** This file starts Quorate. Worker threads run it with the hidden command `grade-worker`. */
  readonly program: string
  readonly courseFolder: string
  readonly locale: Locale
  /** A brief result leaves out why checks failed, because those reasons take most of the time and memory. */
  readonly isBrief: boolean
  readonly edits?: readonly EditDecision[]
}

export interface GradingTask {
  readonly file: string
  readonly content: FileContent
  readonly edits: PoolOptions['edits']
}

/** A thread needs about 100 MB. */
const maxWorkers = 2

/** With more files, the results need so much memory that only one thread grades. */
const maxFilesAtFullSpeed = 300

/** One file, or the start of a thread, gets this many milliseconds. An ordinary file takes a thousandth of that. */
const limit = 60_000

/** The limit leaves room for the longest journal. A thread that exceeds it is ended, and its file is refused. */
const memory = { maxOldGenerationSizeMb: 384, maxYoungGenerationSizeMb: 16 }

/** Grades files in a few threads, which save time. A file that hangs or exhausts the memory ends only its thread. */
export const gradeFilesInPool = async (
  { files, read }: Inputs,
  pool: PoolOptions,
  signal: AbortSignal,
  onDone: (done: number) => void
): Promise<readonly SubmissionResult[]> => {
  const taken: SubmissionResult[] = []
  const share = shareCredits()
  let next = 0
  let done = 0
  const work = async (): Promise<void> => {
    let worker: Worker | undefined
    await using cleanup = new AsyncDisposableStack()
    cleanup.defer(async () => void (await worker?.terminate()))
    for (let index = next++; index < files.length; index = next++) {
      if (signal.aborted) throw new Interrupted()
      const file = files[index] ?? ''
      worker ??= await startWorker(pool, signal)
      const content = await read(file)
      const answer = await ask(worker, { file, content, edits: pool.edits }, signal)
      if (answer === undefined) {
        await worker.terminate()
        worker = undefined
      }
      const result: SubmissionResult = (answer && share(answer)) ?? {
        file,
        kind: 'refused',
        finding: { code: 'refused', why: 'too-costly' }
      }
      taken[index] = content instanceof Uint8Array ? { ...result, fileId: makeFileId(file, content) } : result
      done += 1
      onDone(done)
    }
  }
  const workers = Math.min(files.length, availableParallelism(), files.length > maxFilesAtFullSpeed ? 1 : maxWorkers)
  await Promise.all(Array.from({ length: workers }, work))
  return makeIdsDistinct(taken)
}

/** Keeps equal results of a check only once, because a class of 2,000 students has half a million results. */
const shareCredits = (): ((taken: SubmissionResult) => SubmissionResult) => {
  const known = new Map<string, Credit>()
  const shared = (credit: Credit): Credit => known.getOrInsert(JSON.stringify(credit), credit)
  return (taken) => {
    if (taken.kind === 'refused') return taken
    const { regraded } = taken
    const labs = regraded.grade.labs.map((lab) => ({ ...lab, items: lab.items.map(shared) }))
    return { ...taken, regraded: { ...regraded, grade: { ...regraded.grade, labs } } }
  }
}

/** Starts a thread and waits until it is ready. @throws Interrupted, or a defect if the thread does not start */
const startWorker = async (
  { program, courseFolder, locale, isBrief }: PoolOptions,
  signal: AbortSignal
): Promise<Worker> => {
  const worker = new Worker(program, {
    argv: ['grade-worker', '--course', courseFolder, '--lang', locale, ...(isBrief ? ['--brief'] : [])],
    resourceLimits: memory
  })
  // The call below reports the error. Without a listener, the error would end the program.
  worker.on('error', () => undefined)
  try {
    await answerOf(worker, signal)
    return worker
  } catch (error) {
    await worker.terminate()
    throw error instanceof Interrupted ? error : internalError('a thread to grade in does not start', error)
  }
}

/** Grades a file in a thread. @returns undefined if the thread fails or takes too long @throws Interrupted */
const ask = async (worker: Worker, task: GradingTask, signal: AbortSignal): Promise<SubmissionResult | undefined> => {
  worker.postMessage(task)
  try {
    return await answerOf(worker, signal)
  } catch (error) {
    if (error instanceof Interrupted) throw error
    return undefined
  }
}

/** Waits for the next message of a thread. Rejects if the thread fails or reaches the time limit. */
const answerOf = async (worker: Worker, signal: AbortSignal): Promise<SubmissionResult | undefined> => {
  const over = new AbortController()
  using _timer = setTimeout(() => over.abort(), limit)
  try {
    const [message]: (SubmissionResult | undefined)[] = await once(worker, 'message', {
      signal: AbortSignal.any([signal, over.signal])
    })
    return message
  } catch (error) {
    throw signal.aborted ? new Interrupted() : error
  }
}
