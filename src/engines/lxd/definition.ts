import { findGateSocket } from '../../base/desk.ts'
import { megabyte } from '../amounts.ts'
import type { Cost, EngineDefinition } from '../definition.ts'
import type { DaemonKind } from './daemon.ts'

/**
 * The costs were measured in November 2026 on Debian 12.11, amd64. Another release of a package changes a few percent.
 * @param packages the daemon, its helpers and the programs that build the image, as `apt-get install --assume-no`
 * counts
 * them on a Debian that has only the packages of priority standard
 */
const define = (kind: DaemonKind, name: string, packages: Cost): EngineDefinition => ({
  name,
  hasSizes: false,
  undoPoints: 3,
  open: async (host, { cache }) => {
    const socketPath = findGateSocket(host.environment)
    return socketPath === undefined
      ? new (await import('./engine.ts')).LxdEngine(kind, host, cache)
      : new (await import('./class-engine.ts')).ClassEngine({ socketPath, project: 'desk' })
  },
  costs: {
    packages,
    /**
     * These sizes are for Debian 13. Debian 12 takes a tenth more. The download has the packages for the root file
     * system
     * and for the package archive. The disk holds `rootfs.squashfs` (137 MB) and the archive (61 MB) twice, in the
     * cache
     * and on the engine, the unpacked root (420 MB), and the downloads. The new storage pool needs the rest for itself.
     */
    image: { download: 190 * megabyte, disk: 1_300 * megabyte },
    /** Copies of the template share its blocks. With the whole course installed, each copy takes up to 1.4 GB. */
    controllers: { download: 0, disk: 4_300 * megabyte }
  },
  findings: {
    requirements: ['lxd.platform', 'lxd.rights', 'lxd.keyring', 'lxd.disk', 'lxd.memory', 'wsl.version'],
    packages: ['lxd.packages', 'lxd.image-tools'],
    engine: [
      'lxd.daemon',
      'lxd.permission',
      'lxd.project',
      'lxd.pool',
      'lxd.lxcfs',
      'lxd.watchers',
      'lxd.keys',
      'lxd.buffers'
    ],
    image: 'lxd.image',
    mirror: 'lxd.mirror'
  }
})

export const lxd = define('lxd', 'LXD', { download: 30 * megabyte, disk: 105 * megabyte })

/** The packages of Incus were counted on Debian 13, without the packages that only virtual machines need. */
export const incus = define('incus', 'Incus', { download: 32 * megabyte, disk: 107 * megabyte })
