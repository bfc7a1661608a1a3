import * as z from 'zod'
import { packageSection, readPackage } from '../../debian/packages.ts'
import { readJsonAs } from '../../json.ts'
import { defineProbe, notUnderstood, type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { prometheusLive } from './live.ts'
import { problemFacts, problemsSection, readProblems } from './problems.ts'
import { en } from './prometheus.en.ts'
import { zhCN } from './prometheus.zh-CN.ts'

const keywords = new Set(['and', 'or', 'unless', 'bool', 'offset', 'atan2', 'group_left', 'group_right', 'inf', 'nan'])

/** Lists the metrics without which a PromQL expression gives nothing, unless it provides for missing metrics. */
export const listMetrics = (expression: string): readonly string[] => {
  const bare = expression
    .slice(0, 4000)
    .replace(/"(?:[^"\\]|\\.)*"/g, '')
    .replace(/\{[^{}]*\}|\[[^[\]]*\]/g, ' ')
    .replace(/\b(?:by|without|on|ignoring|group_left|group_right)\s*\([^()]*\)/g, ' ')
  if (/\babsent(?:_over_time)?\s*\(|\bor\b/.test(bare)) return []
  const names = bare.split(/\bunless\b/)[0]?.match(/(?<![\w:.])[A-Za-z_][\w:]*(?![\w:]|\s*\()/g) ?? []
  return [...new Set(names)].filter((name) => !keywords.has(name.toLowerCase()))
}

/** Asks an API, and keeps of its long answer what a filter of jq selects. */
const apiSection = (url: string, filter: string): ProbeSection => ({
  command: `curl -q -s --max-time 2 "$(hostname):${url}" | jq -c '${filter}' 2>/dev/null | head -c 100000`
})

const linesAs = <T>(schema: z.ZodType<T>, { output }: SectionOutput): T[] =>
  splitLines(output).flatMap((line) => readJsonAs(schema, line) ?? [])

const ruleSchema = z.object({ name: z.string(), query: z.string(), severity: z.string().nullable() })

const texts = z.array(z.string())

const validate =
  'timeout 3 promtool check config /etc/prometheus/prometheus.yml; timeout 3 amtool check-config /etc/prometheus/alertmanager.yml'

/** A learner may monitor without Prometheus and its Alertmanager, so their absence is a fact like any other. */
export const prometheus = defineProbe({
  id: 'prometheus',
  words: { en, 'zh-CN': zhCN },
  files: ['/etc/prometheus/*.yml', '/etc/prometheus/rules/*.yml', '/etc/default/prometheus*'],
  onSomeNodes: { dependencies: ['promtool', 'fonts-glyphicons-halflings', 'javascript-common'] },
  live: prometheusLive,
  errorOutput: (['errors', 'startErrors', 'exporterErrors', 'ruleErrors'] as const).map((fact) => ({
    fact,
    explains: [fact]
  })),
  options: [
    { names: ['rule_files'], explains: ['notLoaded'] },
    { names: ['- job_name', '- source_matchers', 'target_matchers'], explains: ['emptySelectors'] },
    { names: ['ARGS', '--cluster.peer'], explains: ['notJoined'] }
  ],
  sections: {
    package: packageSection('prometheus'),
    rules: apiSection('9090/api/v1/rules', '.data.groups[].rules[] | {name, query, severity: .labels.severity}'),
    metrics: apiSection('9090/api/v1/label/__name__/values', '.data'),
    targets: apiSection(
      '9090/api/v1/targets',
      '.data.activeTargets[] | select(.health == "down") | .scrapeUrl + ": " + (.lastError | split(": ") | last)'
    ),
    alertmanagers: apiSection('9090/api/v1/alertmanagers', '.data.activeAlertmanagers | length'),
    receivers: apiSection(
      '9093/api/v2/status',
      '.config.original | test("webhook_configs:\\\\s+- send_resolved: true")'
    ),
    problems: problemsSection,
    validation: {
      explains: true,
      command: `{ ${validate}; } 2>&1 | grep -A 2 FAILED | grep -vE '^(--|$)|^Checking \\S+$|SUCCESS|failed to validate' | head -c 600`
    }
  },
  facts: {
    package: { installed: z.boolean() },
    rules: {
      /** Rules need these metrics, and Prometheus has never seen them. */
      unknownMetrics: texts,
      hasHeartbeat: z.boolean()
    },
    metrics: { metrics: z.number().optional() },
    targets: { downTargets: texts },
    alertmanagers: { alertmanagers: z.number().optional(), sendsToOne: z.boolean() },
    receivers: { alertmanagerAnswers: z.boolean(), neverResolves: z.boolean() },
    problems: problemFacts,
    validation: { errors: texts }
  },
  absenceShownBy: 'package',
  parse: (sections) => {
    const installed = readPackage(sections.package)?.installed
    if (installed === undefined) return notUnderstood
    const rules = linesAs(ruleSchema, sections.rules)
    const metrics = readJsonAs(texts, sections.metrics.output)
    const known = new Set([...(metrics ?? []), ...rules.map(({ name }) => name), 'ALERTS'])
    const alertmanagers = readJsonAs(z.number(), sections.alertmanagers.output)
    const resolves = readJsonAs(z.boolean(), sections.receivers.output)
    return {
      kind: 'known',
      // A reload or the next scrape may change all these facts.
      changedSecondsAgo: 0,
      isUndated: true,
      facts: {
        ...readProblems(sections.problems, rules),
        installed,
        unknownMetrics:
          metrics === undefined
            ? []
            : [...new Set(rules.flatMap(({ query }) => listMetrics(query)))].filter((name) => !known.has(name)),
        hasHeartbeat: rules.some(({ severity }) => severity === 'heartbeat'),
        metrics: metrics?.length,
        downTargets: linesAs(z.string(), sections.targets),
        alertmanagers,
        sendsToOne: alertmanagers === 1,
        alertmanagerAnswers: resolves !== undefined,
        neverResolves: resolves === false,
        // promtool prints an error of a rule file twice.
        errors: [
          ...new Set(
            splitLines(sections.validation.output).flatMap((line) => line.replace(/^.*FAILED:/, '').trim() || [])
          )
        ]
      }
    }
  }
})
