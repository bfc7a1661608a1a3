import { link, mkdir, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hideLogins } from '../../base/downloads.ts'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { type RunProgram, runProgram } from '../../base/programs/run.ts'
import { megabyte } from '../amounts.ts'
import { fetchMirror, readAptSettings } from '../image/mirror.ts'
import type { Target } from '../image/recipe.ts'

export interface PackageOrder {
  readonly target: Target
  readonly packages: readonly string[]
  /** This text is a controller's `/var/lib/dpkg/status`. Only the packages that the controller lacks are fetched. */
  readonly installed: string
  /** This folder keeps package lists and packages, so that the same order needs no network again. */
  readonly folder: string
  /** The user has named the mirror with this URL. */
  readonly mirror?: string | undefined
}

interface PackageFile {
  readonly name: string
  readonly bytes: number
}

/** Reads the output of `apt-get install --print-uris`. */
const readPackageFiles = (output: string): readonly PackageFile[] =>
  [...output.matchAll(/^'[^']+' ([\w.+~%-]+\.deb) (\d+)/gm)].map(([, name = '', bytes]) => ({
    name,
    bytes: Number(bytes)
  }))

/** Builds the configuration for an apt that keeps everything in one folder, and needs no root. */
const configurationOf = ({ folder, target }: PackageOrder): string =>
  Object.entries({
    Dir: folder,
    'Dir::Etc': folder,
    'Dir::State': folder,
    'Dir::State::status': join(folder, 'status'),
    'Dir::Cache': folder,
    'APT::Architecture': target.architecture.debian,
    'APT::Architectures': target.architecture.debian,
    'APT::Install-Recommends': 'false',
    'APT::Sandbox::User': 'root',
    'APT::Update::Error-Mode': 'any',
    'Acquire::Languages': 'none'
  })
    .map(([name, value]) => `${name} "${value}";\n`)
    .join('')

/** This script packs the packages in the folder `$1` into an archive for apt, as the tar file `$2`. */
const pack = `set -e; cd "$1"
apt-ftparchive packages . >Packages
apt-ftparchive -o APT::FTPArchive::Release::Origin=Quorate release . >Release
tar --create --file "$2" --owner=0 --group=0 --mode=u=rwX,go=rX .`

/** Makes a function that runs a program of apt with the order's configuration, and returns its output. */
const createAptRunner =
  ({ folder }: PackageOrder, { signal }: Job, run: RunProgram) =>
  async (program: string, args: readonly string[], onLine?: (line: string) => void): Promise<string> => {
    const environment = { APT_CONFIG: join(folder, 'quorate.conf'), LC_ALL: 'C.UTF-8' }
    const result = await run(program, args, { environment, signal, ...(onLine && { onLine }) })
    if (result.kind !== 'ended') throw environmentError('lab-packages-need-apt', { program })
    if (result.exitCode === 0) return result.stdout
    const detail = hideLogins(result.stderr).trim().split('\n').slice(0, 3).join('; ').slice(0, 400)
    throw environmentError('lab-packages-not-fetched', { detail })
  }

/**
 * Downloads packages with their dependencies from a mirror of Debian, unless they were downloaded before.
 * @throws environment error `lab-packages-need-apt`, `lab-packages-need-mirror` or `lab-packages-not-fetched`
 */
export const downloadPackages = async (
  order: PackageOrder,
  job: Job,
  run: RunProgram = runProgram
): Promise<readonly PackageFile[]> => {
  const { folder, target, packages, mirror } = order
  const { signal } = job
  const file = (...names: readonly string[]): string => join(folder, ...names)
  const demand = createAptRunner(order, job, run)
  const install = ['install', '--yes', '--download-only', ...packages]
  // With an empty cache, apt lists the packages that were fetched before, too.
  const list = async (): Promise<readonly PackageFile[]> =>
    readPackageFiles(await demand('apt-get', [...install, '--print-uris', '-o', 'Dir::Cache::archives=empty']))
  const missingOf = async (files: readonly PackageFile[]): Promise<readonly PackageFile[]> => {
    const found = await Promise.all(files.map(({ name }) => stat(file('archives', name)).catch(() => undefined)))
    return files.filter(({ bytes }, index) => found[index]?.size !== bytes)
  }

  for (const name of ['lists/partial', 'archives/partial', 'empty/partial', 'apt.conf.d', 'preferences.d']) {
    await mkdir(file(name), { recursive: true })
  }
  await writeFile(file('quorate.conf'), configurationOf(order))
  await writeFile(file('status'), order.installed)
  await demand('apt-ftparchive', ['--version'])

  // The call fails while there are no package lists.
  let files = await list().catch(() => undefined)
  if (files === undefined || (await missingOf(files)).length > 0) {
    job.report({ step: 'list-packages' })
    const { sources } = await fetchMirror({ runProgram: run, target, mirror }, folder, signal)
    if (sources.length === 0) throw environmentError('lab-packages-need-mirror', undefined)
    // Either file may contain the password of a mirror or a proxy.
    await writeFile(file('sources.list'), `${sources.join('\n')}\n`, { mode: 0o600 })
    await writeFile(file('apt.conf'), await readAptSettings(run), { mode: 0o600 })
    await demand('apt-get', ['update'])
    files = await list()
    const missing = await missingOf(files)
    const megabytes = Math.ceil(missing.reduce((sum, { bytes }) => sum + bytes, 0) / megabyte)
    await demand('apt-get', install, (line) => {
      const number = /^Get:(\d+) /.exec(line)?.[1]
      if (number) job.report({ step: 'fetch-packages', megabytes, done: Math.min(1, Number(number) / missing.length) })
    })
  }
  return files
}

/**
 * Downloads packages, and packs them.
 * @returns a tar file of an archive that apt reads from a disk; the next call replaces it
 */
export const fetchPackages = async (order: PackageOrder, job: Job, run: RunProgram = runProgram): Promise<string> => {
  const file = (...names: readonly string[]): string => join(order.folder, ...names)
  const files = await downloadPackages(order, job, run)
  await rm(file('chosen'), { recursive: true, force: true })
  await mkdir(file('chosen'))
  for (const { name } of files) await link(file('archives', name), file('chosen', name))
  await createAptRunner(order, job, run)('sh', ['-c', pack, 'sh', file('chosen'), file('archive.tar')])
  return file('archive.tar')
}
