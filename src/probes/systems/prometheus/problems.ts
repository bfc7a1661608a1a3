import * as z from 'zod'
import { keepLines, type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { joinWords, script } from '../../shell.ts'

export const problemsSection: ProbeSection = {
  explains: true,
  waits: true,
  command: joinWords(script('systems/prometheus/find-problems.sh'), '2>/dev/null | cut -c 1-400 | head -n 500'),
  excerpt: keepLines(/^(?!label: |job: )/)
}

const texts = z.array(z.string())

export const problemFacts = {
  notReloaded: texts,
  /** These alerts are in a file that `rule_files` does not name. */
  notLoaded: texts,
  ruleErrors: texts,
  /** These selectors of rules and matchers of inhibit rules name a label, job or alert that does not exist. */
  emptySelectors: texts,
  /** These source matchers of inhibit rules select the heartbeat. */
  alwaysInhibits: texts,
  exporterErrors: texts,
  onLoopback: texts,
  startErrors: texts,
  notifyErrors: texts,
  disabled: texts,
  /** This Alertmanager has not joined these running Alertmanagers, although it has peers in its options. */
  notJoined: texts
} as const

export const readProblems = (
  { output }: SectionOutput,
  rules: readonly { readonly name: string; readonly query: string }[]
) => {
  const select = (kind: string): string[] =>
    splitLines(output).flatMap((line) => (line.startsWith(`${kind}: `) ? line.slice(kind.length + 2) : []))
  const labels = select('label')
  const values = new Map([
    ['job', select('job')],
    ['alertname', rules.map(({ name }) => name)]
  ])
  const written = [...rules.map(({ query }) => query), ...select('matcher').map((matcher) => `{${matcher}}`)].join('\n')
  // Other values, such as the status `standby`, may exist only during a fault. `label_replace` quotes its new label.
  const emptySelectors = [...written.matchAll(/(?<=[{,])(\w+)="([^"]+)"/g)].flatMap(
    ([selector, label = '', value = '']) =>
      labels.length === 0 ||
      (values.get(label)?.includes(value) ?? (labels.includes(label) || written.includes(`"${label}"`)))
        ? []
        : selector
  )
  return {
    notReloaded: select('not-reloaded'),
    notLoaded: select('not-loaded'),
    ruleErrors: select('rule'),
    emptySelectors: [...new Set(emptySelectors)],
    alwaysInhibits: select('always'),
    exporterErrors: select('exporter'),
    onLoopback: select('loopback'),
    startErrors: select('failed'),
    notifyErrors: select('notify'),
    disabled: select('disabled'),
    notJoined: select('not-joined')
  }
}
