/** The tests of these projects of Vitest use real controllers. */
const onControllers = ['smoke', 'e2e']

interface TestArguments {
  /** Vitest gets these arguments. */
  readonly extra: readonly string[]
  readonly mayInstall: boolean
  readonly needsEngine: boolean
  readonly needsBrowser: boolean
}

/** Reads the arguments of `npm test` and `npm run test:full`. The `projects` run unless `--project` names others. */
export const readTestArguments = (
  typed: readonly string[],
  projects: readonly string[],
  environment: NodeJS.ProcessEnv
): TestArguments => {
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
