/** What a machine lacks for the tests on real controllers, in words. */
export interface EngineNeeds {
  /** Problems that Quorate cannot fix for this user. */
  readonly obstacles: readonly string[]
  /** What Quorate would install, start or download. */
  readonly installs: readonly string[]
  /** The engine runs and has the image: `installs` would only remove warnings. */
  readonly isUsable?: boolean
}

/** Whether the tests that need an engine run, run after an installation, are skipped or fail. */
export type EngineVerdict =
  { readonly kind: 'run' | 'install' } | { readonly kind: 'skip' | 'fail'; readonly reason: string }

/** A machine without an engine skips the tests. CI must not be green for not having looked, so there they fail. */
export const engineVerdict = (
  { obstacles, installs, isUsable }: EngineNeeds,
  { mayInstall, isCi }: { readonly mayInstall: boolean; readonly isCi: boolean }
): EngineVerdict => {
  const without = (...lines: readonly string[]): EngineVerdict => ({
    kind: isCi ? 'fail' : 'skip',
    reason: lines.join('\n')
  })
  if (obstacles.length > 0)
    return without('No engine can run controllers here:', ...obstacles.map((one) => `  - ${one}`))
  if (installs.length === 0) return { kind: 'run' }
  if (mayInstall) return { kind: 'install' }
  if (isUsable) return { kind: 'run' }
  return without(
    'They need these changes to your machine, which were not allowed:',
    ...installs.map((one) => `  - ${one}`),
    'To allow them: npm test -- --yes'
  )
}
