// This module compares the words of settings from two testbeds, whose learners have drawn different values.

import { remember } from '../../base/remember.ts'
import type { Values } from '../../course/variables.ts'

export type Words = readonly string[]

/** Case seldom matters, and MariaDB treats `-` and `_` as the same character. */
export const normalizeSetting = (text: string): string => text.toLowerCase().replace(/(?<=\w)-(?=\w)/g, '_')

export const removeSpace = (text: string): string => text.replace(/\s+/g, '')

/** Drops quotes, the sign between a name and its value, and the dash of a list in YAML. */
export const splitWords = (text: string): Words =>
  text
    .replace(/^- /, '')
    .split(/:?(?:[\s="'`]+|$)/)
    .filter(Boolean)

/** An address is one part, so that its numbers are not taken for drawn numbers. */
const splitAtNumbers = (word: string): readonly string[] => word.split(/(\d+(?:\.\d+){3}|\d+)/)

/** A file may have a drawn number in another unit, such as days in seconds. */
const unitFactors = [1, 60, 1000, 1024, 3600, 86_400]

/** @returns a test whether a normalized word of the other testbed is the learner's word, apart from drawn values */
export const createWordComparer = (theirs: Values, own: Values): ((right: string, word: string) => boolean) => {
  const pairs = Object.entries(theirs).flatMap(([name, drawn]) =>
    drawn === own[name] ? [] : [[drawn, own[name]] as const]
  )
  const texts = pairs.flatMap(([drawn, other]) =>
    typeof drawn === 'string' ? [[normalizeSetting(drawn), normalizeSetting(String(other))] as const] : []
  )
  const isSameNumber = (right: number, found: number): boolean =>
    pairs.some(
      ([drawn, other]) =>
        typeof drawn === 'number' &&
        unitFactors.some((factor) => drawn * factor === right && Number(other) * factor === found)
    )
  const variantsOf = remember(
    (right: string) => texts.flatMap(([drawn, other]) => (right.includes(drawn) ? right.replaceAll(drawn, other) : [])),
    String
  )
  const partsOf = remember(splitAtNumbers, String)
  return (right, word) => {
    if (right === word || variantsOf(right).includes(word)) return true
    const parts = partsOf(right)
    if (parts.length === 1) return false
    const found = partsOf(word)
    return (
      parts.length === found.length &&
      parts.every((part, at) => part === found[at] || (at % 2 === 1 && isSameNumber(Number(part), Number(found[at]))))
    )
  }
}
