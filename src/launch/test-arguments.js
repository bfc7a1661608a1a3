/** The tests of these projects of Vitest use real controllers. */
const onControllers = ['smoke', 'e2e']

/**
 * Reads the arguments of `npm test` and `npm run test:full`. `extra` has the arguments for Vitest.
 * @param {readonly string[]} typed
 * @param {readonly string[]} projects those that run unless `--project` names others
 * @param {NodeJS.ProcessEnv} environment
 * @returns {{ extra: string[], mayInstall: boolean, needsEngine: boolean, needsBrowser: boolean }}
 */
export const readTestArguments = (typed, projects, environment) => {
  const own = typed.filter((word) => word !== '--yes' && word !== '-y')
  const named = own.flatMap((word, index) =>
    own[index - 1] === '--project' ? word : (/^--project=(.*)/.exec(word)?.[1] ?? [])
  )
  const chosen = named.length > 0 ? named : projects
  // The unit tests are two projects of Vitest.
  const added = [...(named.length > 0 ? [] : projects), ...(chosen.includes('unit') ? ['isolated'] : [])]
  return {
    extra: [...added.map((project) => `--project=${project}`), ...own],
    // In `npm test --yes`, npm removes the option from the arguments, and sets `npm_config_yes` instead.
    mayInstall: own.length < typed.length || environment.npm_config_yes === 'true' || environment.CI === 'true',
    needsEngine: chosen.some((project) => onControllers.includes(project)),
    needsBrowser: chosen.includes('browser') || chosen.includes('e2e')
  }
}
