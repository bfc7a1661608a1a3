import { mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { RunProgram } from '../../base/programs/run.ts'

/**
 * Builds a boot sector that ends QEMU by writing 1 to a port: `fninit; fld1; fsqrt; mov al,1; out 0xf4,al; hlt`.
 * A KVM that only emulates instructions knows no square root, and could not boot Linux either.
 */
const bootSector = (): Buffer => {
  const sector = Buffer.alloc(512)
  sector.set([0xdb, 0xe3, 0xd9, 0xe8, 0xd9, 0xfa, 0xb0, 0x01, 0xe6, 0xf4, 0xf4])
  sector.set([0x55, 0xaa], 510)
  return sector
}

/** QEMU ends with this code after a 1 is written. */
const exitCodeOfOne = (1 << 1) | 1

/** The boot of one sector has this limit, in milliseconds. If KVM works, the boot takes 100 ms. */
const limit = 10_000

/**
 * Tests whether KVM works. Its device does not prove that, because on a nested host QEMU can open the device
 * and then crash, or hang after the firmware.
 */
export const testKvm = async (runProgram: RunProgram): Promise<boolean> => {
  await using temporary = await mkdtempDisposable(join(tmpdir(), 'quorate-kvm-'))
  const disk = join(temporary.path, 'disk')
  await writeFile(disk, bootSector())
  const result = await runProgram(
    'qemu-system-x86_64',
    [
      ...['-accel', 'kvm', '-cpu', 'host', '-m', '32', '-nodefaults', '-display', 'none', '-no-reboot'],
      ...['-device', 'isa-debug-exit,iobase=0xf4,iosize=4', '-drive', `file=${disk},format=raw,if=ide`]
    ],
    { limit }
  )
  return result.kind === 'ended' && result.exitCode === exitCodeOfOne
}
