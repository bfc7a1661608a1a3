// What a learner was asked at the hand-in, so that later edits of the course can be told from the learner's mistakes.

import type { CourseFile, VariableDefinition } from '../../course/schema/course.ts'
import { isNumeric, type Values } from '../../course/variables.ts'
import type { Grade } from '../../score/grade.ts'
import { drawnValue, type Submission } from './submission.ts'

type Asked = NonNullable<Submission['asked']>
type Variables = CourseFile['variables']

export const recordAsked = (variables: Variables, values: Values, grade: Grade): Asked => {
  const asked: Asked = { values: {}, passwordLengths: {}, items: [] }
  for (const [name, definition] of Object.entries(variables)) {
    const value = drawnValue.safeParse(values[name]).data
    if (definition.kind === 'password') asked.passwordLengths[name] = definition.length
    else if (definition.kind !== 'mysql-hash' && value !== undefined) asked.values[name] = value
  }
  for (const { id, kind, task, points, possible, credit } of grade.labs.flatMap(({ items }) => items))
    asked.items.push({ id, kind, points, possible, credit, ...(task && { task }) })
  return asked
}

/** A definition that draws the learner's value again. Undefined where the file does not have that value. */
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

/** The variables as the learner had them. Those that the file does not tell are `unknown`, and stay as they are today. */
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
