import { Agent, type IncomingHttpHeaders, type RequestOptions, request } from 'node:http'
import type { ClientSettings } from '../../course/drills/schema.ts'
import type { Operation } from './operation.ts'

/** Makes a request and reads its answer to the end. @throws if the status does not mean success */
const ask = (options: RequestOptions, body?: string): Promise<IncomingHttpHeaders> =>
  new Promise((resolve, reject) => {
    const sent = request(options, (response) => {
      const { statusCode = 0, headers } = response
      response.on('error', reject)
      response.on('end', () => (statusCode < 300 ? resolve(headers) : reject(new Error(`HTTP ${statusCode}`))))
      response.resume()
    })
    sent.on('error', reject)
    sent.end(body)
  })

/** Creates an operation with connections of its own. */
const overHttp = (period: number, keepAlive: boolean, perform: (agent: Agent) => Promise<unknown>): Operation => {
  const agent = new Agent({ keepAlive })
  return {
    period,
    perform: async () => {
      await perform(agent)
    },
    drop: () => agent.destroy()
  }
}

/** Fetches a page of the API. */
export const createApiOperation = ({ port, path }: ClientSettings['api'], host: string): Operation =>
  overHttp(100, true, (agent) => ask({ host, port, path, agent }))

/**
 * Logs in, and has the latest token checked. These operations are rarer than the others: each takes Keystone tens of
 * milliseconds of processor time, and ten a second would themselves be an outage on two cores.
 */
export const createLoginOperations = (
  { user, password, project, port }: ClientSettings['identity'],
  host: string
): { readonly login: Operation; readonly token: Operation } => {
  const place = { host, port, path: '/v3/auth/tokens?nocatalog' }
  const domain = { id: 'default' }
  const credentials = JSON.stringify({
    auth: {
      identity: { methods: ['password'], password: { user: { name: user, domain, password } } },
      scope: { project: { name: project, domain } }
    }
  })
  let token: string | undefined
  const logIn = async (agent: Agent): Promise<string> => {
    const headers = await ask(
      { ...place, agent, method: 'POST', headers: { 'Content-Type': 'application/json' } },
      credentials
    )
    token = String(headers['x-subject-token'])
    return token
  }
  return {
    login: overHttp(1000, false, logIn),
    token: overHttp(300, true, async (agent) => {
      const own = token ?? (await logIn(agent))
      await ask({ ...place, agent, headers: { 'X-Auth-Token': own, 'X-Subject-Token': own } })
    })
  }
}
