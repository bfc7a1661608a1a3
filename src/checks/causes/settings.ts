// This module reads a controller's setup as single settings, so that two different right setups can be compared.

import { dirname } from 'node:path/posix'
import type { RawSetup } from '../../probes/setup/setup.ts'
import { listFiles, readDescription } from './description.ts'
import { type Line, readLines } from './lines.ts'
import { readXmlLines } from './pacemaker-lines.ts'

export interface Setting extends Line {
  /** The place is the path of a file, or the name of a state such as `grants`. */
  readonly place: string
  /** A setting has the same effect in each file of one scope, such as `/etc/mysql`. */
  readonly scope: string
}

export const getFileScope = (path: string): string =>
  /^\/etc\/(?!default\/|systemd\/)[^/]+(?=\/)/.exec(path)?.[0] ?? (dirname(path).endsWith('.d') ? dirname(path) : path)

/** On a slow machine, solutions write longer time limits for database clients. */
const isSetting = ({ section, text }: Line): boolean =>
  !/^(?:[[<]|[}"]$)/.test(text) && !(section === '[client]' && text.includes('timeout'))

/** Gives each option of a variable such as `ARGS="--a=1 --b"` its own line, so order and line breaks do not matter. */
const splitOptions = (text: string): string =>
  text.replace(/^(\w+)=("[\s\\]*--[^"]*"|'\s*--[^']*'|--(?:\\\n|.)*)/gm, (_, name: string, options: string) =>
    [name, ...options.replace(/\\\n|^["']|["']$/g, ' ').split(/\s(?=--)/)].join('\n  ')
  )

/** These states are the same on every engine, whatever else is installed. */
export const comparedStates: readonly string[] = ['grants', 'broker', 'limits', 'identity']

/** A healthy cluster has each compared state on all nodes, except `limits`, which can be set on one broker. */
export const isReplicated = (state: string): boolean => comparedStates.includes(state) && state !== 'limits'

export const listSettings = (raw: RawSetup, withoutSecrets: (text: string) => string): readonly Setting[] => {
  // Scripts are no settings, and neither are the results of exercises in root's home.
  const files = listFiles(raw, withoutSecrets).filter(
    ({ path, text }) => /^\/(?!root\/|usr\/local\/s?bin\/)/.test(path) && !text.startsWith('#!')
  )
  const description = readDescription(
    raw.filter(([word = '']) => comparedStates.includes(word)),
    withoutSecrets
  )
  return [
    ...files.flatMap(({ path, text }) => {
      const lines = readXmlLines(path, text) ?? readLines(splitOptions(text)).filter(isSetting)
      return lines.map((line) => ({ ...line, place: path, scope: getFileScope(path) }))
    }),
    ...Object.entries(description).flatMap(([place, lines]) =>
      // Each learner has other passwords.
      lines.map((line) => ({ place, scope: place, section: '', heading: '', text: line.replace(/ \[hash \w+\]/g, '') }))
    )
  ]
}
