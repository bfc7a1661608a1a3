import type { NodeName } from '../../base/topology.ts'
import type { Controllers } from '../../engines/engine.ts'
import type { ProbeId } from '../../probes/registry.ts'
import {
  buildSetupScript,
  type ConfigurationFile,
  decodeSetup,
  listPatterns,
  maxSetupBytes,
  pickFiles
} from '../../probes/setup/setup.ts'

/** The limit is in milliseconds. */
const limit = 10_000

/** Fetches the configuration files that these probes read. A silent controller gives an empty list. */
export const fetchConfiguration = async (
  controllers: Controllers,
  node: NodeName,
  probes: readonly ProbeId[]
): Promise<readonly ConfigurationFile[]> => {
  using channel = await controllers.openChannel(node).catch(() => undefined)
  // The checks already report that the controller does not answer.
  if (channel === undefined) return []
  const answer = await channel.ask(buildSetupScript(listPatterns(probes), 'files'), {
    milliseconds: limit,
    bytes: maxSetupBytes
  })
  return answer.kind === 'output' ? pickFiles(decodeSetup(answer.text)) : []
}
