import type { NodeAddresses, NodeName } from '../../base/topology.ts'
import type { KnownState } from '../../engines/engine.ts'
import type { Damage } from '../../i18n/subjects/controllers.ts'
import type { Phrase } from '../../probes/live/live-system.ts'
import type { LinkWord, Presence } from '../../probes/live/machine.ts'
import type { SystemId } from '../../probes/live/systems.ts'
import type { PowerAction } from '../host-services/servers/power.ts'

export type ServiceWord = Presence['kind'] | 'restarted' | 'installed'

export type Change =
  /** A controller has stopped answering, for a reason that the engine does not know, or it answers again. */
  | { readonly kind: 'answers'; readonly answers: boolean }
  /** The engine reports another state of a silent machine. */
  | { readonly kind: 'power'; readonly state: KnownState }
  /** Quorate saves a snapshot, so the machine is frozen for a moment. */
  | { readonly kind: 'saving' }
  | { readonly kind: 'booted' }
  | { readonly kind: 'damage'; readonly damage: Damage }
  | { readonly kind: 'link'; readonly network: keyof NodeAddresses; readonly state: LinkWord }
  | { readonly kind: 'services'; readonly services: readonly SystemId[]; readonly state: ServiceWord }
  /** A running daemon has stopped answering, or it answers again. */
  | { readonly kind: 'daemon'; readonly service: SystemId; readonly answers: boolean }
  /** The answer of a daemon has changed. */
  | {
      readonly kind: 'report'
      readonly system: SystemId
      readonly phrase: Phrase
      /** The row with this id shows the change, if that is not the row of the system. */
      readonly row?: string
      /** The text has the names of its controllers already. */
      readonly namesNodes?: true
    }
  /** A cell in one of the open lab's own rows has another text. */
  | { readonly kind: 'lab-row'; readonly title: string; readonly text: string }
  | { readonly kind: 'vip'; readonly from: readonly NodeName[]; readonly to: readonly NodeName[] }
  | { readonly kind: 'page'; readonly what: string; readonly isResolved: boolean }
  | ({ readonly kind: 'fenced' } & Pick<PowerAction, 'controller' | 'action' | 'by' | 'outcome'>)

/** An event is a change with its time, and the controllers that it is about or that reported it. */
export interface LiveEvent {
  readonly at: number
  readonly nodes: readonly NodeName[]
  readonly change: Change
}
