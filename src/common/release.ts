/** The releases of Debian that controllers can run, each with the code name that its mirrors use. */
export const codeNames = { 12: 'bookworm', 13: 'trixie' } as const
export type Release = keyof typeof codeNames

export const releases: readonly Release[] = [12, 13]

/** The releases as they are written on a command line. */
export const releaseNames: readonly `${Release}`[] = ['12', '13']

export const parseRelease = (name: `${Release}`): Release => (name === '12' ? 12 : 13)

/** The release of a new lab, unless its course or its user chooses another. */
export const defaultRelease: Release = 13
