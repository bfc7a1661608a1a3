import { isInDesk } from '../base/desk.ts'
import { runProgram } from '../base/programs/run.ts'
import type { EngineFolders } from './definition.ts'
import type { Engine } from './engine.ts'
import { type EngineKind, engines } from './engines.ts'
import { createHost } from './host.ts'
import { chooseDaemonKind } from './lxd/daemon.ts'

/** Opens an engine on this machine. Nothing is contacted yet. */
export const openEngine = (kind: EngineKind, folders: EngineFolders): Promise<Engine> =>
  engines[kind].open(createHost(runProgram), folders)

/** Chooses the engine of `--engine`, or else the LXD or Incus that this machine has or can install. Both need Linux. */
export const chooseEngine = async (asked: EngineKind | undefined): Promise<EngineKind> =>
  asked ?? (isInDesk() ? 'lxd' : process.platform === 'linux' ? chooseDaemonKind(createHost(runProgram)) : 'vagrant')
