import { QuorateError } from '../../base/errors.ts'
import { defaultRelease, type Release } from '../../base/release.ts'
import { readMachineSettings } from '../../course/lint/machines.ts'
import type { CourseBox } from '../../engines/engine.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import type { TestbedContext } from './session.ts'

/** Returns the release that a new testbed gets. @throws call error `course-broken` for a wrong `course.yaml` */
export const chooseDebianRelease = async ({ courseFolder }: Pick<TestbedContext, 'courseFolder'>): Promise<Release> =>
  (await readMachineSettings(courseFolder)).release ?? defaultRelease

/** Returns the release of the present or a new testbed. A broken file, which other commands report, is no error. */
export const findDebianRelease = async (context: Pick<TestbedContext, 'home' | 'courseFolder'>): Promise<Release> => {
  try {
    return (await readManifest(context.home))?.release ?? (await chooseDebianRelease(context))
  } catch (error) {
    if (error instanceof QuorateError) return defaultRelease
    throw error
  }
}

/** A broken `course.yaml` names no boxes. The commands that need the course report the broken file. */
export const readCourseBoxes = async ({
  courseFolder
}: Pick<TestbedContext, 'courseFolder'>): Promise<readonly CourseBox[]> =>
  (await readMachineSettings(courseFolder).catch(() => undefined))?.boxes ?? []
