// This module masks the secrets in the output of probes, by the format of the output. The result keeps its structure
// for the parsers. If any option may be a password, perhaps a misspelt one, only the values of known options stay.

import { hash } from 'node:crypto'
import { dropComments, maskAnyText, maskLogins } from './redact.ts'

type Mask = (text: string) => string

/** A fingerprint is enough to compare a secret between controllers. */
const fingerprint = (secret: string, digits: number): string => hash('sha256', `quorate ${secret}`).slice(0, digits)

/** Masks a line without a known option. The result shows only the name, and whether there is a value. */
const maskOsloValue = (line: string): string => {
  const { name = '', rest = '' } =
    /^(?<name>\s*(?:[\w.-]*(?=\s*[=:])|\[.*\]|[a-z_]*\b))(?<rest>.*)/.exec(line)?.groups ?? {}
  if (/^\s*(?:[=:]\s*(?:""|'')?)?$/.test(rest)) return line
  return `${name}${/[=:]/.test(rest) ? ' = ' : name.trim() && ' '}***`
}

/**
 * Masks files of oslo.config, as `head -v` prints them. Comments become `#`, and every line keeps its number.
 * A URL that continues in indented lines is joined, because its password may be in any of these lines.
 * @param known a pattern for the names of the options that keep their values
 */
export const maskOsloFiles = (known: string): Mask => {
  const isKept = new RegExp(`^(?:==> |\\s*(?:\\[|(?:${known})\\b))`)
  return (text) => {
    const lines: string[] = []
    /** The value of the open line may go on in the next line. */
    let open: { readonly at: number; readonly isShown: boolean } | undefined
    for (const line of text.split('\n').map((one) => one.slice(0, 2000).trimEnd())) {
      const isComment = /^\s*[#;]/.test(line)
      if (!/^[ \t]/.test(line))
        open = line === '' || isComment ? undefined : { at: lines.length, isShown: isKept.test(line) }
      if (isComment) lines.push(line.replace(/[#;].*/, '#'))
      else if (open === undefined || !/^[ \t]+(?!\w+\s*=)\S/.test(line))
        lines.push(isKept.test(line) ? line : maskOsloValue(line))
      else if (open.isShown && lines[open.at]?.includes('://')) {
        lines[open.at] += line.trimStart()
        lines.push('#')
      } else lines.push(open.isShown ? line : line.replace(/\S.*/, '***'))
    }
    // Without a scheme, nothing tells the password from the rest.
    const maskLogin = (line: string): string => (line.includes('://') ? line : line.replace(/[=:].*@/, '= ***@'))
    return dropComments(maskLogins(lines.map(maskLogin).join('\n')), '(?<=\\s)[#;]')
  }
}

/** The error of oslo.config's parser quotes the invalid line. */
export const maskOsloError: Mask = (text) => text.replace(/(?<=: ['"]).*(?=['"]$)/gm, maskOsloValue)

/** Masks a file in which `#` begins a comment anywhere. */
export const maskSettings: Mask = (text) => dropComments(maskAnyText(text), '#')

/** `cookie` is also a keyword of HAProxy, and its parser needs that line. */
export const maskHaproxy: Mask = (text) =>
  dropComments(
    text.replace(/.+/g, (line) => (/^\s*(?:cookie|server|default-server)\s/.test(line) ? line : maskAnyText(line))),
    '#'
  )

export const maskCorosync: Mask = (text) =>
  dropComments(maskLogins(text).replace(/^([ \t]*key:).*/gm, '$1 (not shown)'))

/** Adds a line with a fingerprint for each password. keepalived uses only the first eight characters of a password. */
export const maskKeepalived: Mask = (text) => {
  const passwords = [...text.matchAll(/^[^#!\n]{0,200}auth_pass[ \t]+"?([^"\s}]{1,8})/gm)].slice(0, 20)
  const added = passwords.map(([, password = '']) => `\nauth ${fingerprint(password, 12)}\n`)
  const masked = text.replace(/(auth_pass[ \t]+)(?:"[^"\n]*"|[^\s}]+)/g, '$1***')
  return dropComments(maskLogins(masked), '(?<!\\S)[#!]') + added.join('')
}

/**
 * Masks the XML of Pacemaker's configuration, and removes its comments and the text between tags.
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

/** Masks the output of `my_print_defaults`, and adds a fingerprint of the credentials for state transfers. */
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
