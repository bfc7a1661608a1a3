import { QuorateError } from '../../common/errors.ts'
import { defaultRelease, type Release } from '../../common/release.ts'
import { readMachineSettings } from '../../course/lint/machines.ts'
import type { CourseBox } from '../../engine/engine.ts'
import { readManifest } from '../store/manifest.ts'
import type { TestbedContext } from './session.ts'

/** The release that a new lab gets. @throws call error `course-broken` where `course.yaml` has mistakes */
export const chooseDebianRelease = async ({ courseFolder }: Pick<TestbedContext, 'courseFolder'>): Promise<Release> =>
  (await readMachineSettings(courseFolder)).release ?? defaultRelease

/**
 * The release of the lab, or of a new one where there is none. For commands that only look: a broken file, which other
 * commands report, does not stop them.
 */
export const findDebianRelease = async (context: Pick<TestbedContext, 'home' | 'courseFolder'>): Promise<Release> => {
  try {
    return (await readManifest(context.home))?.release ?? (await chooseDebianRelease(context))
  } catch (error) {
    if (error instanceof QuorateError) return defaultRelease
    throw error
  }
}

/** A broken `course.yaml` names none. The commands that need the course report it. */
export const readCourseBoxes = async ({
  courseFolder
}: Pick<TestbedContext, 'courseFolder'>): Promise<readonly CourseBox[]> =>
  (await readMachineSettings(courseFolder).catch(() => undefined))?.boxes ?? []
