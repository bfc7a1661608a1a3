// This module records the values that a learner was given, so that a later edit of a variable changes no grade.

import * as z from 'zod'
import { plainTextSchema } from '../base/text/plain-text.ts'
import type { CourseFile, VariableDefinition } from './schema/course.ts'
import { isNumeric, type Values } from './variables.ts'

type Variables = CourseFile['variables']

/** Only the values of variables that are no secrets are recorded. */
const drawnValue = z.union([z.number(), plainTextSchema(1000)])

const variableName = z.string().regex(/^[a-z][A-Za-z0-9]*$/)

export const askedValuesSchema = z.strictObject({
  values: z.record(variableName, drawnValue),
  /** The seed and the length together give the password. */
  passwordLengths: z.record(variableName, z.int().min(8).max(64))
})
type Asked = z.infer<typeof askedValuesSchema>

export const recordValues = (variables: Variables, values: Values): Asked => {
  const asked: Asked = { values: {}, passwordLengths: {} }
  for (const [name, definition] of Object.entries(variables)) {
    const value = drawnValue.safeParse(values[name]).data
    if (definition.kind === 'password') asked.passwordLengths[name] = definition.length
    else if (definition.kind !== 'mysql-hash' && value !== undefined) asked.values[name] = value
  }
  return asked
}

/** Returns a definition that draws the learner's value again, or undefined if that value was not recorded. */
const restoreVariable = (name: string, today: VariableDefinition, asked?: Asked): VariableDefinition | undefined => {
  if (today.kind === 'mysql-hash') return today
  if (today.kind === 'password') {
    const length = asked && Object.hasOwn(asked.passwordLengths, name) ? asked.passwordLengths[name] : undefined
    return length === undefined ? undefined : { ...today, length }
  }
  const value = asked && Object.hasOwn(asked.values, name) ? asked.values[name] : undefined
  if (typeof value === 'number') return { kind: 'choice', of: [value] }
  return value === undefined || isNumeric(today) ? undefined : { kind: 'choice', of: [value] }
}

/** Restores the variables as the learner had them. Unrecorded variables are `unknown`, and keep today's form. */
export const restoreVariables = (today: Variables, asked: Asked | undefined) => {
  const restored = Object.entries(today).map(([name, definition]) => ({
    name,
    definition,
    original: restoreVariable(name, definition, asked)
  }))
  return {
    variables: Object.fromEntries(restored.map(({ name, definition, original }) => [name, original ?? definition])),
    unknown: restored.flatMap(({ name, original }) => (original === undefined ? name : []))
  }
}
