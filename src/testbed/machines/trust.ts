// The ssh keys are made with the testbed, before its first snapshot. So the image holds no keys, two testbeds share no
// keys, and a rollback keeps keys and known hosts in step.

import { environmentError } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import type { Controllers } from '../../engines/engine.ts'

/** Builds a script that creates an ssh key if it is missing, and prints the public part. */
const keyAt = (path: string): string =>
  `mkdir -p -m 700 "$(dirname ${path})" && { [ -s ${path} ] || ssh-keygen -q -t ed25519 -N '' -C root@lab -f ${path}; } && cat ${path}.pub`

const hostKey = '/etc/ssh/ssh_host_ed25519_key'
const rootKey = '/root/.ssh/id_ed25519'

/** Runs a script as root. @returns its output */
const runOn = async (controllers: Controllers, node: NodeName, script: string, stdin = ''): Promise<string> => {
  const { exitCode, stdout, stderr } = await controllers.exec(node, ['sh', '-ec', script], { stdin })
  if (exitCode === 0) return stdout.trim()
  const detail = stripControl(stderr.trim()).slice(0, 200)
  throw environmentError('script-failed', { script: 'ssh-keygen', node, exitCode, detail })
}

/** Lets root log in from each controller to the others, so that `scp` works between them. Can be repeated. */
export const trustEachOther = async (controllers: Controllers): Promise<void> => {
  const { topology } = controllers.identity
  const [first] = nodeNames
  const [hostKeys, publicKey] = await Promise.all([
    forEachNode((node) => runOn(controllers, node, keyAt(hostKey))),
    runOn(controllers, first, keyAt(rootKey))
  ])
  const privateKey = await runOn(controllers, first, `cat ${rootKey}`)
  const known = nodeNames.map((node) => {
    const { management, cluster } = topology.nodes[node]
    return `${node},${management},${cluster} ${hostKeys[node]}`
  })
  const files = {
    [rootKey]: privateKey,
    [`${rootKey}.pub`]: publicKey,
    '/root/.ssh/authorized_keys': publicKey,
    '/root/.ssh/known_hosts': known.join('\n')
  }
  // All files go into one stream. A line `file PATH` precedes each file, and no line of a file begins like that.
  const bundle = Object.entries(files)
    .map(([path, text]) => `file ${path}\n${text}\n`)
    .join('')
  const unpack = `umask 077; mkdir -p /root/.ssh; awk '/^file \\//{out=$2; printf "" >out; next} {print >out}'`
  await forEachNode((node) => runOn(controllers, node, unpack, bundle))
}
