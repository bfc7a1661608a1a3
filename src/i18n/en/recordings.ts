import type { RecordingFault, StatusCounts } from '../subjects/proofs.ts'

/** These texts are for `verify --record` and `verify --replay`. */
export const recordings = {
  question: (count: number) =>
    `${count === 1 ? 'One state has' : `${count} states have`} to be recorded. Three new controllers are created for that; your own are not touched. Go on?`,
  title: (lab: string, release: number) => `${lab} on Debian ${release}`,
  fault: (fault: RecordingFault) =>
    fault.kind === 'stale'
      ? `the recording is stale${fault.awaitsSolved ? ' until the solved state has passed again' : ''}. Changed: ${fault.changed.join(', ')}`
      : { missing: 'not recorded', edited: 'the recording was edited or is damaged' }[fault.kind],
  carried: 'carried',
  counts: ({ fresh, oldExplanations, carried, stale }: StatusCounts) =>
    `Recordings: ${fresh} fresh${oldExplanations === 0 ? '' : ` (${oldExplanations} with old explanations)`}, ${carried} carried${stale === 0 ? '' : `, ${stale} stale`}.${carried === 0 ? '' : " A carried recording tests the checks, but is no proof of today's course."}`,
  recordWith: (command: string) => `Record what is missing or stale: ${command}`,
  readWith: (command: string) => `See what a learner would read: ${command}`,
  refused: (name: string) =>
    `${name}: the recording is refused, because its replay gives another verdict than the live run. Try again; if it happens again, please report it.`,
  together: (names: string) => `Recorded together with: ${names}. The checks that fail for those are left out.`
} as const

export const recordingsErrors = {
  'state-unknown': (p: { lab: string; name: string; nearest: string | undefined }) => ({
    message: `The lab ${p.lab} has no mistake or route «${p.name}».${p.nearest === undefined ? '' : ` Did you mean ${p.nearest}?`}`,
    fix: `List them: quorate verify --replay ${p.lab}. The other states are start, solved, start-again and solved-again.`
  }),
  'state-not-on-release': (p: { name: string; release: number }) => ({
    message: `${p.name} is not part of the proof on Debian ${p.release}.`,
    fix: 'Choose the other release with --release, and leave out --short.'
  }),
  'release-without-recording': (_: Record<string, never>) => ({
    message: 'The option --release chooses recordings. A proof on your own controllers uses the release that they run.',
    fix: 'Add --record or --replay, or leave out --release.'
  })
} as const
