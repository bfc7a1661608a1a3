// This module says where the course in use comes from.

import { basename, dirname, resolve } from 'node:path'
import { isInDesk } from '../../base/desk.ts'
import { stripControl } from '../../base/text/control.ts'
import type { Messages } from '../../i18n/messages.ts'
import { builtInFolder } from './built-in.ts'

/** Resolves a course that a person has named by its folder, by its `course.yaml`, or as `built-in`. */
export const resolveCourseFolder = (typed: string): string =>
  typed === 'built-in' ? builtInFolder : resolve(basename(typed) === 'course.yaml' ? dirname(typed) : typed)

/** Finds the folder of an instructor's course as the learner knows it, which is outside a virtual machine. */
export const findOwnCourseFolder = (folder: string): string | undefined =>
  resolve(folder) === builtInFolder ? undefined : stripControl(process.env['QUORATE_COURSE_SOURCE'] || resolve(folder))

export const describeSource = (folder: string, { course: { sources } }: Messages): string =>
  findOwnCourseFolder(folder) ?? (isInDesk() ? sources.ofClass : sources.builtIn)
