import { basename, join } from 'node:path'
import { readText } from '../../base/files/read-text.ts'
import { codeKinds, parseCodeInfo } from '../../base/text/code-kind.ts'
import { findNearest } from '../../base/text/nearest.ts'
import type { SourceLocation } from '../../i18n/subjects/course-problem.ts'
import { fillGaps } from '../lesson/gaps.ts'
import { instructionForms } from '../lesson/instructions.ts'
import { findCodeBlocks, splitLessonLines } from '../lesson/lesson.ts'
import { parseSteps } from '../lesson/lesson-steps.ts'
import { describeUnknown, type ReportProblem } from '../load/report-problem.ts'
import { locateValues, readYaml } from '../load/yaml.ts'
import { commandsSchema } from '../schema/course.ts'
import { listCreatedFiles, listInvocations, shellBuiltins } from './commands.ts'
import { parseScript } from './shell.ts'

/** Reads the commands that `commands.yaml` declares. The list is empty if the file does not exist. */
export const readKnownCommands = async (folder: string, report: ReportProblem): Promise<readonly string[]> => {
  const file = join(folder, 'commands.yaml')
  const text = await readText(file).catch(() => undefined)
  if (text === undefined) return []
  const reading = readYaml({ file, text }, commandsSchema)
  if (!reading.ok) {
    for (const { place, ...detail } of reading.problems) report(place, detail)
    return []
  }
  const places = locateValues({ file, text })
  const known: string[] = []
  for (const [name, commands] of Object.entries(reading.value)) {
    for (const [index, command] of commands.entries()) {
      if (known.includes(command)) report(places.of([name, index]), { code: 'duplicate', of: 'command', id: command })
      known.push(command)
    }
  }
  return known
}

/** Checks the code blocks of a lesson: each has a known kind, and commands to type exist. */
export const lintCode = (markdown: string, commands: readonly string[], file: string, report: ReportProblem): void => {
  const known = [...shellBuiltins, ...commands]
  for (const { info, text, line } of findCodeBlocks(markdown)) {
    const place: SourceLocation = { file, line, column: 1 }
    const kind = parseCodeInfo(info)?.kind
    if (kind === undefined) {
      const near = findNearest(info, codeKinds)
      const meant = info === '' || near === undefined ? {} : { nearest: near }
      report(place, { code: 'code-kind', found: info.slice(0, 80), legal: codeKinds, ...meant })
    }
    if (kind !== 'sh' && kind !== 'host') continue
    const script = parseScript(fillGaps(text))
    // Later blocks can run functions and files that this block creates.
    const files = listCreatedFiles(script)
    known.push(...script.functions, ...files, ...files.map((path) => path.replace(/^\/usr\/local\/s?bin\//, '')))
    const here = kind === 'host' ? ['quorate', ...known] : known
    for (const { name, line: within } of listInvocations(script)) {
      if (!here.includes(name)) report({ ...place, line: line + 1 + within }, describeUnknown('command', name, here))
    }
  }
}

/** @param other is the name of the lesson that `verify --lesson` follows */
export const lintInstructions = (
  { file, text }: { readonly file: string; readonly text: string },
  other: string,
  report: ReportProblem
): void => {
  if (basename(file) !== other) {
    for (const [index, { instruction }] of splitLessonLines(text).entries()) {
      if (instruction === 'begins')
        report({ file, line: index + 1, column: 1 }, { code: 'instruction-in-translation', other })
    }
    return
  }
  const { malformed, withoutBlock } = parseSteps(text)
  for (const line of malformed) report({ file, line, column: 1 }, { code: 'instruction', forms: instructionForms })
  for (const line of withoutBlock) report({ file, line, column: 1 }, { code: 'instruction-without-block' })
}

/** Checks that both languages have the same code. Diagrams may differ, because they contain words. */
export const lintSameCode = (
  first: { readonly file: string; readonly text: string },
  second: { readonly file: string; readonly text: string },
  report: ReportProblem
): void => {
  const others = findCodeBlocks(first.text)
  for (const [index, block] of findCodeBlocks(second.text).entries()) {
    const other = others[index]
    if (other === undefined || (other.info === block.info && (block.info === 'diagram' || other.text === block.text)))
      continue
    const of = other.info === block.info ? 'text' : 'kind'
    const place = { file: second.file, line: block.line, column: 1 }
    report(place, { code: 'code-differs', of, other: basename(first.file), line: other.line })
  }
}
