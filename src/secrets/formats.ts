// Masks the secrets in the output of probes, by the format of the output. Parsers read the result, so it keeps its structure.
// Where any option may be a password, perhaps a misspelt one, only the values of known options stay.

import { hash } from 'node:crypto'

type Mask = (text: string) => string

/** Enough to compare a secret between controllers. */
const fingerprint = (secret: string, digits: number): string => hash('sha256', `quorate ${secret}`).slice(0, digits)

/** `scheme://user:secret@host,user:secret@host?password=secret`. A password may have a slash or an at sign. */
const maskUrls: Mask = (text) =>
  text.replace(/(\/\/|,)([^:,@\n]{0,200}):[^,\n]{0,500}@/g, '$1$2:***@').replace(/(password=)[^&\s]*/g, '$1***')

/** In a log, an address ends at a space. */
export const maskLog: Mask = (text) => text.replace(/(\/\/[^:/@\s]{0,200}):\S{0,500}@/g, '$1:***@')

/** A file of oslo.config whose invalid lines are shown word for word. An empty secret stays empty. */
export const maskOsloSecrets: Mask = (text) =>
  maskUrls(text).replace(
    /^([ \t]*\w{0,80}(?:password|secret|secret_key)[ \t]*[=:][ \t]*)(?!["']{2}\s*$)\S.*/gm,
    '$1***'
  )

const maskOsloValue = (line: string): string =>
  /[=:]/.test(line)
    ? line.replace(/(?<=.)[=:].*/, '= ***').replace(/^[=:].*/, '= ***')
    : line.replace(/(?<=\S)[ \t].*/, ' ***')

/**
 * Files of oslo.config, as `head -v` prints them. Comments become `#`, and every line keeps its number. A URL that continues
 * in indented lines is joined, because its password may be in any of them.
 * @param known a pattern for the names of the options that keep their values
 */
export const maskOsloFiles = (known: string): Mask => {
  const isKept = new RegExp(`^(?:==> |\\[|(?:${known})[ \\t]*[=:])`)
  return (text) => {
    const lines: string[] = []
    let open: number | undefined
    for (const line of text.split('\n').map((one) => one.slice(0, 2000).trimEnd())) {
      const isContinued = open !== undefined && /^[ \t]/.test(line) && !/^\s+\w+\s*=/.test(line)
      if (!/^[ \t]/.test(line)) open = isKept.test(line) ? lines.length : undefined
      if (isContinued && open !== undefined && lines[open]?.includes('://')) {
        lines[open] += line.trimStart()
        lines.push('#')
      } else lines.push(isContinued || isKept.test(line) ? line : /^[#;]/.test(line) ? '#' : maskOsloValue(line))
    }
    // Without a scheme nothing tells the password from the rest.
    const maskLogin = (line: string): string =>
      line.includes('://') ? maskUrls(line) : line.replace(/[=:].*@/, '= ***@')
    return lines.map((line) => (/^(?:\s|\w*(?:url|connection))/.test(line) ? maskLogin(line) : line)).join('\n')
  }
}

export const maskHaproxy: Mask = (text) =>
  text.replace(/^([ \t]*stats[ \t]+auth[ \t]+[^:\s]*:).*/gm, '$1***').replace(/(password[ \t]+).*/g, '$1***')

export const maskCorosync: Mask = (text) => text.replace(/^([ \t]*key:).*/gm, '$1 (not shown)')

/** Adds a line with a fingerprint for each password. keepalived uses only the first eight characters of one. */
export const maskKeepalived: Mask = (text) => {
  const passwords = [...text.matchAll(/^[^#!\n]{0,200}auth_pass[ \t]+"?([^"\s}]{1,8})/gm)].slice(0, 20)
  const added = passwords.map(([, password = '']) => `\nauth ${fingerprint(password, 12)}\n`)
  return text.replace(/(auth_pass[ \t]+)[^\s}]+/g, '$1***') + added.join('')
}

/**
 * The XML of Pacemaker's configuration, without comments and text between tags.
 * @param known a pattern for the names of the parameters that keep their values
 */
export const maskCib = (known: string): Mask => {
  const isKept = new RegExp(` name="(?:${known})"`)
  return (text) =>
    text
      .replace(/<!--[\s\S]*?(?:-->|$)/g, '')
      .replace(/<[^<>]*>/g, (tag) => (isKept.test(tag) ? tag : tag.replace(/\svalue="[^"]*"/, ' value="(not shown)"')))
      .replace(/>[^<]+/g, '>\n')
}

/** The output of `my_print_defaults`. It adds a line with a fingerprint of the credentials for state transfers. */
export const maskServerOptions = (known: readonly string[]): Mask => {
  const isKept = new RegExp(`^--(?:loose[-_])?(?:${known.join('|').replaceAll('_', '[-_]')})=`)
  // Any other line may be the rest of a value.
  const isKnownLine = /^(?:--|error:|exit \d+$|tool |written |provider )|World-writable/i
  return (text) => {
    const credentials = [...text.matchAll(/^--(?:loose[-_])?wsrep[-_]sst[-_]auth=(.*)/gm)].at(-1)?.[1]
    const lines = text
      .split('\n')
      .filter((line) => isKnownLine.test(line))
      .map((line) => (line.startsWith('--') && !isKept.test(line) ? line.replace(/=.*/, '=…') : line.slice(0, 2000)))
    return [...lines, ...(credentials ? [`authentication ${fingerprint(credentials, 16)}`] : []), ''].join('\n')
  }
}

/** MariaDB quotes an unknown option with its value. */
export const maskUnknownOptions: Mask = (text) => text.replace(/(unknown (?:variable|option) '[^'=\n]*).*/g, "$1'")
