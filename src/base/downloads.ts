// The mirror and the proxy for all downloads are variables of the environment, so that they reach other programs.

import { callError } from './errors.ts'

type Variables = Readonly<Record<string, string>>

/** Hides the user and the password of each URL in a text. */
export const hideLogins = (text: string): string => text.replace(/(?<=:\/\/)[^\s/]+@/g, '***@')

/**
 * Returns the URL of Debian's archive on a mirror, without a slash at its end. The URL is written into apt's sources
 * and into calls that are shown, so it may have only plain characters, and no password.
 * @throws call error `mirror-invalid`
 */
export const parseMirror = (text: string): string => {
  const url = /^https?:\/\/[\w.~%:[\]/-]+$/i.test(text) ? URL.parse(text) : null
  if (url === null) throw callError('mirror-invalid', { mirror: hideLogins(text) })
  return `${url.origin}${url.pathname.replace(/\/+$/, '') || '/debian'}`
}

/** This value of `--mirror` and `QUORATE_MIRROR` leaves the choice to Quorate. */
export const defaultMirror = 'default'

/** Finds the mirror that the user has named, if any. @throws call error `mirror-invalid` */
export const findNamedMirror = ({ QUORATE_MIRROR: text }: NodeJS.ProcessEnv): string | undefined =>
  text && text !== defaultMirror ? parseMirror(text) : undefined

/** apt, curl and npm all read these variables of a proxy. */
export const proxyNames = ['http_proxy', 'https_proxy', 'no_proxy'] as const

/** Reads the proxy as apt needs it. apt ignores names in capital letters, and refuses an address without a scheme. */
export const readProxy = (environment: NodeJS.ProcessEnv): Variables =>
  Object.fromEntries(
    proxyNames.flatMap((name) => {
      const value = environment[name] ?? environment[name.toUpperCase()]
      if (!value) return []
      return [[name, name === 'no_proxy' || value.includes('://') ? value : `http://${value}`]]
    })
  )

/** Tests whether the proxy has a loopback address. In a virtual machine, that address means the machine itself. */
export const isLocalProxy = (environment: NodeJS.ProcessEnv): boolean =>
  Object.values(readProxy(environment)).some((value) =>
    /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(URL.parse(value)?.hostname ?? '')
  )

/** Reads the proxy for a virtual machine, which downloads directly if it cannot reach the proxy. */
export const readGuestProxy = (environment: NodeJS.ProcessEnv): Variables =>
  isLocalProxy(environment) ? {} : readProxy(environment)

/** Returns the assignments for `env` that name the mirror to another Quorate. */
export const passMirror = (environment: NodeJS.ProcessEnv): readonly string[] => {
  const mirror = findNamedMirror(environment)
  return mirror === undefined ? [] : [`QUORATE_MIRROR=${mirror}`]
}
