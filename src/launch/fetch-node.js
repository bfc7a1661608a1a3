// This module fetches a newer Node through npm if the installed Node is too old.

import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { findNodePackage, isNewEnough, minimumNode } from './node-version.js'
import { runNpm } from './npm.js'
import { replaceFolder } from './replace-folder.js'
import { SetupFailed } from './setup-errors.js'

const fromNpm = findNodePackage(process.platform, process.arch)

/** The fetched Node has this path, relative to the folder that it was fetched to. */
const home = `.cache/node/${fromNpm?.version}`

/** Returns the path of the fetched `node`, whether or not it is there yet. @param {string} folder */
export const getFetchedNode = (folder) => join(folder, home, fromNpm?.program ?? '')

/** @param {string} folder */
export const hasFetchedNode = (folder) => fromNpm !== undefined && existsSync(getFetchedNode(folder))

/**
 * @param {string} folder
 * @param {import('./messages.js').Messages} messages
 */
export const fetchNode = async (folder, messages) => {
  const { node } = process.versions
  const has = isNewEnough(node) ? messages.withoutTypeScript(node) : node
  if (fromNpm === undefined) {
    const platform = `${process.platform}-${process.arch}`
    throw new SetupFailed(3, messages.noNode({ has, needs: minimumNode, platform }))
  }
  const { name, version, program } = fromNpm
  await replaceFolder(folder, home, async (aside) => {
    process.stderr.write(`${messages.fetchingNode({ has, needs: minimumNode, brings: version, folder })}\n`)
    const made = `${aside}/node`
    const argv = ['install', `${name}@${version}`, '--prefix', made, '--no-save', '--no-package-lock']
    await runNpm(argv, { folder, environment: process.env, messages })
    // Node for Linux needs the library libatomic, which a small installation lacks.
    const trial = spawnSync(join(folder, made, program), ['--version'], { stdio: ['ignore', 'ignore', 'inherit'] })
    if (trial.status !== 0) throw new SetupFailed(3, messages.nodeDoesNotStart)
    return made
  })
}
