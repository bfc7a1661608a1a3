import { callError } from '../base/errors.ts'

/**
 * Extracts the type and the data of a public ssh key, without its options and its comment.
 * @param owner names a learner or a file, for the message
 * @throws call error `class-ssh-key`
 */
export const parseSshKey = (text: string, owner: string): string => {
  const [, type, data] =
    /(?:^|\s)((?:ssh|ecdsa|sk)-[\w@.-]+)\s+(AAAA[A-Za-z0-9+/]{40,4000}={0,2})(?:\s|$)/.exec(text) ?? []
  if (type === undefined) throw callError('class-ssh-key', { owner })
  return `${type} ${data}`
}
