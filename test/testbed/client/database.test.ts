import { once } from 'node:events'
import { createServer } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'

/** Writes one row through a driver whose commit succeeds. @returns the error, and the rows that count as acknowledged */
const write = async (readBack: () => Promise<unknown[]>) => {
  const server = createServer((socket) => socket.on('error', () => undefined))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const connection = {
    on: () => connection,
    query: async (sql: string) => [sql.startsWith('select') && (await readBack())]
  }
  // The tests of this folder share their modules, so the driver is replaced for this one import only.
  vi.resetModules()
  vi.doMock('mysql2/promise', () => ({ createConnection: async () => connection }))
  const { createRowOperation } = await import('../../../src/testbed/client/database.ts')
  vi.doUnmock('mysql2/promise')
  vi.resetModules()
  const acknowledged: unknown[] = []
  const settings = { user: 'u', password: 'p', name: 'd', port: (server.address() as { port: number }).port }
  const operation = createRowOperation(settings, '127.0.0.1', {
    isPooled: true,
    nextKey: () => 7,
    log: (entry) => acknowledged.push('key' in entry && entry.key)
  })
  onTestFinished(() => {
    operation.drop()
    server.close()
  })
  return { error: await operation.perform().catch((error: Error) => error.message), acknowledged }
}

it('a committed row counts as acknowledged, also if the connection is lost before it is read back', async () => {
  expect(await write(async () => [{ id: 7 }])).toEqual({ error: undefined, acknowledged: [7] })
  expect(await write(() => Promise.reject(new Error('lost')))).toEqual({ error: 'lost', acknowledged: [7] })
})

it('a row that is missing right after its commit is a failed request, and cannot be lost by a repair', async () => {
  expect(await write(async () => [])).toEqual({ error: expect.stringContaining('is not there'), acknowledged: [] })
})
