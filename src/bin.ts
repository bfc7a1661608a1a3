#!/usr/bin/env node
// An old Node has to get far enough to fetch a newer Node. So the syntax is plain, and static imports are JavaScript.
import { mkdirSync } from 'node:fs'
import module from 'node:module'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isNewEnough } from './launch/node-version.js'

const ownFolder = resolve(fileURLToPath(new URL('..', import.meta.url)))

/** Returns the user's own cache folder, for an installation to which the user may not write. */
const personalFolder = async (): Promise<string> => {
  const { locateHome } = await import('./progress/store/home.ts')
  return locateHome(process.env).cache
}

/** Caches compiled code for the next start. The cache is not in /tmp, where other users could plant code. */
const keepCompiledCode = async (): Promise<void> => {
  const { FAILED } = module.constants.compileCacheStatus
  if (module.enableCompileCache(join(ownFolder, '.cache', 'compile')).status !== FAILED) return
  module.enableCompileCache(join(await personalFolder(), 'compile'))
}

/** Returns the path of a newer Node, and fetches that Node if necessary. */
const newerNode = async (): Promise<string> => {
  const { fetchNode, getFetchedNode, hasFetchedNode } = await import('./launch/fetch-node.js')
  const { isWritable } = await import('./launch/setup-errors.js')
  if (hasFetchedNode(ownFolder)) return getFetchedNode(ownFolder)
  const folder = isWritable(ownFolder) ? ownFolder : await personalFolder()
  if (!hasFetchedNode(folder)) {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    await fetchNode(folder, await messages())
  }
  return getFetchedNode(folder)
}

const messages = async () => (await import('./launch/messages.js')).chooseMessages(process.env)

const runUnder = async (node: string): Promise<number> => {
  const { run } = await import('./launch/child.js')
  return run(node, [fileURLToPath(import.meta.url), ...process.argv.slice(2)], {})
}

if (isNewEnough(process.versions.node)) {
  await keepCompiledCode()
  const { main } = await import('./cli/main.ts')
  process.exitCode = await main(process.argv)
} else {
  const { withExplanations } = await import('./launch/setup-errors.js')
  process.exitCode = await withExplanations(ownFolder, await messages(), async () => runUnder(await newerNode()))
}
