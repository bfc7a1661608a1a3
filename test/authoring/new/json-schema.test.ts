import { describe, expect, it } from 'vitest'
import { jsonSchemas, toJsonSchema } from '../../../src/authoring/new/json-schema.ts'

describe('the JSON Schemas in docs/schemas', () => {
  it.each(Object.entries(jsonSchemas))('say of %s what Quorate reads', async (name, schema) => {
    await expect(toJsonSchema(schema)).toMatchFileSnapshot(`../../../docs/schemas/${name}.json`)
  })
})
