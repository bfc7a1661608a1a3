import * as z from 'zod'
import { commonSchema, drillSchema } from '../../course/drills/schema.ts'
import { commandsSchema, courseSchema } from '../../course/schema/course.ts'
import { diagnosesSchema } from '../../course/schema/diagnosis.ts'
import { experimentsSchema } from '../../course/schema/experiments.ts'
import { labSchema } from '../../course/schema/lab.ts'
import { kinds } from '../../probes/general/kinds.ts'
import { type FactType, facts } from '../../probes/registry.ts'

/** Editors use these schemas to complete and explain the files of a course. */
export const jsonSchemas = {
  course: courseSchema,
  lab: labSchema,
  diagnoses: diagnosesSchema,
  commands: commandsSchema,
  drill: drillSchema,
  drills: commonSchema,
  experiments: experimentsSchema
}

/** Converts a schema to JSON text in draft 7, which editors support best. */
export const toJsonSchema = (schema: z.ZodType): string => {
  const made = z.toJSONSchema(schema, {
    target: 'draft-7',
    io: 'input',
    override: ({ jsonSchema }) => {
      if (jsonSchema.id === 'text') allowPlainText(jsonSchema)
      if (jsonSchema.id === 'script') Object.assign(jsonSchema, scriptOrFile)
      // A script with a description repeats the type, which would refuse the file.
      if (jsonSchema.type === 'string' && JSON.stringify(jsonSchema.allOf ?? '').includes('/script"'))
        delete jsonSchema.type
      if (jsonSchema.id !== 'expectation') return
      // The zod schema accepts any name; editors should offer the existing facts.
      delete jsonSchema.propertyNames
      jsonSchema.minProperties = 1
      jsonSchema.additionalProperties = false
      jsonSchema.patternProperties = { ...generalFacts }
      jsonSchema.properties = Object.fromEntries(
        [...facts].map(([key, { name, type }]) => [key, factSchema(name.en, type)])
      )
    }
  })
  return `${JSON.stringify(made, null, 1)}\n`
}

const matcher = { $ref: '#/definitions/matcher' }

const allowPlainText = (text: z.core.JSONSchema.BaseSchema): void => {
  Object.assign(text, { type: ['object', 'string'] })
}

const scriptOrFile = {
  type: ['string', 'object'],
  properties: {
    file: { type: 'string', pattern: String.raw`^scripts/[^/]+\.sh$`, description: 'A file in the folder of the lab' }
  },
  required: ['file'],
  additionalProperties: false
}

const generalFacts = Object.fromEntries(
  Object.entries(kinds).flatMap(([name, { facts }]) => {
    const thing = name === 'command' ? String.raw`(run|(run|command)\([\s\S]+\))` : String.raw`${name}\(.+\)`
    const patternOf = (names: readonly string[]): string => String.raw`^${thing}\.(${names.join('|')})$`
    const withWords = Object.entries(facts).flatMap(([fact, schema]) =>
      schema instanceof z.ZodEnum
        ? [[patternOf([fact]), { description: schema.options.join(', '), anyOf: [{ enum: schema.options }, matcher] }]]
        : []
    )
    return [[patternOf(Object.keys(facts)), matcher], ...withWords]
  })
)

const factSchema = (name: string, type: FactType) => ({
  description: `${name} (${typeText(type)})`,
  ...(type.kind === 'word' ? { anyOf: [{ enum: [...type.words] }, matcher] } : { allOf: [matcher] })
})

const typeText = (type: FactType): string => {
  if (type.kind === 'list') return `list: ${typeText(type.of)}`
  return type.kind === 'word' ? type.words.join(', ') : type.kind
}
