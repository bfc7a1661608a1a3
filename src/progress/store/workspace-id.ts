// The manifest and the lines of the journal store these ids of workspaces.

export type WorkspaceKind = 'course' | 'lab' | 'challenge' | 'exam'

/** The workspace with this id has all labs that share their controllers. */
export const courseWorkspace = 'course'

/** @param name is the id of a standalone lab, of one run of a challenge, or of an exam */
export const makeWorkspaceId = (kind: Exclude<WorkspaceKind, 'course'>, name: string): string => `${kind}/${name}`

/** Ids are checked with this pattern, because an id becomes part of a path, and a desk's manifest is not trusted. */
export const workspaceIdPattern = /^(?:course|(?:lab|challenge|exam)\/[\w-]{1,80})$/

export const parseWorkspaceId = (id = courseWorkspace): { readonly kind: WorkspaceKind; readonly name: string } => {
  const [kind, name = ''] = id.split('/')
  return { kind: kind === 'lab' || kind === 'challenge' || kind === 'exam' ? kind : 'course', name }
}

/** The course and the standalone labs are homework: they share the learner's values, answers and hints. */
export const isHomeworkId = (id: string | undefined): boolean => ['course', 'lab'].includes(parseWorkspaceId(id).kind)
