// The learner's desk and the instructor reach the engine of a learner in a class through this module.

import { callError, environmentError, QuorateError } from '../../base/errors.ts'
import { formatGiB, gibibyte, rateSpace } from '../amounts.ts'
import type { Belonging, Controllers, DoctorFinding, Engine, Shell, TestbedIdentity } from '../engine.ts'
import { type EngineTarget, LxdClient } from './client.ts'
import { LxdControllers } from './controllers.ts'
import { EngineRefusal, EngineUnreachable } from './errors.ts'
import { readPoolSpace } from './pool.ts'
import { buildRecipe } from './template.ts'

/** The gate makes controllers from its own template, whichever template is named. */
const anyRecipe = async () => buildRecipe('0')

/** These controllers are never replaced by copies, because the gate allows no copies (docs/decisions/020-gate.md). */
class ClassControllers extends LxdControllers {
  readonly #client: LxdClient

  constructor(client: LxdClient, identity: TestbedIdentity) {
    super(client, identity, anyRecipe)
    this.#client = client
    const { restore } = this.snapshots
    this.snapshots.restore = (node, key) =>
      restore(node, key).catch((error: unknown) => {
        if (!(error instanceof QuorateError && error.code === 'engine-refused')) throw error
        const detail = error.cause instanceof Error ? error.cause.message : ''
        throw environmentError('class-restore-refused', { node, detail }, error)
      })
  }

  /** Bash saves each command at once, for `class history`. */
  override openShell(...[node, size, environment = {}]: Parameters<Controllers['openShell']>): Promise<Shell> {
    const PROMPT_COMMAND = `${environment['PROMPT_COMMAND'] ?? ':'}; history -a`
    return super.openShell(node, size, { ...environment, PROMPT_COMMAND })
  }

  override withIdentity(identity: TestbedIdentity): Controllers {
    return new ClassControllers(this.#client, identity)
  }
}

const spaceLimits = { error: gibibyte, warn: 3 * gibibyte } as const

/** The instructor has prepared everything on this engine, and only the instructor removes anything. */
export class ClassEngine implements Engine {
  readonly #target: EngineTarget

  constructor(target: EngineTarget) {
    this.#target = target
  }

  async examine(): Promise<readonly DoctorFinding[]> {
    using client = new LxdClient(this.#target)
    try {
      const free = await freeSpace(client)
      return [
        { id: 'desk.gate', level: 'ok', fixable: false },
        { id: 'lxd.image', level: 'ok', fixable: false },
        { id: 'lxd.disk', level: rateSpace(free, spaceLimits), detail: formatGiB(free), fixable: false }
      ]
    } catch (error) {
      if (!(error instanceof EngineRefusal || error instanceof EngineUnreachable)) throw error
      return [{ id: 'desk.gate', level: 'error', detail: error.message, fixable: false }]
    }
  }

  fix = (): Promise<void> => Promise.resolve()
  admit = (): Promise<void> => Promise.resolve()
  isPrepared = (): Promise<boolean> => Promise.resolve(true)
  prepare = (): Promise<void> => Promise.resolve()

  async controllers(identity: TestbedIdentity): Promise<Controllers> {
    return new ClassControllers(new LxdClient(this.#target), identity)
  }

  belongings = (): Promise<readonly Belonging[]> => Promise.reject(callError('desk-option', { option: '--all' }))
  removeAll = (): Promise<void> => Promise.reject(callError('desk-option', { option: '--all' }))
}

const freeSpace = async (client: LxdClient): Promise<number> => {
  const { total, used } = await readPoolSpace(client)
  return total - used
}
