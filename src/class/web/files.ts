// This module lets a learner download submissions and reports from the desk.

import type { ServerResponse } from 'node:http'
import { quote } from '../../probes/shell.ts'
import { runOnDesk } from './desk.ts'
import { limits } from './limits.ts'
import type { DeskLogin } from './logins.ts'

const kinds = ['quorate', 'html', 'xml', 'json', 'csv', 'txt'].map((ending) => `-name '*.${ending}'`).join(' -o ')

/** The command lists the newest files in the home and one folder below it. Each name ends with a zero byte. */
const listCommand = `find . -maxdepth 2 -type f -not -path '*/.*' \\( ${kinds} \\) -size -${limits.fileBytes}c -printf '%T@ %P\\0' | sort -zrn | head -zn 50 | cut -zd ' ' -f 2-`

/** The command prints one byte more than the file has, which distinguishes an empty file from a missing file. */
const readCommand = (name: string): string => {
  const path = quote(`./${name}`)
  return `[ -f ${path} ] && [ "$(stat -L -c %s ${path})" -lt ${limits.fileBytes} ] && printf + && cat ${path}`
}

/** The limit is in milliseconds. */
const timeLimit = 120_000

/** A report is HTML from a learner's machine. It must never be shown as a page of this server. */
const describeDownload = (name: string): Readonly<Record<string, string>> => ({
  'Content-Type': 'application/octet-stream',
  'Content-Disposition': `attachment; filename*=UTF-8''${encodeURIComponent(name.replace(/^.*\//s, '')).replaceAll("'", '%27')}`
})

/**
 * Sends a file of the desk, or without a name the list of files.
 * @returns why nothing was sent
 */
export const sendFile = async (
  login: DeskLogin,
  name: string | undefined,
  response: ServerResponse
): Promise<'absent' | 'unreachable' | undefined> => {
  let sent = 0
  const command = name === undefined ? `printf +; ${listCommand}` : readCommand(name)
  const running = runOnDesk(login, command, {}, (chunk) => {
    const isFirst = sent === 0
    sent += chunk.length
    if (sent > limits.fileBytes) return void response.destroy()
    if (isFirst) response.writeHead(200, describeDownload(name ?? 'files'))
    if (!response.write(chunk.subarray(isFirst ? 1 : 0))) running.hold(true)
  })
  const timer = setTimeout(() => response.destroy(), timeLimit)
  response.on('drain', () => running.hold(false)).on('close', running.close)
  const isWhole = (await running.ended) === 'ended'
  clearTimeout(timer)
  if (sent === 0) return isWhole ? 'absent' : 'unreachable'
  // A download that broke off must not look complete.
  response[isWhole ? 'end' : 'destroy']()
  return undefined
}
