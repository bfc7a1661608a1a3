import { connect, type Socket } from 'node:net'
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise'
import type { ClientSettings } from '../../course/drills/schema.ts'
import type { Log, Operation } from './operation.ts'

type Settings = ClientSettings['database']

/** The row with the id 0 counts the other rows, as a quota does. Two writers come into conflict over that row. */
const createTable = `create table if not exists quorate_drill (id bigint primary key, used bigint not null default 0) engine=InnoDB;
  insert ignore into quorate_drill (id) values (0)`

/** The pause stands for the work of a service within its transaction. */
const writeRow = `begin; update quorate_drill set used = used + 1 where id = 0; do sleep(0.02);
  insert into quorate_drill (id) values (?); commit`

const errorNumbers = { noTable: 1146, deadlock: 1213 } as const

const numberOf = (error: unknown): unknown => (error instanceof Error && 'errno' in error ? error.errno : undefined)

/** The socket is our own, because the driver has no way to close a socket whose peer is silent. */
const open = (
  { user, password, name, port }: Settings,
  host: string
): { socket: Socket; connection: Promise<Connection> } => {
  const socket = connect({ host, port, noDelay: true })
  const connection = createConnection({
    stream: socket,
    user,
    password,
    database: name,
    multipleStatements: true
  }).then(
    // The next query reports an idle connection that was closed.
    (made) => made.on('error', () => undefined)
  )
  return { socket, connection }
}

/** Writes a row and reads it back, over one connection as a pool keeps it, or over a new connection each time. */
export const createRowOperation = (
  settings: Settings,
  host: string,
  { isPooled, nextKey, log }: { readonly isPooled: boolean; readonly nextKey: () => number; readonly log: Log }
): Operation => {
  let current: ReturnType<typeof open> | undefined
  const drop = (): void => {
    current?.socket.destroy()
    current = undefined
  }
  const write = async (connection: Connection): Promise<void> => {
    const key = nextKey()
    await connection.query(writeRow, [key]).catch(async (error: unknown) => {
      if (numberOf(error) !== errorNumbers.noTable) throw error
      await connection.query(`${createTable}; ${writeRow}`, [key])
    })
    let isMissing = false
    try {
      const [rows] = await connection.query<RowDataPacket[]>('select id from quorate_drill where id = ?', [key])
      isMissing = rows.length !== 1
    } finally {
      // With two writers, a commit can succeed although its row is not there. That counts as a failed request, not as a
      // row that a repair has lost.
      if (!isMissing) log({ entry: 'acknowledged', at: Date.now(), of: 'row', key })
    }
    if (isMissing) throw new Error('the row that was just written is not there')
  }
  return {
    period: isPooled ? 100 : 500,
    drop,
    perform: async () => {
      current ??= open(settings, host)
      const own = current
      try {
        const connection = await own.connection
        await write(connection)
        if (isPooled) return
        current = undefined
        await connection.end()
      } catch (error) {
        // A pool keeps its connection after a deadlock. After a time-out, there may already be a newer connection.
        if (own === current && !(isPooled && numberOf(error) === errorNumbers.deadlock)) drop()
        throw error
      }
    }
  }
}

/** One statement about all rows gets this many milliseconds. */
const statementLimit = 15_000

/** @returns no rows if the table does not exist, and undefined if the database cannot be asked */
const askOnce = async (settings: Settings, host: string, statement: string): Promise<RowDataPacket[] | undefined> => {
  const { socket, connection } = open(settings, host)
  socket.setTimeout(statementLimit, () => socket.destroy(new Error('time-out')))
  try {
    return (await (await connection).query<RowDataPacket[]>(statement))[0]
  } catch (error) {
    return numberOf(error) === errorNumbers.noTable ? [] : undefined
  } finally {
    socket.destroy()
  }
}

/** Reads the keys of the rows that the database has. @returns undefined if the database cannot be asked */
export const readStoredRows = async (settings: Settings, host: string): Promise<ReadonlySet<number> | undefined> => {
  const rows = await askOnce(settings, host, 'select id from quorate_drill')
  return rows && new Set(rows.map((row) => Number(row['id'])))
}

/** Removes the client's table, for a caller that does not roll the controllers back. */
export const dropRows = async (settings: Settings, host: string): Promise<void> =>
  void (await askOnce(settings, host, 'drop table if exists quorate_drill'))
