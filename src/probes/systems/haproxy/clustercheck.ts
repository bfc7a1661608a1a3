import * as z from 'zod'
import { defineEndpoint, readHttpAnswer } from '../../debian/endpoint.ts'
import { defineProbe, notUnderstood, type ProbeSection, splitLines } from '../../probe.ts'
import { en } from './clustercheck.en.ts'
import { zhCN } from './clustercheck.zh-CN.ts'

/** The packages of Galera, Percona and MariaDB all use this port for the health check of the database. */
const endpoint = defineEndpoint({
  port: 9200,
  path: '/',
  usualUnits: ['clustercheck.service', 'clustercheck.socket', 'mysqlchk.socket', 'xinetd.service']
})

/**
 * This section prints the last minute's messages of the programs behind the port, which were asked in that minute, and
 * the line that names the interpreter of the usual script.
 */
const wordsSection: ProbeSection = {
  explains: true,
  // `cat -v` shows a carriage return as ^M.
  before: `for file in /usr/local/bin/clustercheck /usr/bin/clustercheck; do
  [ ! -f $file ] || { echo "first $(head -n 1 $file | head -c 200 | cat -v)"; break; }
done`,
  command: `timeout 2 journalctl -u 'clustercheck*' -u 'mysqlchk*' --since -1min -n 20 -o short-unix --no-hostname -q --no-pager | grep -v -E '^[0-9.]+ systemd\\[' | cut -c 1-300 | tail -n 5`,
  excerpt: (output) => splitLines(output).map(messageOf).join('\n')
}

/** Removes the times and the name of the program from a line of the journal. */
const messageOf = (line: string): string =>
  line.replace(/^\d+\.\d+ [^:]{1,60}: /, '').replace(/^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d (?:\S+\[\d+\] )?/, '')

export const clustercheck = defineProbe({
  id: 'clustercheck',
  words: { en, 'zh-CN': zhCN },
  files: ['/etc/clustercheck.cnf', '/usr/local/bin/clustercheck', '/etc/xinetd.d/mysqlchk'],
  sections: { ...endpoint.sections, words: wordsSection },
  errorOutput: [
    { fact: 'errors', explains: ['status', 'answer'] },
    { fact: 'text', explains: ['status'] }
  ],
  options: [
    { names: ['user', 'host', 'port', 'socket', 'protocol'].map((name) => `[client] ${name}`), explains: ['status'] }
  ],
  facts: {
    ...endpoint.facts,
    answer: {
      ...endpoint.facts.answer,
      text: z.string().optional(),
      /** The check reports a failure without the state of the node, because it could not query the database. */
      stateless: z.boolean()
    },
    words: {
      /** The first line of the usual script names its interpreter. A carriage return is shown as `^M`. */
      interpreter: z.string().optional(),
      /** The programs behind the port wrote these lines last to the journal. */
      errors: z.array(z.string())
    }
  },
  absenceShownBy: 'sockets',
  parse: (sections, context) => {
    const read = endpoint.read(sections, context)
    if (read === undefined) return notUnderstood
    if (read === 'absent') return { kind: 'absent' }
    const text = readHttpAnswer(sections.answer)?.text
    const stateless = read.status === 503 && /\(state= status=\)/.test(text ?? '')
    const lines = splitLines(sections.words.output).filter((line) => line !== '')
    const first = lines.find((line) => line.startsWith('first '))
    // socat logs the line about signal 15 at every restart.
    const errors = lines.filter((line) => line !== first && !line.endsWith('W exiting on signal 15')).map(messageOf)
    return {
      kind: 'known',
      facts: {
        ...read,
        text,
        stateless,
        interpreter: first?.slice('first '.length),
        errors: [...new Set(errors)].slice(-2)
      }
    }
  }
})
