import type { NodeName } from '../../base/topology.ts'
import type { Locale } from '../../i18n/locales.ts'
import type { ServiceState } from '../../i18n/subjects/picture.ts'
import type { ProbeContext } from '../context.ts'
import type { SectionOutput } from '../probe.ts'
import type { Shell } from '../shell.ts'

/** A value fills a text. Lists are for names such as `rabbit@controller1`, which a narrow window shortens. */
type Value = string | number | boolean | readonly string[]

/** A phrase is the key of a text with its values, so that events can be compared and said in any language. */
export interface Phrase {
  readonly key: string
  readonly [value: string]: Value
}

/** The words are the name and the texts of a system in one language. A table has one text for each state. */
export interface Words {
  readonly name: string
  readonly [key: string]: string | Readonly<Record<string, string>> | ((values: never) => string)
}

export type Translated<W> = {
  readonly [K in keyof W]: W[K] extends (values: infer V) => string
    ? (values: V) => string
    : W[K] extends string
      ? string
      : { readonly [State in keyof W[K]]: string }
}

/** Puts a phrase into words; `list` joins names. */
export const sayPhrase = (
  words: Words,
  { key, ...values }: Phrase,
  list: (names: readonly string[]) => string
): string => {
  const text = words[key]
  if (typeof text === 'object') return text[String(values['state'])] ?? ''
  if (typeof text !== 'function') return text ?? ''
  const filling = Object.entries(values).map(([name, value]) => [name, typeof value === 'object' ? list(value) : value])
  // The type of each phrase says that its values fit.
  return text(Object.fromEntries(filling) as never)
}

type Filling<V> = { readonly [K in keyof V]: string extends V[K] ? string | readonly string[] : V[K] }

export type PhraseOf<W> = {
  [K in keyof W & string]: W[K] extends (values: infer V) => string
    ? { readonly key: K } & Filling<V>
    : W[K] extends string
      ? { readonly key: K }
      : { readonly key: K; readonly state: keyof W[K] & string }
}[keyof W & string]

/** A cell of the table shows a system on one controller. A plain text is the same in every language. */
export interface Cell<Text = string | Phrase> {
  readonly tone: 'good' | 'bad' | 'warning' | 'quiet'
  readonly text: Text
}

export const good = <const Text>(text: Text): Cell<Text> => ({ text, tone: 'good' })
export const bad = <const Text>(text: Text): Cell<Text> => ({ text, tone: 'bad' })
export const warning = <const Text>(text: Text): Cell<Text> => ({ text, tone: 'warning' })
export const quiet = <const Text>(text: Text): Cell<Text> => ({ text, tone: 'quiet' })

/** The daemon runs, but did not answer in time, or the parser did not understand the answer. */
export type Unanswered = 'silent' | 'unclear'

export interface Query<Answer extends object = object> {
  /** The query is repeated after `every` seconds soon after a change, and after `calm` seconds otherwise. */
  readonly every: number
  readonly calm: number
  /** This shell text has to limit its own time. */
  readonly script: Shell
  /** Returns undefined for output that it does not understand. */
  read(section: SectionOutput, context: ProbeContext): Answer | Unanswered | undefined
}

type Queries = Readonly<Record<string, Query>>

/** This object has the answers that were understood, by query. */
type Found<Q extends Queries> = { readonly [K in keyof Q]: Extract<ReturnType<Q[K]['read']>, object> | undefined }

/** The members of a cluster report such changes about each other. */
export interface ClusterChange<Text = Phrase> {
  /** The change is about the controllers with these names. */
  readonly nodes: readonly string[]
  readonly phrase: Text
  /** The row with this id shows the change. The default is the row of the system. */
  readonly row?: string
  /** The text has the names of these controllers already. */
  readonly namesNodes?: true
}

/** A system can have additional rows, such as a row for a resource of Pacemaker. */
export interface ClusterRow<Text = string | Phrase> {
  readonly id: string
  readonly title: string
  readonly rank: number
  /** With `isSilent`, the controller does not answer, so the cell is only the view of the other controllers. */
  cell(node: NodeName, isSilent: boolean): Cell<Text> | undefined
}

/** This part is for a system in which every member knows the state of the whole cluster. */
interface ClusterPart<Q extends Queries, View, P> {
  /** The answer to this query has the state of the cluster. */
  readonly query: keyof Q & string
  /** Returns undefined if the controller is not a member. */
  view(found: Found<Q>): View | undefined
  /** Members with quorum are believed before others. */
  isQuorate(view: View): boolean
  cell(view: View, node: NodeName): Cell<string | P>
  rows(view: View): readonly ClusterRow<string | P>[]
  changes(before: View, after: View): readonly ClusterChange<P>[]
}

/** A member counts these votes. */
export interface Count {
  readonly votes: number
  readonly expected?: number
  /** The value is undefined while the daemon contradicts itself, as Corosync does during a change of its members. */
  readonly hasQuorum: boolean | undefined
  /** The member hears this many members, with itself. A quorum device has a vote, but is no member. */
  readonly members: number
  /** Of two counts that have a member in common, the count with the higher ring is the newer count. */
  readonly ring?: number
}

/** A daemon adds these facts to the picture of the cluster. The lists have names of controllers. */
export interface PictureFacts {
  readonly count?: Count
  /** This flag is true if the learner has made a cluster of this daemon. Debian's packages start a single node. */
  readonly isSetUp?: boolean
  /** A daemon that gives no state counts as running. */
  readonly state?: ServiceState
  /** New connections go to these databases. `line` has the proxy, the server and the status, as HAProxy lists them. */
  readonly writers?: readonly { readonly node: string; readonly line: string }[]
  /** This member waits for the fencing of these lost members. */
  readonly awaitedFencing?: readonly string[]
  readonly offline?: readonly string[]
  /** This object has the result of the last attempt to fence each member. */
  readonly lastFencing?: Readonly<Record<string, string>>
  readonly resources?: readonly { readonly name: string; readonly nodes: readonly string[] }[]
}

/** This type defines the part of a system in the live view. */
interface Definition<W extends Words, Q extends Queries, View, P = PhraseOf<W>> {
  readonly words: Readonly<Record<Locale, Translated<W>>> & { readonly en: W }
  /** This number is the position of the system's row. Systems are in the order of the course. */
  readonly row: number
  /** Rows with a lower rank stay when there is not enough room for all. */
  readonly rank: number
  readonly units: readonly string[]
  readonly processes: readonly string[]
  /** This argument distinguishes the daemon from other programs with the same process name. */
  readonly argument?: string
  /** This shell text prints a few characters with built-in commands only. A change triggers the queries at once. */
  readonly sign?: string
  readonly movesVip?: true
  /** The first query decides whether the daemon counts as answering. */
  readonly queries: Q
  /** Returns false for an answer that only refuses to answer. */
  answers?(found: Found<Q>): boolean
  /** Makes the cell of a controller whose daemon has answered. By default, the cell says that the daemon runs. */
  cell?(found: Found<Q>, node: NodeName): Cell<string | P> | 'refuses' | 'unclear'
  changes?(before: Found<Q>, after: Found<Q>): readonly P[]
  readonly cluster?: ClusterPart<Q, View, P>
  picture?(found: Found<Q>, node: NodeName): PictureFacts | undefined
}

export interface LiveSystem extends Omit<Definition<Words, Queries, object, Phrase>, 'words'> {
  readonly words: Readonly<Record<Locale, Words>>
}

/** Checks the live part of a system and infers its types. */
export const defineLive = <W extends Words, Q extends Queries, View extends object = never>(
  system: Definition<W, Q, View>
): Definition<W, Q, View> => system
