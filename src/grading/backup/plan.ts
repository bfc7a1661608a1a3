// This module decides what an import changes. The question and the import follow the same plan.

import { callError } from '../../base/errors.ts'
import { findRunningAttempt } from '../../progress/journal/attempts.ts'
import { importedSchema } from '../../progress/journal/imported.ts'
import { identifyLine, type JournalLine } from '../../progress/journal/journal-line.ts'
import { getEvidenceName, getHomeFileName, type ProgressFiles } from '../../progress/store/progress-files.ts'
import { parseWorkspaceId } from '../../progress/store/workspace-id.ts'
import { studentSchema } from '../submission/student.ts'
import { findSeed, hasKey, parseFile } from './file.ts'
import { type Entry, joinJournals, listEntryLines, readEntries, subtractEntries } from './join.ts'

export interface ImportPlan {
  readonly before: ProgressFiles
  readonly after: ProgressFiles
  /**
   * - `first`: This home has no work.
   * - `joins`: The home's work has the same values as the file's work, and stays.
   * - `replaces`: The home's work has other values, so its answers and results do not fit the file.
   */
  readonly kind: 'first' | 'joins' | 'replaces'
}

export const readEntriesOfFiles = (files: ProgressFiles): readonly Entry[] =>
  readEntries(files[getHomeFileName('journal')])

export const findStudentId = (files: ProgressFiles): string | undefined =>
  parseFile(files[getHomeFileName('student')], studentSchema)?.id

const isWorkOnControllers = (line: JournalLine): boolean =>
  line.event === 'solved' || (line.event === 'checked' && Object.values(line.checks).includes('pass'))

const isWork = (line: JournalLine): boolean =>
  isWorkOnControllers(line) || ['answered', 'hint', 'drill-begun', 'exam-begun', 'challenge-begun'].includes(line.event)

/**
 * Finds the lines that new controllers need in a journal with other values, as a grade looks for their creation.
 * @throws call error `import-other-values` if the controllers hold work
 */
const historyOfLab = (entries: readonly Entry[], lab: string | undefined): readonly Entry[] => {
  if (lab === undefined) return []
  const created = entries.findLastIndex(({ line }) => line.event === 'lab-created' && line.id === lab)
  const own = entries.slice(Math.max(0, created))
  if (listEntryLines(own).some(isWorkOnControllers)) throw callError('import-other-values', {})
  return own.filter(({ line }) => line.event === 'lab-created' || line.event.startsWith('snapshot-'))
}

/**
 * @param lab is the id of this home's testbed, if it has one
 * @throws call errors if the home and the file cannot be joined
 */
export const planImport = (before: ProgressFiles, file: ProgressFiles, lab?: string): ImportPlan => {
  const [all, there] = [readEntriesOfFiles(before), readEntriesOfFiles(file)]
  // If the file of the seed is lost, the first line tells whose journal it is.
  const isSame = findSeed(before) === findSeed(file) || (all.length > 0 && all[0]?.text === there[0]?.text)
  const [own, other] = [findStudentId(before), findStudentId(file)]
  if (own && other && own.toLowerCase() !== other.toLowerCase()) throw callError('import-other-student', { own, other })

  const exam = findRunningAttempt(listEntryLines(all)) ?? findRunningAttempt(listEntryLines(there))
  const isChanging = !isSame || subtractEntries(there, all).length > 0
  // An exam sets the controllers of the homework aside, and only its own start and end can do that.
  if (exam && isChanging && lab !== undefined) throw callError('import-in-exam', { exam: exam.exam.slice(0, 80) })

  const here = isSame ? all : historyOfLab(all, lab)
  const journal = joinJournals(here, there)
  if (typeof journal !== 'string') throw callError('import-exam-twice', { exam: journal.examInBoth.slice(0, 80) })

  // Without the key, the gradebook knows a history by its first line. Older controllers would add lines before it.
  const hasOtherStart = !isSame && !journal.startsWith(there[0]?.text ?? '')
  if (hasOtherStart && !hasKey(file)) throw callError('import-other-values', {})

  const kept: Record<string, string> = isSame ? { ...before } : {}
  if (!hasKey(kept)) delete kept[getHomeFileName('key')]
  if (findSeed(kept) !== findSeed(file)) delete kept[getHomeFileName('learner')]
  // A home that has lost its journal gets the history of its own controllers back.
  const isOwnPast =
    all.length === 0 && listEntryLines(there).some((line) => line.event === 'lab-created' && line.id === lab)
  const imported = new Set([
    ...(parseFile((isOwnPast ? file : kept)[getHomeFileName('imported')], importedSchema) ?? []),
    ...(isOwnPast ? [] : subtractEntries(there, here).map(({ line }) => line.at))
  ])
  // A learner who has not worked here since the export goes on at the page that was open over there.
  if (isChanging && subtractEntries(here, there).length === 0 && getHomeFileName('places') in file)
    delete kept[getHomeFileName('places')]
  // The evidence of a run belongs to its last score, and the other computer may have a later score.
  const scored = listEntryLines(readEntries(journal)).filter((line) => line.event === 'challenge-scored')
  for (const [workspace, line] of new Map(scored.map((score) => [score.workspace, score])))
    if (!here.some(({ id }) => id === identifyLine(line)))
      delete kept[getEvidenceName(parseWorkspaceId(workspace).name)]
  const after = {
    ...file,
    ...kept,
    [getHomeFileName('journal')]: journal,
    [getHomeFileName('imported')]: JSON.stringify([...imported])
  }
  return { before, after, kind: !listEntryLines(all).some(isWork) ? 'first' : isSame ? 'joins' : 'replaces' }
}

export const changesNothing = ({ before, after }: ImportPlan): boolean =>
  Object.entries(after).every(([name, text]) => name === getHomeFileName('imported') || (before[name] ?? '') === text)
