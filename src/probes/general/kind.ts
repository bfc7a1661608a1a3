import type * as z from 'zod'
import type { ProbeContext } from '../context.ts'
import type { ErrorOutput, FactValue, ProbeSection, SectionOutput } from '../probe.ts'

/** A kind says how to find the facts of a thing, such as a file. The subject names the thing, such as its path. */
export interface Kind<Shape extends z.ZodRawShape = z.ZodRawShape> {
  readonly section: (subject: string) => ProbeSection
  readonly facts: Shape
  readonly errorOutput?: readonly ErrorOutput[]
  /** Returns undefined if the output is not understood. */
  readonly read: (output: SectionOutput, context: ProbeContext) => Readonly<Record<string, FactValue>> | undefined
}

/** Checks that `read` gives the facts of the shape. */
export const defineKind = <Shape extends z.ZodRawShape>(
  kind: Omit<Kind<Shape>, 'read'> & {
    readonly read: (output: SectionOutput, context: ProbeContext) => Found<z.infer<z.ZodObject<Shape>>> | undefined
  }
): Kind<Shape> => kind as Kind<Shape>

type Found<T> = { readonly [K in keyof T]: T[K] extends (infer Item)[] ? readonly Item[] : T[K] }
