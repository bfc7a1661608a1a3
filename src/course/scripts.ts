import { join } from 'node:path'
import { callError } from '../base/errors.ts'
import { stripEscapes } from '../base/text/control.ts'
import type { Locale } from '../i18n/locales.ts'
import { type CourseLab, isOfQuestions } from './course.ts'
import { listFolderNames } from './load/files.ts'

export interface TaskScript {
  readonly task: string
  readonly file: string
}

const scriptName = /^\d\d-(?<task>[a-z0-9-]+)\.sh$/

/** Reads the task from a script's name, `NN-<task>.sh`. */
export const parseScriptTask = (name: string): string | undefined => scriptName.exec(name)?.groups?.['task']

const scriptsIn = async (folder: string): Promise<ReadonlyMap<string, string>> =>
  new Map(
    listFolderNames(folder).flatMap((name) => {
      const task = parseScriptTask(name)
      return task === undefined ? [] : [[task, join(folder, name)] as const]
    })
  )

export const scriptFolders = {
  solution: (lab: Pick<CourseLab, 'folder'>): string => join(lab.folder, 'solution'),
  mistakes: (lab: Pick<CourseLab, 'folder'>): string => join(lab.folder, 'mistakes'),
  routes: (lab: Pick<CourseLab, 'folder'>): string => join(lab.folder, 'routes'),
  route: (lab: Pick<CourseLab, 'folder'>, name: string): string => join(lab.folder, 'routes', name)
} as const

/**
 * Lists the scripts of the reference solution, one for each task. A route's scripts replace the scripts of the same
 * tasks. Labs without checks have no scripts.
 * @throws call error `script-absent`
 */
export const listSolutionScripts = async (lab: CourseLab, route?: string): Promise<readonly TaskScript[]> => {
  if (isOfQuestions(lab)) return []
  const folder = scriptFolders.solution(lab)
  const reference = await scriptsIn(folder)
  const other = route === undefined ? undefined : await scriptsIn(scriptFolders.route(lab, route))
  return lab.tasks.map(({ id }) => {
    const file = other?.get(id) ?? reference.get(id)
    if (file === undefined) throw callError('script-absent', { file: join(folder, `NN-${id}.sh`) })
    return { task: id, file }
  })
}

export const getMistakeScript = (lab: Pick<CourseLab, 'folder'>, name: string): string =>
  join(scriptFolders.mistakes(lab), `${name}.sh`)

/**
 * Prepares a mistake's script for a reader: drops the preamble, and keeps the first comment in one language. A line `#
 * zh-CN: …` translates that comment.
 */
export const presentScript = (script: string, locale: Locale): string =>
  stripEscapes(script)
    .replace(/\r|^(?:#!.*|# shellcheck .*|set -\w+(?: pipefail)?)[\r\n]+/gm, '')
    .replace(/^((?:# .*\n)*?)# zh-CN: (.*\n)/, locale === 'zh-CN' ? '# $2' : '$1')
    .trim()
