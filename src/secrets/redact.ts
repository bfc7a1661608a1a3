// Masks the secrets in text of any format that is shown or stored: configuration files, logs and typed commands.

/** The variables of the course, and the learner's values for them. */
type Variables = Readonly<Record<string, { readonly kind: string }>>
type Values = Readonly<Record<string, string | number>>

const redacted = '***'

/** A name with one of these words may be that of a secret. */
const secretWord = '(?:pass|secret|cookie|token|credential|auth_key|authkey|private)'

/** A name that is that of a secret whatever its value, unlike Corosync's `token` or `token_cache_time`. */
const secretName = '(?:pass(?:word|wd|phrase)|secret(?:[_-]?key)?|(?<!by|proxy_)pass|cookie|[_-]token|auth_?key)'

const endsInSecretName = new RegExp(`${secretName}["']?[ \\t]*[=:]?[ \\t]*$`, 'i')

/** One word, or a text in quotes. */
const word = `"[^"\\n]*"|'[^'\\n]*'|[^\\s"']\\S*`

// Each pattern has two groups: the text before a secret, and the secret.

/** `password = x`, `"password": "x"` */
const keyed = new RegExp(`^([^=:\\n]{0,80}${secretWord}[\\w.-]*["']?[ \\t]*[=:][ \\t]*)(\\S[^\\n]*)$`, 'gim')

/** `auth_pass x`, `user admin password x`. `[hash 1a2b]` is how Quorate shows a key. */
const spaced = new RegExp(`^([^=:\\n]{0,80}?${secretName}[ \\t]+)(?![=:]|\\[hash \\w{4}\\])(${word})`, 'gim')

/** `name="password" value="x"`, as in Pacemaker's configuration. */
const attribute = new RegExp(`(name="[^"\\n]{0,80}${secretWord}[^"\\n]{0,80}"[^>\\n]{0,80}? value=")([^"\\n]*)`, 'gi')

/** `scheme://user:secret@host,user:secret@host` */
const address = /((?::\/\/|, ?)[^\s:@/,]{1,80}:)([^\s@/]{1,200})(?=@)/g

/** `wsrep_sst_auth = user:secret`, `stats auth user:secret` */
const login = /((?:sst[_-]|stats[ \t]+)auth[ \t="']{1,20}[^\s:]{1,80}:)([^\s"']+)/gi

/** The places of secrets in a command. A word that only mentions one, as in `grep token FILE`, hides nothing. */
const inCommands: readonly RegExp[] = [
  // OS_PASSWORD=x, password=x, --os-password x, "password": "x", X-Auth-Token: x
  new RegExp(`((?:${secretName}|\\btoken)["']?(?:=|: ?))("[^"]*"|'[^']*'|[^\\s"',}]+)`, 'gi'),
  new RegExp(`( --[\\w-]{0,40}(?:password|secret|token) )(?!-)(${word})`, 'gi'),
  new RegExp(`(\\b(?:identified by|password ?\\() ?)(${word})`, 'gi'),
  new RegExp(`(\\b(?:mariadb|mysql)\\S* (?:[^|;&]{0,200}? )?-p)(${word})`, 'g'),
  new RegExp(`(\\b(?:pcs host auth|fence_\\w+) (?:[^|;&]{0,200}? )?-p )(${word})`, 'g'),
  new RegExp(`(\\b(?:add_user|change_password|authenticate_user) \\S{1,80} )(${word})`, 'g'),
  /(\bcurl (?:[^|;&]{0,200}? )?(?:-\w{0,8}u|--user) ?["']?[^\s:]{1,80}:)([^\s"']+)/g,
  /(\becho ["']?[^\s:]{1,80}:)([^\s"']{1,200})(?=["']? ?\| ?chpasswd)/g,
  address,
  login
]

/** Whether a value is known to be no secret: the name of a variable, a switch, or a number that is no password. */
const isHarmless = (before: string, value: string): boolean =>
  value.includes('{{') ||
  /^["']?(?:true|false|yes|no|on|off)["',;)]*(?:\s+#.*)?\s*$/i.test(value) ||
  (/^["']?-?\d+(?:\.\d+)?(?:ms|[smhd])?["',;]*(?:\s+#.*)?\s*$/.test(value) && isSetting(before))

/** Whether the text before a value names a setting such as `token:`, and neither a password nor a login. */
const isSetting = (before: string): boolean =>
  /^[^=:/]*[=:][ \t]*$/.test(before) && !/^,|auth/i.test(before) && !endsInSecretName.test(before)

const redactBy =
  (patterns: readonly RegExp[], isKept: (before: string, value: string) => boolean) =>
  (text: string, variables: Variables, values: Values): string => {
    const named = Object.entries(values)
      .filter(([name]) => name === 'bmcPassword' || variables[name]?.kind === 'password')
      .reduce((left, [name, value]) => left.replaceAll(String(value), `{{${name}}}`), text)
    return patterns.reduce(
      (left, pattern) =>
        left.replace(pattern, (whole, before: string, value: string) =>
          isKept(before, value) ? whole : before + redacted
        ),
      named
    )
  }

/**
 * Removes secrets from a configuration file or a log. The learner's own passwords are replaced by the names of their
 * variables, so that an instructor sees that the right one is used.
 */
export const redact = redactBy([keyed, spaced, attribute, address, login], isHarmless)

/** The same for a typed command. Only the secret itself goes: the rest may be the learner's evidence in a drill. */
export const redactCommand = redactBy(inCommands, (before, value) => /^"?\$/.test(value) || isHarmless(before, value))

const maskPrivateKeys = (text: string): string =>
  text.replace(/(-----BEGIN [A-Z ]*PRIVATE KEY-----).*?(?=-----END |$)/gs, `$1\n${redacted}\n`)

/** For a file or an output whose format is not known. */
export const maskAnyText = (text: string): string => redact(maskPrivateKeys(text), {}, {})

/** A command with its output. An error often quotes the arguments, in words that no pattern knows. */
export const redactRun = (
  { command, output }: { readonly command: string; readonly output: string },
  variables: Variables,
  values: Values
): { readonly command: string; readonly output: string } => {
  const joined = command.replace(/[ \t]*\\\n[ \t]*/g, ' ')
  // Quoted text and further lines may be those of a file.
  const masked = maskPrivateKeys(redactCommand(joined, variables, values)).replace(
    /(?<=\n).+|(?<=')[^'\n]+(?=')|(?<=")[^"\n]+(?=")/g,
    (text) => redact(text, {}, {})
  )
  const wordsIn = (text: string): readonly string[] => text.match(/[^\s"'=:@,]{3,}/g) ?? []
  const kept = new Set(wordsIn(masked))
  const named = maskAnyText(redactCommand(output, variables, values))
  const secrets = wordsIn(joined).flatMap((word) => (kept.has(word) ? [] : word.replace(/^-p(?=.{3})/, '')))
  return {
    command: masked,
    output: secrets.reduce((left, secret) => left.replaceAll(secret, redacted), named)
  }
}
