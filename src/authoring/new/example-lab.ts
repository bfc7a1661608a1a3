import { stringify } from 'yaml'
import { type Locale, type LocalizedText, locales, type Messages } from '../../i18n/messages.ts'

/** `all` has the texts of all languages, and `own` has the author's language, for comments. */
export interface Catalogues {
  readonly all: Readonly<Record<Locale, Messages>>
  readonly own: Messages
}

type Example = Messages['course']['example']

const inAll = ({ all }: Catalogues, textOf: (example: Example) => string): LocalizedText => ({
  en: textOf(all.en.course.example),
  'zh-CN': textOf(all['zh-CN'].course.example)
})

const yaml = (value: object): string => stringify(value, { lineWidth: 110, singleQuote: true })

/** Formats a part of a YAML file with a comment above it. */
const part = (comment: string, value: object): string => `\n# ${comment}\n${yaml(value)}`

export const buildExampleCourse = (id: string, lab: string, catalogues: Catalogues): string =>
  yaml({ id, title: inAll(catalogues, ({ course }) => course), labs: [lab] })

/** Writes the YAML of a lab with one task, check, question, mistake and route. */
export const buildExampleLab = (id: string, catalogues: Catalogues): string => {
  const text = (textOf: (example: Example) => string): LocalizedText => inAll(catalogues, textOf)
  const { comments } = catalogues.own.course.example
  const head = {
    id,
    title: text(({ title }) => title),
    summary: text(({ summary }) => summary),
    minutes: 20,
    points: 3
  }
  const task = {
    id: 'install',
    title: text(({ task }) => task),
    hints: [text(({ hints }) => hints.meaning), text(({ hints }) => hints.look), text(({ hints }) => hints.idea)]
  }
  const check = {
    id: 'running',
    task: 'install',
    title: text(({ check }) => check),
    why: text(({ why }) => why),
    tier: 'foundation',
    expect: { 'memcached.active': true },
    within: '5s',
    points: 2
  }
  const question = {
    id: 'what-is-lost',
    task: 'install',
    kind: 'choice',
    question: text(({ question }) => question),
    choices: [
      { text: text(({ right }) => right.text), correct: true, explain: text(({ right }) => right.explain) },
      { text: text(({ wrong }) => wrong.text), explain: text(({ wrong }) => wrong.explain) }
    ],
    points: 1
  }
  const mistake = { name: 'stopped', on: ['controller2'], fails: ['running'], diagnosis: exampleDiagnosisCode }
  const route = { name: 'own-unit', title: text(({ route }) => route) }
  return [
    yaml(head),
    part(comments.tasks, { tasks: [task] }),
    part(comments.checks, { checks: [check] }),
    part(comments.quiz, { quiz: [question] }),
    part(comments.mistakes, { mistakes: [mistake] }),
    part(comments.routes, { routes: [route] })
  ].join('')
}

export const exampleDiagnosisCode = 'memcached.stopped'

export const buildExampleDiagnoses = (catalogues: Catalogues): string =>
  yaml([
    {
      code: exampleDiagnosisCode,
      when: { 'memcached.active': false },
      message: inAll(catalogues, ({ diagnosis }) => diagnosis),
      look: 'systemctl status memcached'
    }
  ])

const lesson = ({ course: { example } }: Messages): string => `# ${example.title}

${example.introduction}

## ${example.task} {#install}

${example.section}

\`\`\`sh
apt update
apt install -y memcached
\`\`\`
`

export const buildExampleLessons = ({ all }: Catalogues): readonly (readonly [Locale, string])[] =>
  locales.map((locale) => [locale, lesson(all[locale])])

/** The example lesson runs this command, so `commands.yaml` has to list it. */
export const exampleCommand = 'apt'

const install = `export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq memcached
`

const script = (comment: string, commands: string): string =>
  `#!/bin/bash\n# ${comment}\nset -euo pipefail\n\n${commands}`

/** The key is the path in the lab's folder. */
export const exampleScripts: Readonly<Record<string, string>> = {
  'solution/01-install.sh': script(
    'Debian starts the service when it installs the package.',
    `${install}systemctl enable --quiet --now memcached\n`
  ),
  'mistakes/stopped.sh': script('Stopped for an experiment and forgotten.', 'systemctl stop memcached\n'),
  'routes/own-unit/01-install.sh': script(
    'A unit file in /etc takes the place of the one that the package brings.',
    `${install}
cat > /etc/systemd/system/memcached.service <<'UNIT'
[Unit]
Description=memcached
After=network.target

[Service]
ExecStart=/usr/bin/memcached -u memcache -l 127.0.0.1
Restart=on-failure

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet memcached
systemctl restart memcached
`
  )
}
