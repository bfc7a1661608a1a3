import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'

/** Copies the built-in course up to `galera`, without drills. The program reads that in a fraction of the time of the whole. */
export const copyFirstLabs = (folder: string): void => {
  const names = readdirSync('labs')
    .filter((name) => /^0[1-5]-/.test(name))
    .sort()
  for (const name of [...names, 'experiments']) cpSync(join('labs', name), join(folder, name), { recursive: true })
  const { id, title, variables } = parse(readFileSync('labs/course.yaml', 'utf8'))
  const labs = names.map((name) => name.slice('01-'.length))
  writeFileSync(join(folder, 'course.yaml'), stringify({ id, title, labs, variables }))
}
