import { splitLines } from '../../probe.ts'

export interface ServerState {
  readonly proxy: string
  readonly name: string
  /** The address has the form `10.77.0.11:3306`. */
  readonly address: string
  /** The status is in HAProxy's words, such as `UP`, `DOWN`, `UP 1/3`, `MAINT` or `no check`. */
  readonly status: string
  readonly backup: boolean
  /** The last health check had this result, such as `L7OK` or `L4CON`. Without a check, the text is empty. */
  readonly check: string
  /** The last health check had this status code, such as `200`. Without a code, the text is empty. */
  readonly code: string
  /** The status last changed this many seconds ago. */
  readonly changed: number
  /** The server went from UP to DOWN this many times since the last reload. */
  readonly downs: number
  /** With the weight 0, the server gets no new connections. */
  readonly weight: number
  /** The number of connections is unlimited if this value is undefined. */
  readonly maxConnections: number | undefined
}

export interface HaproxyState {
  readonly version: string
  readonly uptime: number
  /** The process started at this time, in seconds since 1970. */
  readonly startedAt: number | undefined
  /** This process answered. After a reload, older processes may still have clients. */
  readonly process: number | undefined
  /** This limit applies to the connections of clients to the whole process. */
  readonly maxConnections: number | undefined
  /** These limits apply to the connections of clients to each frontend, by its name. */
  readonly frontendLimits: ReadonlyMap<string, number | undefined>
  readonly servers: readonly ServerState[]
  /** The status of each backend is `UP` or `DOWN`. */
  readonly backends: ReadonlyMap<string, string>
  /** This map says how each backend chooses a server. A socket of level `user` does not tell. */
  readonly balances: ReadonlyMap<string, string>
}

const maxRows = 5000

/** Splits a line of CSV. Few lines have quotes. */
const splitCsv = (line: string): readonly string[] =>
  line.includes('"')
    ? [...line.matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(([, quoted, plain]) =>
        quoted === undefined ? (plain ?? '') : quoted.replaceAll('""', '"')
      )
    : line.split(',')

type CellsOf = (column: string) => string

/**
 * Reads the answer to `show info; show stat`, which ends with an empty line. An incomplete answer gives undefined,
 * because the missing half could have the failed servers.
 */
export const readHaproxyState = (output: string): HaproxyState | undefined => {
  const lines = splitLines(output)
  const head = lines.findIndex((line) => line.startsWith('# pxname,svname,'))
  if (head < 0 || lines.length > maxRows || !output.endsWith('\n\n')) return undefined
  const info = new Map(
    lines.slice(0, head).flatMap((line) => {
      const at = line.indexOf(': ')
      return at < 0 ? [] : [[line.slice(0, at), line.slice(at + 2)] as const]
    })
  )
  const version = /^\d[\w.+~-]{0,60}/.exec(info.get('Version') ?? '')?.[0]
  const uptime = wholeNumber(info.get('Uptime_sec'))
  const columns = splitCsv((lines[head] ?? '').slice(2))
  const rows = lines.slice(head + 1).filter((line) => line !== '')
  const cells = rows.map((line) => splitCsv(line))
  if (version === undefined || uptime === undefined) return undefined
  if (cells.some((row) => row.length !== columns.length)) return undefined
  const places = new Map(columns.map((column, index) => [column, index]))
  const tables = cells.map(
    (row): CellsOf =>
      (column) =>
        row[places.get(column) ?? -1] ?? ''
  )
  const servers = tables.flatMap((cell) => (cell('type') === '2' ? [serverOf(cell)] : []))
  if (!servers.every((server) => server !== undefined)) return undefined
  return {
    version,
    uptime,
    startedAt: wholeNumber(info.get('Start_time_sec')),
    process: wholeNumber(info.get('Pid')),
    maxConnections: wholeNumber(info.get('Maxconn')),
    frontendLimits: new Map(
      tables.flatMap((cell) => (cell('type') === '0' ? [[cell('pxname'), wholeNumber(cell('slim'))] as const] : []))
    ),
    servers,
    backends: new Map(
      tables.flatMap((cell) => (cell('type') === '1' ? [[cell('pxname'), cell('status')] as const] : []))
    ),
    balances: new Map(
      tables.flatMap((cell) =>
        cell('type') === '1' && cell('algo') !== '' ? [[cell('pxname'), cell('algo')] as const] : []
      )
    )
  }
}

const wholeNumber = (text: string | undefined): number | undefined =>
  /^\d{1,15}$/.test(text ?? '') ? Number(text) : undefined

const serverOf = (cell: CellsOf): ServerState | undefined => {
  const changed = wholeNumber(cell('lastchg'))
  if (changed === undefined || cell('status') === '') return undefined
  return {
    proxy: cell('pxname'),
    name: cell('svname'),
    address: cell('addr'),
    status: cell('status'),
    backup: cell('bck') === '1',
    // A star means that the next check is running. The rest is the result of the last check.
    check: cell('check_status').replace(/^\* /, ''),
    code: cell('check_code') === '0' ? '' : cell('check_code'),
    changed,
    downs: wholeNumber(cell('chkdown')) ?? 0,
    weight: wholeNumber(cell('uweight')) ?? wholeNumber(cell('weight')) ?? 1,
    maxConnections: wholeNumber(cell('slim')) || undefined
  }
}

/** Tells whether HAProxy may send clients to the server: it is `UP`, about to go down, or has no health check. */
export const isUp = ({ status }: ServerState): boolean => /^(?:UP|NOLB|no check)\b/.test(status)

/** Selects the servers that get new connections: the active servers that are up, or else the first backup. */
export const selectServing = (servers: readonly ServerState[]): readonly ServerState[] => {
  const up = servers.filter((server) => isUp(server) && !server.status.startsWith('NOLB'))
  const active = up.filter(({ backup }) => !backup)
  return active.length > 0 ? active : up.slice(0, 1)
}
