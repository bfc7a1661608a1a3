// This module places the tracks of a timeline on the time line below the picture of a failure.

import { findWorstSign } from '../../render/picture/failure.ts'
import type { Timeline, Track } from './timeline.ts'

/** This many seconds before the fault are shown. */
const lead = 3

export const findFirstSecond = ({ marks }: Timeline): number =>
  Math.max(0, Math.floor((marks.fault ?? 0) / 1000) - lead)

/** Joins tracks into one row of signs, from just before the fault on. The worst answer of each second counts. */
export const joinTracks = (timeline: Timeline, tracks: readonly Track[]): string => {
  const first = findFirstSecond(timeline)
  const end = Math.max(first, ...tracks.map(({ seconds }) => seconds.length / 2))
  return Array.from({ length: end - first }, (_, index) =>
    findWorstSign(tracks.map(({ seconds }) => seconds[2 * (first + index)] ?? ' '))
  ).join('')
}

export const placeCursor = (timeline: Timeline, at: number): number => at / 1000 - findFirstSecond(timeline)
