// This module joins the files of a lab, or of the folder `experiments`, as if they were one YAML file.

import type { Problem } from '../../i18n/subjects/course-problem.ts'
import { describeUnknown } from './report-problem.ts'
import type { SourceGroup } from './sources.ts'
import { isMapping, locateValues, type Path, parseYaml, type Reading } from './yaml.ts'

export interface AssembledLab {
  /** The content is not validated yet. */
  readonly written: unknown
  /** The lab names these script files. */
  readonly scripts: readonly string[]
}

/** Scripts stand below these keys, level by level. Nothing else is searched, as a YAML alias can contain itself. */
const listsWithScripts: readonly (readonly string[])[] = [
  ['checks', 'mistakes', 'live', 'promises', 'faults', 'sequences'],
  ['experiment', 'earlier', 'healthy', 'before', 'during', 'after', 'inject', 'repair', 'steps', 'menu'],
  ['inject']
]

export const assembleLab = (source: SourceGroup): Reading<AssembledLab> => {
  const main = parseYaml(source)
  if (!main.ok) return main
  if (!isMapping(main.value)) return { ok: true, value: { written: main.value, scripts: [] } }
  const problems: Problem[] = []
  const whole = { ...main.value }
  for (const [key, part] of Object.entries(source.parts)) {
    if (key in whole) problems.push({ code: 'in-two-files', key, place: { file: part.file } })
    const reading = parseYaml(part)
    if (reading.ok) whole[key] = reading.value ?? []
    else problems.push(...reading.problems)
  }

  const scripts: string[] = []
  const readScript = (value: unknown, path: Path): unknown => {
    const file = isMapping(value) && Object.keys(value).length === 1 ? value['file'] : undefined
    if (typeof file !== 'string') return value
    scripts.push(file)
    if (!source.scripts.has(file))
      problems.push({
        ...describeUnknown('script', file, [...source.scripts.keys()]),
        place: locateValues(source).of(path)
      })
    return source.scripts.get(file)?.text
  }
  const withScripts = (entry: unknown, path: Path, [lists = [], ...deeper]: typeof listsWithScripts): unknown => {
    if (!isMapping(entry)) return entry
    const resolve = (key: string, value: unknown): unknown => {
      if (key === 'run' || key === 'undo') return readScript(value, [...path, key])
      if (!lists.includes(key)) return value
      if (!Array.isArray(value)) return withScripts(value, [...path, key], deeper)
      return value.map((inner, index) => withScripts(inner, [...path, key, index], deeper))
    }
    return Object.fromEntries(Object.entries(entry).map(([key, value]) => [key, resolve(key, value)]))
  }
  const written = withScripts(whole, [], listsWithScripts)
  return problems.length === 0 ? { ok: true, value: { written, scripts } } : { ok: false, problems }
}
