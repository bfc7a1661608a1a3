import { pause } from '../../base/pause.ts'
import type { Messages } from '../../i18n/messages.ts'
import { findRunningAttempt } from '../../progress/journal/attempts.ts'
import { readJournal } from '../../progress/journal/journal.ts'
import { readBriefing } from '../../progress/store/classroom.ts'
import type { Home } from '../../progress/store/home.ts'
import { findExamNotice, findPresentExam } from '../../progress/study/schedule.ts'
import { openStudy } from '../../progress/study/study.ts'

/** Gives a shell the warnings of a running exam, and its end. @throws Interrupted */
export const followExam = async (
  { home, courseFolder, messages }: { readonly home: Home; readonly courseFolder: string; readonly messages: Messages },
  tell: (text: string) => void,
  signal: AbortSignal
): Promise<void> => {
  if (findRunningAttempt(await readJournal(home)) === undefined) return
  const study = await openStudy(home, courseFolder)
  for (let last: string | undefined; study.exam !== undefined; await pause(1000, signal)) {
    // The instructor may give extra time meanwhile.
    const state = findPresentExam({ ...study, briefing: study.briefing && (await readBriefing(home)) }, Date.now())
    const notice = findExamNotice(state, messages)
    if (notice !== undefined && notice.key !== last) tell(notice.text)
    if (state?.kind !== 'running') return
    last = notice?.key
  }
}
