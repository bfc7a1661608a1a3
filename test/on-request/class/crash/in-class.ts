// What a class may have on its server after a command has crashed and the next one has run.

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { deriveId, nameClassProject, nameSeatParts } from '../../../../src/class/names.ts'
import { maxCopies } from '../../../../src/class/servers/placement.ts'
import { requireClass } from '../../../../src/class/store.ts'
import { locateHome } from '../../../../src/progress/store/home.ts'
import { type Instructor, lxc } from '../../../class/instructor.ts'

interface Instance {
  readonly name: string
  readonly status: string
  readonly snapshots: readonly { readonly name: string }[] | null
}

/** Everything of a class that a crash could leave or change, without its saved exams and their seats. */
export const inventoryOf = async ({ environment }: Instructor): Promise<readonly string[]> => {
  const home = locateHome(environment)
  const { id, learners } = await requireClass(home)
  const ofExams = learners.flatMap(({ otherSeats = [] }) => otherSeats)
  const query = async <T>(path: string): Promise<readonly T[]> => JSON.parse(await lxc(['query', path]))
  const projects = [nameClassProject(id), ...learners.map(({ seat }) => nameSeatParts(seat.id).project)]
  const instances = await Promise.all(
    projects.map((name) => query<Instance>(`/1.0/instances?recursion=2&project=${name}`))
  )
  const named = await Promise.all(['projects', 'certificates'].map((all) => query<Instance>(`/1.0/${all}?recursion=1`)))
  // Other classes on this engine have places for grading, too.
  const places = learners.flatMap(({ seat }) =>
    Array.from({ length: maxCopies + 1 }, (_, turn) => deriveId(id, seat.server, seat.member, turn))
  )
  const ofClass = new RegExp(`^quorate-(?:(?:copy|grader)-(?:${places.join('|')})|class-${id}-)`)
  return [
    ...instances
      .flat()
      .filter(({ name }) => !name.startsWith('exam-') && !ofExams.some((seat) => name.endsWith(seat.id)))
      .map(({ name, status, snapshots }) => [name, status, ...(snapshots ?? []).map((one) => one.name)].join(' ')),
    ...named.flat().flatMap(({ name }) => (ofClass.test(name) ? name : [])),
    ...readdirSync(join(home.folder, 'class'), { recursive: true, encoding: 'utf8' }).filter((path) =>
      /^copies-\w+\/\w+$/.test(path)
    )
  ].sort()
}
