import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Job } from '../../base/job.ts'
import { rootFolder } from '../../base/root.ts'
import { forEachNode, nodeNames } from '../../base/topology.ts'
import type { Controllers } from '../../engines/engine.ts'
import type { TestbedNotice } from './notices.ts'

const scriptFile = join(rootFolder, 'src/testbed/machines/emulated.sh')

/**
 * Runs `emulated.sh` on controllers without KVM. Each `up` does that, because older testbeds and snapshots lack it. A
 * failure is only a notice, so that `up` can go on to report a full disk or a controller that does not answer.
 */
export const prepareEmulated = async (controllers: Controllers, { signal }: Job): Promise<readonly TestbedNotice[]> => {
  if (!(await controllers.isEmulated?.())) return []
  const script = await readFile(scriptFile, 'utf8')
  const results = await forEachNode((node) =>
    controllers.exec(node, ['bash', '-c', script], { signal }).catch(() => undefined)
  )
  const nodes = nodeNames.filter((node) => results[node]?.exitCode !== 0)
  return nodes.length === 0 ? [] : [{ kind: 'not-prepared', nodes }]
}
