// This module decides who may use which login, and how often.

import type { IncomingMessage } from 'node:http'
import { createRateLimiter } from '../../testbed/host-services/servers/rate.ts'
import { makeCookie, readCookie } from './cookie.ts'
import { limits } from './limits.ts'
import { hashSecret, type Login } from './logins.ts'
import type { Ending } from './protocol.ts'

type End = (ending: Ending) => void

export class Access {
  readonly #secret: string
  readonly #readLogins: () => Promise<readonly Login[]>
  #logins: ReadonlyMap<string, Login> = new Map()
  /** Each link has at most one terminal. */
  readonly #terminals = new Map<string, End>()
  readonly #mayBeWrong = createRateLimiter(limits.wrongLinks)
  readonly #mayOpen = createRateLimiter(limits.openings)

  constructor(secret: string, readLogins: () => Promise<readonly Login[]>) {
    this.#secret = secret
    this.#readLogins = readLogins
  }

  /** Reads the links that are valid now, and closes the terminals of all other links. */
  async reload(): Promise<void> {
    this.#logins = new Map((await this.#readLogins()).map((login) => [login.link, login]))
    for (const [link, end] of this.#terminals) if (!this.#logins.has(link)) end('revoked')
  }

  /** A right link always works, because one learner must not lock out a classroom that shares an address. */
  async exchange(
    secret: string,
    address: string
  ): Promise<{ readonly cookie: string } | 'wrong-link' | 'too-many-wrong'> {
    const link = hashSecret(secret)
    if (!this.#logins.has(link)) {
      if (!this.#mayBeWrong(address, performance.now())) return 'too-many-wrong'
      // The link may be newer than the last reload. The periodic reload reports a file that cannot be read.
      await this.reload().catch(() => undefined)
    }
    return this.#logins.has(link) ? { cookie: makeCookie(link, this.#secret, Date.now()) } : 'wrong-link'
  }

  findLogin({ headers }: IncomingMessage): Login | undefined {
    return this.#logins.get(readCookie(headers.cookie, this.#secret, Date.now()) ?? '')
  }

  /** Counts a terminal or a download. */
  mayOpen({ link }: Login): boolean {
    return this.#mayOpen(link, performance.now())
  }

  /** Ends the earlier terminal of a link. @returns a function that forgets the new terminal */
  replaceTerminal({ link }: Login, end: End): () => void {
    this.#terminals.get(link)?.('replaced')
    this.#terminals.set(link, end)
    return () => void (this.#terminals.get(link) === end && this.#terminals.delete(link))
  }
}
