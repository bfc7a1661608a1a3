// The advice for a damaged file of the home depends on what the file holds.

const kinds = {
  manifest: /^lab\.json$/,
  key: /^signing-key\.json$/,
  choice: /^(?:course|mirror)\.json$/,
  note: /^(?:pending|imported|importing|vm|current|dead-bmcs|sleep|state|wanted)\.json$/
} as const

export const classifyStateFile = (path: string): keyof typeof kinds | 'other' => {
  const name = path.split(/[\\/]/).at(-1) ?? ''
  return (['manifest', 'key', 'choice', 'note'] as const).find((kind) => kinds[kind].test(name)) ?? 'other'
}
