// Checks depend on two things on a lab host, which this module copies: the backup store and the BMC's certificate.

import { closeSync, createReadStream, existsSync, openSync, writeFileSync } from 'node:fs'
import { copyFile, rename } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { getBackupPaths } from '../../progress/store/backups.ts'
import { guardStateWrite, removeFile } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { getServicePaths } from '../../testbed/host-services/paths.ts'
import { deskHome } from '../names.ts'
import type { SeatOnMachine } from '../seats/seat.ts'

/** A learner has made this archive, so the instructor's machine only stores it. */
const archiveIn = (home: Home): string => join(home.folder, 'lab-host.tar')

const hasHostFiles = (home: Home): boolean => existsSync(archiveIn(home))

export const removeHostFiles = (home: Home): Promise<void> => removeFile(archiveIn(home))

export const copyHostFiles = async (from: Home, to: Home): Promise<void> => {
  if (hasHostFiles(from)) await copyFile(archiveIn(from), archiveIn(to))
}

const names = [getBackupPaths(deskHome).folder, getServicePaths(deskHome).key, getServicePaths(deskHome).certificate]
  .map((path) => relative(deskHome.hostServices, path))
  .join(' ')

/** A full store has 200 MB. */
const maxBytes = 220e6

/** The exit code 1 of tar means that a file has changed meanwhile. */
const pack = (snapshot: string | undefined): string => {
  const { folder, savedIn } = getBackupPaths(deskHome)
  const [store, source] = [folder, snapshot ? savedIn(snapshot) : folder].map((path) =>
    relative(deskHome.hostServices, path)
  )
  return `cd ${deskHome.hostServices} 2>/dev/null || exit 0
tar --create --hard-dereference --ignore-failed-read --transform 's,^${source},${store},' ${names.replace(`${store}`, `${source}`)} || [ $? = 1 ]`
}

/** @param snapshot is the key of the snapshot whose backups are taken, in place of the present backups */
export const fetchHostFiles = async (
  desk: Pick<SeatOnMachine, 'run'>,
  home: Home,
  snapshot?: string
): Promise<void> => {
  const aside = `${archiveIn(home)}.new`
  await guardStateWrite(aside, async () => {
    const file = openSync(aside, 'w', 0o600)
    const failures: unknown[] = []
    let isOpen = true
    const into = (chunk: Buffer): void => {
      try {
        if (isOpen) writeFileSync(file, chunk)
      } catch (error) {
        failures.push(error)
      }
    }
    await desk.run(pack(snapshot), { bytes: maxBytes, seconds: 300, into }).finally(() => {
      isOpen = false
      closeSync(file)
    })
    if (failures.length > 0) throw failures[0]
    await rename(aside, archiveIn(home))
  })
}

/** Unpacks without rights, and takes only plain files. */
const unpack = `aside=$(mktemp -d -p /var/tmp); chown nobody $aside; cd $aside
setpriv --reuid=nobody --regid=nogroup --clear-groups tar --extract || :
mkdir -p ${deskHome.hostServices}
find . -type f \\( ${names
  .split(' ')
  .map((name) => `-path './${name}*'`)
  .join(' -o ')} \\) -exec cp --parents --preserve=timestamps -t ${deskHome.hostServices} {} +
cd /; rm -rf $aside`

export const putHostFiles = async (host: Pick<SeatOnMachine, 'run'>, home: Home): Promise<void> => {
  if (hasHostFiles(home)) await host.run(unpack, { stdin: createReadStream(archiveIn(home)), seconds: 300 })
}
