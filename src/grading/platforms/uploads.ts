// This module reads the names that learning platforms give to downloads. Bulk uploads find students by the same names.

export interface Upload {
  readonly platform: 'brightspace' | 'moodle' | 'canvas'
  /** The download is a folder or an archive. */
  readonly download: string
  /** The account tells the uploaders of one download apart. */
  readonly account: string
  /** A file's id is made from this part of the name, which is the same in the downloads of all assignments. */
  readonly owner: string
  /** The platform writes the student's name like this. */
  readonly name: string
  /** A feedback page for this account needs this path, plus an ending. */
  readonly feedback: string
  /** The name has the platform's mark for an upload after the deadline. Only Canvas writes such a mark. */
  readonly isLate: boolean
}

interface Form {
  readonly platform: Upload['platform']
  readonly pattern: RegExp
  /** Tells whether a folder this many levels above the file can have such a name. Level 0 is the file. */
  readonly fitsLevel: (level: number) => boolean
}

const forms: readonly Form[] = [
  {
    // The form is `USER-ASSIGNMENT - NAME - DATE`. The date has a day, a year and a time, unlike an instructor's
    // `2026-27 - Cloud - Week 3`.
    platform: 'brightspace',
    pattern: /^(?<account>(?<owner>\d+))-\d+ - (?<name>.+?) - (?:\D*\d+\D){2}\D*\d.*/,
    fitsLevel: (level) => level <= 1
  },
  {
    // The form is `NAME_PARTICIPANT_assignsubmission_file`. With anonymous submissions, all names are the same.
    platform: 'moodle',
    pattern: /^(?<name>(?<owner>[^_]*))_(?<account>\d+)_assignsubmission_file/,
    fitsLevel: () => true
  },
  {
    // With anonymous grading, the form is `LATE_anon_ID_ATTACHMENT_FILE`.
    platform: 'canvas',
    pattern: /^(?<late>LATE_)?anon_(?<account>\d*[A-Za-z][A-Za-z\d]*)_\d+(?=_)/,
    fitsLevel: (level) => level === 0
  },
  {
    // The form is `name_LATE_USER_ATTACHMENT_FILE`. Canvas takes the first two numbers between underscores.
    platform: 'canvas',
    pattern: /^(?!\d+_)(?<name>[^_]*)_(?<late>(?:LATE|late)_)?(?:(?!\d+_)[^_]*_)*(?<account>(?<owner>\d+))_\d+(?=_)/,
    fitsLevel: (level) => level === 0
  }
]

/** Names come from an archive. They must not leave the folder, and have to be valid on Windows. */
const toSafeName = (name: string): string => name.replace(/[\p{C}<>:"|?*]|^[.~]|[. ]$/gu, '-')

/** A file's name may have 255 bytes, and needs room for its ending. */
const maxNameBytes = 220

/** The outermost name counts, because a student chooses the inner names. The instructor chooses the archive's path. */
export const findUpload = (file: string): Upload | undefined => {
  const parts = file.split(/[/\\]/)
  const archive = parts.slice(0, -1).findIndex((part) => /\.zip$/i.test(part))
  for (let index = archive + 1; index < parts.length; index += 1) {
    const level = parts.length - 1 - index
    for (const { platform, pattern, fitsLevel } of forms) {
      const found = fitsLevel(level) ? pattern.exec(parts[index] ?? '') : null
      if (found === null || Buffer.byteLength(found[0]) > maxNameBytes) continue
      const { account = '', owner = '', name = '', late } = found.groups ?? {}
      const feedback = `${toSafeName(found[0])}${platform === 'brightspace' && level > 0 ? '/' : '_'}feedback`
      return {
        platform,
        download: parts.slice(0, index).join('/'),
        account,
        owner,
        name,
        feedback,
        isLate: late !== undefined
      }
    }
  }
  return undefined
}

/** Platforms add a list of the submissions, and the texts and links that students have typed. */
export const isOfPlatform = (file: string): boolean =>
  /_assignsubmission_(?:onlinetext|comments)/.test(file) ||
  (/(?:^|[/\\])(?:index|[^/\\]*_(?:\d+|(?<=anon_)[A-Za-z\d]+)_(?:text|link))\.html$/.test(file) &&
    findUpload(file) === undefined)
