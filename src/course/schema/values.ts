import * as z from 'zod'
import { nodeNames } from '../../base/topology.ts'
import type { Form } from '../../i18n/subjects/course-problem.ts'

/**
 * This folder has the schemas of a course's YAML files, and this file has their shared values. Unknown keys are errors.
 *
 * The descriptions are for authors. Editors show them through the JSON Schemas in `docs/schemas`, which `npm test --
 * test/authoring/new/json-schema.test.ts --project unit -u` generates from them. A schema with an `id` appears there
 * once; it has no description of its own, which would hide those of the keys that use it.
 *
 * Some schemas name a form, which stands for an error message in the catalogues (`forms`) that is clearer than zod's.
 */

export const form = (name: Form): Form => name

export const id = z
  .string()
  .regex(/^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/, form('identifier'))
  .meta({ id: 'id' })

const inEachLanguage = z
  .strictObject({ en: z.string().trim().min(1), 'zh-CN': z.string().trim().min(1) })
  .meta({ id: 'text' })

/** A plain string is shown in every language. */
export const text = z.preprocess(
  (written) => (typeof written === 'string' ? { en: written, 'zh-CN': written } : written),
  inEachLanguage
)

export const packageName = z.string().regex(/^[a-z0-9][a-z0-9+.-]+$/, form('package-name'))

export const nodeName = z.enum(nodeNames)

/** A duration such as `30s` or `2m` is converted to milliseconds. */
export const duration = z
  .string()
  .regex(/^\d+(?:ms|s|m)$/, form('duration'))
  .transform((value) => {
    const unit = { ms: 1, s: 1000, m: 60_000 }
    const amount = Number.parseInt(value, 10)
    return amount * unit[value.replace(/^\d+/, '') as keyof typeof unit]
  })
  .meta({ id: 'duration' })

/** A script of a lab is bash text. `assembleLab` has replaced `{ file: … }` with the text of that file. */
export const script = z.string(form('script')).trim().min(1).meta({ id: 'script' })

export const quorateVersion = z.string(form('version')).regex(/^\d+\.\d+\.\d+$/, form('version'))
