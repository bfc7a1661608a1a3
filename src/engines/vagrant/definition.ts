import { megabyte } from '../amounts.ts'
import type { EngineDefinition } from '../definition.ts'

/** The costs were measured in November 2026 on Debian 12.11, amd64. Other package releases change a few percent. */
export const vagrant: EngineDefinition = {
  name: 'Vagrant',
  hasSizes: true,
  // Each undo point holds the memory of three machines.
  undoPoints: 1,
  open: async (host, folders) => new (await import('./engine.ts')).VagrantEngine(host, folders),
  costs: {
    /** The sizes are for Vagrant, libvirt and QEMU, as `apt-get install --assume-no` counts them. */
    packages: { download: 52 * megabyte, disk: 239 * megabyte },
    /** The estimate covers the image's packages and a kernel. Vagrant and the provider each keep a copy of the box. */
    image: { download: 250 * megabyte, disk: 1_500 * megabyte },
    controllers: { download: 0, disk: 4_300 * megabyte }
  },
  findings: {
    requirements: ['vagrant.disk', 'vagrant.memory'],
    packages: ['vagrant.packages', 'vagrant.box-tools'],
    engine: ['vagrant.libvirt'],
    image: 'vagrant.box'
  }
}
