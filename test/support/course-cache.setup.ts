import { rmSync } from 'node:fs'
import type { TestProject } from 'vitest/node'

/** A cache of courses is valid for one version of the code, so it lasts for one run. */
export default (project: TestProject) => () =>
  rmSync(project.config.env['QUORATE_COURSE_CACHE'] ?? '', { recursive: true, force: true })
