// Imported lines of the journal count as progress, but say nothing about the controllers of this home. Their marks are
// kept beside the journal, so that the journal has the same text on each computer.

import * as z from 'zod'
import { readJson } from '../store/files.ts'
import type { Home } from '../store/home.ts'
import type { JournalLine } from './journal-line.ts'

/** The file lists the times of the imported lines. */
export const importedSchema = z.array(z.string())

export const addImportMarks = (
  lines: readonly JournalLine[],
  imported: readonly string[] = []
): readonly JournalLine[] => {
  if (imported.length === 0) return lines
  const times = new Set(imported)
  return lines.map((line) => (times.has(line.at) ? { ...line, isImported: true } : line))
}

export const markImported = async (home: Home, lines: readonly JournalLine[]): Promise<readonly JournalLine[]> =>
  addImportMarks(lines, await readJson(home.imported, importedSchema))
