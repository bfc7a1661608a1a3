import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Controllers } from '../../engine/engine.ts'
import type { Job } from '../../job.ts'
import { rootFolder } from '../../root.ts'
import { forEachNode } from '../../topology.ts'

const scriptFile = join(rootFolder, 'src', 'lab', 'machines', 'emulated.sh')

/**
 * Runs `emulated.sh` on controllers without KVM. Each `up` does that, because older labs and their snapshots lack it.
 * A failure is ignored, so that `up` can go on to report a full disk or a controller that does not answer.
 */
export const prepareEmulated = async (controllers: Controllers, { signal }: Job): Promise<void> => {
  if (!(await controllers.isEmulated?.())) return
  const script = await readFile(scriptFile, 'utf8')
  await forEachNode((node) => controllers.exec(node, ['bash', '-c', script], { signal }).catch(() => undefined))
}
