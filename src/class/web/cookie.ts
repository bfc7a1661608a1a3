// A link is exchanged for a cookie. The cookie names the link, and stops working when the link is renewed or revoked.

import { createHmac, timingSafeEqual } from 'node:crypto'
import { limits } from './limits.ts'

/** With this prefix, a browser takes the cookie only over HTTPS, and from no other host of the domain. */
const name = '__Host-quorate'

/** Without a lifetime, the cookie ends when the browser is closed. That matters on a shared computer. */
const attributes = 'Path=/; Secure; HttpOnly; SameSite=Strict'

const sign = (text: string, secret: string): string => createHmac('sha256', secret).update(text).digest('base64url')

/** @returns the value of the header `Set-Cookie` */
export const makeCookie = (link: string, secret: string, now: number): string => {
  const text = `${link}.${now + limits.cookieDays * 86_400_000}`
  return `${name}=${text}.${sign(text, secret)}; ${attributes}`
}

export const removalCookie = `${name}=; Max-Age=0; ${attributes}`

const cookiePattern = new RegExp(`(?:^|; *)${name}=([\\w-]{43})\\.(\\d{1,15})\\.([\\w-]{43})(?:;|$)`)

/** @returns the hash of the link, if the header `Cookie` has a cookie of ours that has not expired */
export const readCookie = (header: string | undefined, secret: string, now: number): string | undefined => {
  const [, link, expires, signature] = cookiePattern.exec(header ?? '') ?? []
  if (link === undefined || signature === undefined || Number(expires) < now) return undefined
  return timingSafeEqual(Buffer.from(signature), Buffer.from(sign(`${link}.${expires}`, secret))) ? link : undefined
}
