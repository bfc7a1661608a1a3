// The terminal and the site give the parts of the picture the same tones.

import type { MachineWord, ServiceState } from '../../i18n/subjects/picture.ts'
import type { Picture, PictureNode, Vote } from './state.ts'

export type PictureTone = 'good' | 'bad' | 'warning' | 'quiet' | 'accent'

const machineTones: Readonly<Record<MachineWord, PictureTone>> = {
  running: 'good',
  witness: 'good',
  joining: 'warning',
  outside: 'warning',
  silent: 'bad',
  hung: 'bad',
  off: 'bad'
}

export const getMachineTone = ({ state, isBeingFenced }: PictureNode): PictureTone =>
  isBeingFenced ? 'bad' : machineTones[state]

export const serviceTones: Readonly<Record<ServiceState, PictureTone>> = {
  runs: 'good',
  writes: 'accent',
  starts: 'warning',
  standby: 'warning',
  paused: 'warning',
  notReady: 'warning',
  nonPrimary: 'bad',
  unclean: 'bad',
  hangs: 'bad',
  down: 'bad',
  unknown: 'quiet'
}

export const verdictTones: Readonly<Record<Vote['verdict'], PictureTone>> = {
  quorum: 'good',
  'no-quorum': 'bad',
  behind: 'warning'
}

export const userTones: Readonly<Record<NonNullable<Picture['users']>, PictureTone>> = {
  served: 'good',
  unserved: 'bad',
  split: 'bad',
  unknown: 'warning'
}
