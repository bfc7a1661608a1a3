import type * as z from 'zod'
import type { Locale } from '../i18n/locales.ts'
import type { ProbeContext } from './context.ts'
import type { LiveSystem } from './live/live-system.ts'
import type {
  ErrorOutput,
  Facts,
  FactValue,
  HealthSign,
  OptionGroup,
  ProbeSection,
  ProbeWords,
  SectionOutput,
  Transition
} from './probe.ts'

/** This type is a probe without its own types, for code that treats all probes alike. */
export interface AnyProbe {
  readonly id: string
  readonly words: Readonly<Record<Locale, ProbeWords>>
  readonly files?: readonly string[]
  readonly onSomeNodes?: { readonly dependencies: readonly string[] }
  readonly health?: HealthSign
  readonly transitions?: readonly Transition[]
  readonly errorOutput?: readonly ErrorOutput[]
  readonly options?: readonly OptionGroup[]
  readonly live?: LiveSystem
  readonly sections: Readonly<Record<string, ProbeSection>>
  readonly facts: Readonly<Record<string, z.ZodRawShape>>
  readonly absentWithout?: readonly string[]
  readonly absenceShownBy: string
  readonly parse: (sections: Readonly<Record<string, SectionOutput>>, context: ProbeContext) => Facts<KnownFacts>
}

/** The key is the name of the fact without the probe's id. */
export type KnownFacts = Readonly<Record<string, FactValue>>
