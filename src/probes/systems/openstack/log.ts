import * as z from 'zod'
import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { joinWords, script } from '../../shell.ts'
import type { Service } from './names.ts'

const summarize = (command: string): ProbeSection => ({
  command: joinWords(command, '|', script('systems/openstack/errors.sh'))
})

export const logSections = ({ project, unit }: Service) =>
  ({
    log: summarize(`tail -c 200000 /var/log/${project}/${unit}.log 2>/dev/null`),
    // The journal has what the service says before it opens its log file, or when it cannot.
    journal: { ...summarize(`journalctl -u ${unit} -n 200 -o cat -q --no-pager`), explains: true }
  }) satisfies Record<string, ProbeSection>

/** Reads the log of `keystone-manage`, which prints nothing when it fails. */
export const manageSection = ({ project }: Service): ProbeSection => ({
  ...summarize(`tail -q -c 200000 /var/log/${project}/${project}.log /var/log/${project}/*manage*.log 2>/dev/null`),
  explains: true
})

export const logFacts = {
  log: {
    /** These errors and warnings are the last since the start. */
    errors: z.array(z.string()),
    /** These errors came at least three times, the last time in the last two minutes. */
    repeatedErrors: z.array(z.string())
  },
  journal: { startErrors: z.array(z.string()) }
} as const

/** These messages say nothing about a fault. Most are answers to the false logins of probes and health checks. */
const noise: readonly RegExp[] = [
  /Could not find domain: none\.$/,
  /^Authorization failed\. The request you have made requires authentication\. from \S+?(?::|$)/,
  /Could not recognize Fernet token \d+|^Authorization failed for token|^Failed to validate token/,
  /^(?:(?:Unhandled error: )?OSError: write error|.*(?:SIGPIPE: writing to a closed|uwsgi_response_\w+\(\): (?:Broken pipe|Connection reset by peer)))/,
  /apparmor|aa_change_/i,
  /^(?:The above exception was the direct cause|During handling of the above exception|\(Background on this error|\[SQL: |\[parameters: )/,
  /^\S+\.service: (?:Failed with result|Main process exited|Scheduled restart)|^Failed to start \S+\.service/,
  /^unable to load app 0 |^\*\*\* no app loaded|^--- no python application found/,
  /^Deprecated: |DeprecationWarning: |^Policy .* (?:was|is) deprecated|^Deprecated policy rules found/,
  /^Truncating password to algorithm specific|UserWarning: Invalid uuid|^AuthToken middleware is set with/
]

/** With its request id, the same error would differ from request to request and from controller to controller. */
const requestId = / \(Request-ID: req-[\da-f-]+\)/g

interface Message {
  readonly count: number
  readonly secondsAgo: number
  readonly isWarning: boolean
  readonly text: string
}

const readMessages = ({ output }: SectionOutput): readonly Message[] => {
  const now = Date.parse(`${/^now (\S+)$/m.exec(output)?.[1]}Z`)
  const all = splitLines(output).flatMap((line) => {
    const [, count, time, level, text] = /^(\d{1,9}) (\S+) (\S+) (.+)$/.exec(line) ?? []
    if (text === undefined || noise.some((pattern) => pattern.test(text))) return []
    const secondsAgo = (now - Date.parse(`${time}Z`)) / 1000
    return [
      {
        count: Number(count),
        secondsAgo,
        isWarning: level === 'WARNING',
        text: text.replace(requestId, '').replace(/^: /, '').trim()
      }
    ]
  })
  // Each library on the way repeats an exception with its own words in front. The shortest form says the same.
  return all.filter(({ text }, at) =>
    all.every((other, place) =>
      other.text === text ? place <= at : other.text.length < 20 || !text.includes(other.text)
    )
  )
}

/** Reads the last two errors and the last warning, which often has the reason that an error lacks. */
export const readErrors = (section: SectionOutput): string[] => {
  const all = readMessages(section)
  const errors = all.filter(({ isWarning }) => !isWarning).slice(-2)
  const warnings = all.filter(({ isWarning }) => isWarning).slice(errors.length - 3)
  return [...errors, ...warnings].map(({ text }) => text)
}

export const readLogs = ({ log, journal }: Readonly<Record<'log' | 'journal', SectionOutput>>) => ({
  errors: readErrors(log),
  repeatedErrors: readMessages(log)
    .filter(({ count, secondsAgo, isWarning }) => !isWarning && count >= 3 && secondsAgo < 120)
    .slice(-2)
    .map(({ text }) => text),
  startErrors: readErrors(journal)
})
