// Ends the program at a chosen call to the engine, and has the smallest course whose grade tells what was lost.

import { hash } from 'node:crypto'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { inMinutes } from '../../../course/with-grading.ts'
import type { Ran } from '../../../support/program.ts'

/** `QUORATE_CRASH_SEED` gives another sample, and the other way to crash at about half of the calls. */
const seed = process.env['QUORATE_CRASH_SEED'] ?? '1'

/** A number from 1 to `count` that the seed gives for a name. */
export const draw = (name: string, count: number): number =>
  (Number.parseInt(hash('sha256', `${seed} ${name}`).slice(0, 8), 16) % count) + 1

/**
 * The environment of a program that crashes at one of its calls that change something on the engine.
 * @param at counts from 1
 * @param from a pattern for the first call that counts
 */
export const crashAt = (at: number, from?: string): NodeJS.ProcessEnv => ({
  NODE_OPTIONS: `--import=${new URL('hook.js', import.meta.url)}`,
  QUORATE_CRASH: JSON.stringify({ at, from, way: draw(`way ${at}`, 2) === 1 ? 'kill' : 'cut' })
})

/** The call at which a program has crashed; undefined where it ended before that. */
export const crashOf = ({ stderr }: Ran): string | undefined => /crash: (.*)/.exec(stderr)?.[1]

const check = (id: string, points: number, rest: object) => ({ id, task: 'work', title: id, why: id, points, ...rest })
const look = (id: string, points: number, run: string) =>
  check(id, points, { tier: 'foundation', run, expect: { 'run.exitCode': 0 }, within: '5s' })

const experiment = [
  { says: 'The homework is spoilt', on: 'each', run: 'rm -f /root/homework' },
  {
    says: 'The virtual BMC and the power strip answer',
    on: ['controller1'],
    run: `curl -fsk -u admin:{{bmcPassword}} https://{{labHost}}:{{bmcPort}}/redfish/v1/Systems/controller2 | grep -q '"On"' &&
curl -fs -u admin:{{bmcPassword}} http://{{labHost}}:{{stripPort}}/hidden.htm | grep -q P02=1`
  }
]

/** Each check has another power of two, so that the points say which one has failed. */
const lab = {
  id: 'small',
  title: 'Small',
  summary: 'Small',
  minutes: 5,
  points: 15,
  tasks: [{ id: 'work', title: 'Work', hints: ['One', 'Two', 'Three'] }],
  checks: [
    look('files', 1, 'grep -q work /etc/hosts'),
    look('service', 2, 'systemctl is-active worker'),
    look('backup', 4, 'curl -fs http://{{labHost}}:{{storePort}}/work'),
    check('fenced', 8, { tier: 'experiment', experiment })
  ]
}

/** Earns all points on each controller, with a service that is not enabled. */
export const work = `echo '# work' >>/etc/hosts
printf '[Service]\\nExecStart=sleep infinity\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/worker.service
systemctl start worker
curl -fs -T /etc/hostname "http://$(awk '/controller1/ { sub(/[0-9]+$/, 1, $1); print $1; exit }' /etc/hosts):8912/work"`

export const fullPoints = lab.points

export const examId = (number: number): string => `exam-${number}`

/** Writes the course with so many exams on its one lab, which are all open. @param more replaces keys of the exams */
export const writeSmallCourse = (
  folder: string,
  exams: number,
  more: object = {},
  steps: readonly object[] = experiment
): void => {
  const times = { opens: inMinutes(-5), closes: inMinutes(24 * 60), minutes: 60, ...more }
  const planned = Array.from({ length: exams }, (_, index) => ({ id: examId(index + 1), labs: ['small'], ...times }))
  const course = { id: 'small', title: 'Small', languages: ['en'], labs: ['small'], grading: { exams: planned } }
  const files = {
    'course.yaml': JSON.stringify(course),
    '01-small/lab.yaml': JSON.stringify(lab, (key, value) => (key === 'experiment' ? steps : value)),
    '01-small/lesson.en.md': '# Small\n\n## Work {#work}\n\nWork.\n',
    '01-small/solution/01-work.sh': `#!/bin/bash\n${work}\n`
  }
  rmSync(folder, { recursive: true, force: true })
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), content)
  }
}
