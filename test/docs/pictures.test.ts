// `npm run captures` draws the pictures from the real program. This test fails when one shows a text that the program has lost.

import { globSync } from 'node:fs'
import { expect, it } from 'vitest'
import { read } from './pages.ts'

/** Lines are broken in other places on a screen, and markup is not shown. */
const lettersOf = (text: string): string => text.replace(/\P{L}/gu, '')

const sources = [
  'src/i18n/**/*.ts',
  'src/probes/**/*.{en,zh-CN}.ts',
  'labs/{*-memcached,diagnoses,drills,experiments}/**/*.{md,yaml}',
  'docs/captures/replay.json'
]
const known = lettersOf(globSync(sources).map(read).join())

/** Commands and their output, the signs of the timeline, and the name of a key. */
const notWords =
  /^reach .*|controller\d# .*|^ *(?:\* |inet |resource |Total |Quorate:|wsrep_|galera,).*|LISTEN|rabbitmq-diagnostics .*|Free disk space alarm .*|npm start .*|x{2,}|Shift-PgUp/

/** The values that are filled into texts. */
const values = /controller\d|Galera|Corosync|Pacemaker|HAProxy|RabbitMQ|Memcached|rows|记录|用户的请求/

const betweenPhrases = new RegExp(String.raw`${notWords.source}|${values.source}|&\w+;|[^\p{L} '-]`, 'u')

/** Each Chinese character is an element of its own, so elements that touch are joined. */
const textsOf = (svg: string): string[] => {
  let end = Number.NaN
  return [...svg.matchAll(/<text x="([\d.]+)" textLength="([\d.]+)"[^>]*>([^<]*)/g)]
    .map(([, x, length, text]) => {
      const touches = Math.abs(Number(x) - end) < 1
      end = Number(x) + Number(length)
      return touches ? text : `\n${text}`
    })
    .join('')
    .split('\n')
}

const findLost = (svg: string): string[] =>
  [...new Set(textsOf(svg).flatMap((text) => text.split(betweenPhrases)))].filter(
    (phrase) => !known.includes(lettersOf(phrase))
  )

it.each(globSync('docs/captures/*.svg'))('%s shows only texts that the program and the course have', (file) => {
  expect(textsOf(read(file)).length).toBeGreaterThan(20)
  expect(findLost(read(file))).toEqual([])
})

it.each([
  ['lab.en', 'Listen on the management', 'Bind to the management'],
  ['lab.zh-CN', '>监<', '>收<']
])('one changed word in %s would be found', (name, from, to) => {
  expect(findLost(read(`docs/captures/${name}.svg`).replace(from, to))).toHaveLength(1)
})
