// This module masks the secrets in shown text of any format: configuration files, logs and the output of commands.

/** These types are the variables of the course, and the learner's values for the variables. */
export type Variables = Readonly<Record<string, { readonly kind: string }>>
export type Values = Readonly<Record<string, string | number>>

export const redacted = '***'

export const listPasswordNames = (variables: Variables, values: Values): readonly string[] =>
  Object.keys(values).filter((name) => name === 'bmcPassword' || variables[name]?.kind === 'password')

/** The learner's passwords become the names of their variables, so an instructor sees that the right one is used. */
export const nameOwnPasswords = (text: string, variables: Variables, values: Values): string =>
  listPasswordNames(variables, values).reduce(
    (left, name) => left.replaceAll(String(values[name]), `{{${name}}}`),
    text
  )

/**
 * Leaves only the mark of each comment, so that all lines keep their numbers.
 * @param begins a pattern for the mark that begins a comment behind other text
 */
export const dropComments = (text: string, begins = '(?<=\\s)#(?!\\{)|;(?<= = .{1,200}\\s;)'): string =>
  text
    .replace(/<!--[\s\S]*?(?:-->|$)|(?<!\S)\/\*\s[\s\S]*?(?:\*\/|$)/g, (comment) => comment.replace(/[^\n]+/g, ''))
    .replace(/^(?!#!\/)([ \t]*(?:#|;|\/\/|%(?=[% ])|!(?= ))).*/gm, '$1')
    .replace(
      new RegExp(`"[^"\\n]{0,500}"|(?<!\\w)'[^'\\n]{0,500}'|\\\\.|(${begins}).+`, 'g'),
      (whole, mark?: string) => (mark === undefined ? whole : `${mark} …`)
    )

/** This pattern matches a URL after its scheme. A password after the user's name may have spaces and quotes. */
const afterScheme = /(?<=:\/\/)(?:[^\s:/@"]{0,80}:(?!\d{1,5}(?:[\s/,"']|$))[^@\n]{0,200}@)?(?:, |[^\s"]){0,2000}/gm

const server = /^ ?(?:controller|localhost|\[|\$|\d+\.\d+\.|[\w.-]+:(?:\d{1,5}(?:[/?')]|\W?$)|\$|\{\{))/

/** A password may have any character. So of each entry in a list of servers, only the user and the server stay. */
const maskServers = (list: string): string => {
  const entries = list.split(',')
  const lastLogin = entries.findLastIndex((entry) => entry.includes('@'))
  let isInPassword = false
  return entries
    .map((entry, index) => {
      const end = entry.includes('@') ? entry.lastIndexOf('@') : entry.length
      const start = isInPassword ? 0 : entry.slice(0, end).indexOf(':') + 1
      const isServer = end === entry.length && (index > Math.max(0, lastLogin) || (!isInPassword && server.test(entry)))
      if (isServer || (start === 0 && !isInPassword)) return entry
      isInPassword = end === entry.length
      return /^(?:\{\{\w+\}\}|)$/.test(entry.slice(start, end))
        ? entry
        : `${entry.slice(0, start)}${redacted}${entry.slice(end)}`
    })
    .join(',')
}

/** Masks the secrets in `scheme://user:secret@host,user:secret@host`. */
export const maskUrls = (text: string): string => text.replace(afterScheme, maskServers)

/** A name with one of these words may be the name of a secret. */
const secretWord =
  '(?:pas+w|pass|pwd|secret|cookie|token|credential|private|auth_?key|authorization|(?:pw|(?<![a-z])keys?)(?= *=))'

/** These names mean a secret whatever the value is, unlike Corosync's `token` or `token_cache_time`. */
const secretName =
  '(?:pas+(?:wo?r?d|phrase)|pwd?|secret(?:[_-]?key)?|(?<!by|proxy_)pass|cookie|[_-]token|auth_?key|authorization)'

const endsInSecretName = new RegExp(`${secretName}["']?[ \\t]*[=:]?[ \\t]*["']?$`, 'i')

// Each pattern has two groups: the text before a secret, and the secret.

/** This pattern matches `password = x` and `"password": "x"`. */
const keyed = new RegExp(`^([^=:\\n]{0,80}${secretWord}[\\w.-]{0,80}["']?[ \\t]*[=:][ \\t]*)(\\S.*)$`, 'gim')

/** This pattern matches `auth_pass x` and `user admin password x`. Quorate shows a key as `[hash 1a2b]`. */
const spaced = new RegExp(`^([^=:\\n]{0,80}?${secretName}[ \\t]+)(?![=:]|\\[hash \\w{4}\\])(\\S.*)`, 'gim')

/** This pattern matches `name="password" value="x"`, as in Pacemaker's configuration. */
const attribute = new RegExp(`(name="[^"\\n]{0,80}${secretWord}[^"\\n]{0,80}"[^>\\n]{0,80}? value=")([^"\\n]*)`, 'gi')

/** This pattern matches `wsrep_sst_auth = user:secret` and `stats auth user:secret`. */
const login = /(auth[ \t="']{1,20}[\w.-]{1,80}:)(?!\/\/)(.*[^\s"'])/gi

/** This pattern matches `connection = user:secret@host`, where the scheme is missing. */
const bareLogin = /^([^=\n]{1,80}= *[\w.-]{1,80}:)(?!\/\/)(\S+)(?=@)/gm

/** This pattern matches `password=x` anywhere, except after a file's name. Quotes stay, so that JSON stays valid. */
const assigned = new RegExp(
  `(${secretName}(?<!/[\\w.-]{1,40})["']?(?:=|: ?)["']?)((?<=")[^"\\n]+|(?<=')[^'\\n]+|[^\\s"'\\\\{[][^\\s"\\\\]*)`,
  'gi'
)

/** This pattern matches a value that goes on in lines with a deeper indent. */
const continued = new RegExp(`^(([ \\t]*)[\\w.-]{0,80}${secretName}[ \\t]*[=:].*)((?:\\n\\2[ \\t]+\\S.*)+)`, 'gim')

/** Tests whether the text before a value names a setting such as `token:`, and neither a password nor a login. */
const isSetting = (before: string): boolean =>
  /^[^=:/]*[=:][ \t]*$/.test(before) && !/auth|\bkey\b/i.test(before) && !endsInSecretName.test(before)

export const systemPath = /\/(?:etc|var|usr|run|root|tmp|opt|srv|home|proc|sys|dev|lib|s?bin)\/[\w./@*+-]*/

const harmlessValue = new RegExp(
  `^["']?(?:true|false|yes|no|on|off|\\{\\{\\w+\\}\\}|${systemPath.source}|)["',;)]*(?:\\s+#.*)?\\s*$`,
  'i'
)

/** A harmless value is the name of a variable, a switch, a path, or a number that is no password. */
const isHarmless = (before: string, value: string): boolean =>
  harmlessValue.test(value) ||
  (/^["']?-?\d+(?:\.\d+)?(?:ms|[smhd])?["',;]*(?:\s+#.*)?\s*$/.test(value) && isSetting(before))

const maskBy = (patterns: readonly RegExp[], text: string): string =>
  patterns.reduce(
    (left, pattern) =>
      left.replace(pattern, (whole, before: string, value: string) =>
        isHarmless(before, value) ? whole : before + redacted
      ),
    maskUrls(text)
  )

/** Masks output that a parser reads. Only the values that are marked as a password are changed. */
export const maskLogins = (text: string): string => maskBy([assigned], text)

/** Masks output whose format is not known. */
export const maskAnyText = (text: string): string =>
  maskBy([keyed, spaced, attribute, login, bareLogin, assigned], text)
    .replace(continued, (_, first: string, __, rest: string) => first + rest.replace(/\S.*/g, redacted))
    .replace(
      /(-----BEGIN [A-Z ]*PRIVATE KEY-----)(.*?)(?=-----END |$)/gs,
      (_, first: string, key: string) => first + key.replace(/.+/g, redacted)
    )

/** Masks a file whose format is not known. */
export const maskAnyFile = (text: string): string => dropComments(maskAnyText(text))

/** Removes the secrets and the comments from a configuration file or a log. */
export const redact = (text: string, variables: Variables, values: Values): string =>
  maskAnyFile(nameOwnPasswords(text, variables, values))
