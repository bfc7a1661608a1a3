// npm runs this script before it packs or links this folder: for `npm pack`, `npm link` and an installation from git.
// npm also runs the script after `npm install` in a clone, where there is nothing to do.

import { lstatSync, mkdirSync, realpathSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { run } from './child.js'

const root = fileURLToPath(new URL('../..', import.meta.url))
const { env, platform, execPath } = process

/** npm packs this folder. For a link, the value is the text `null`. */
const packed = env.npm_package_resolved

/** For `npm install -g git+URL`, npm first runs `npm install -g` in a temporary clone, which links to that clone. */
const isLinkBefore = packed === 'null' && env._PACOTE_NO_PREPARE_ !== undefined

/** Removes that link. npm would unpack the package through it, into the clone that it removes afterwards. */
const removeLink = () => {
  const prefix = env.npm_config_global_prefix ?? env.npm_config_prefix ?? ''
  const place = join(prefix, platform === 'win32' ? '' : 'lib', 'node_modules', env.npm_package_name ?? '')
  if (!lstatSync(place, { throwIfNoEntry: false })?.isSymbolicLink() || realpathSync(place) !== realpathSync(root))
    return
  rmSync(place)
  mkdirSync(place)
}

if (packed !== undefined && !isLinkBefore) {
  process.exitCode = await run(execPath, ['src/launch/run.js', 'prepare'], { cwd: root })
  if (env.npm_config_global === 'true' && packed !== 'null') removeLink()
}
