import { reasonIn } from './lab.ts'

type Names = readonly string[]

/** These texts are for `export`, for `import`, and for a testbed whose home is gone. */
export const backup = {
  firstStart: 'To go on from a backup or a file that you handed in: quorate import FILE',
  exported: (file: string) =>
    `Your progress is in ${file}.\nKeep a copy on another disk. Give it to nobody: it has your key for hand-ins.\nOn another computer, run: quorate import FILE`,
  from: (p: { time: string; student: string | undefined }) =>
    `The file has the progress${p.student ? ` of ${p.student}` : ''} from ${p.time}.`,
  kinds: {
    first: 'There is no work on this computer that it would replace.',
    joins:
      'It is joined with the progress on this computer. First answers and hints of both count. The controllers stay as they are.',
    replaces:
      'It REPLACES the progress on this computer, which was made with other values. That progress is kept in a file, which you can import again.'
  },
  points: 'Your points:',
  needControllers: 'Answers count at once. Checks count only while the controllers have that work.',
  lab: (p: { id: string; shownBefore: number; shownAfter: number; after: number; isPassed: boolean }) =>
    `${p.id}: ${p.shownBefore} now, ${p.shownAfter} afterwards${p.after > p.shownAfter ? `; you had reached ${p.after}` : ''}${p.isPassed ? ' (passed)' : ''}`,
  failed: (labs: Names) =>
    `These labs are not rebuilt for free, because an experiment has failed in its last run: ${labs.join(', ')}. Do them again by hand, or pass the experiment on the other computer and export again.`,
  values: 'The lessons get the passwords and numbers of the file.',
  newKey: 'The file has no key, so your next hand-in is signed with a new one. Your earlier hand-ins still count.',
  unrecorded: (drills: Names) =>
    `The file lacks the recordings of these drills: ${drills.join(', ')}. Before you hand in the drills, also import a file that has them.`,
  course: (p: { id: string; source: string }) => `The course changes to ${p.id} (${p.source}).`,
  question: 'Import it?',
  nothingNew: 'This computer has everything that is in the file. Nothing was changed.',
  done: 'The progress is imported.',
  kept: (file: string) => `The progress from before is kept in ${file}`,
  notImported: (p: { why: string; file: string }) =>
    `The progress of the machine could not be imported. ${p.why} It is kept in ${p.file}`,
  next: (p: { lab: string; hasLab: boolean }) =>
    `Checks show their points when the controllers have that work.\nTo rebuild the labs that you have passed, at no cost:\n${p.hasLab ? '' : '  quorate up\n'}  quorate goto ${p.lab} --needed`,
  rebuilds: (labs: Names) =>
    `The tasks of ${labs.join(', ')} that you have passed before cost no points. The controllers get the reference files for them, not the files that you wrote.`,
  lost: {
    found: (p: { id: string; prefix: string; home: string }) => ({
      message: `Your controllers ${p.id} (addresses ${p.prefix}) still exist, but their data in ${p.home} is gone.`,
      fix: `If you have moved that folder, move it back. To go on with these controllers: quorate up --adopt ${p.id}. To remove them: quorate destroy --lost ${p.id}`
    }),
    question: 'Adopt them (a), remove them (r), or leave them and make new ones (l)?',
    replaces:
      'Those controllers have other values than your progress here, which would be set aside in a file. Adopt them?',
    adopted: (id: string) => `The controllers ${id} are adopted, with their values. Their snapshots have new names.`,
    withoutProgress:
      'Your answers and results were in the lost folder. To get them from a backup or a hand-in: quorate import FILE',
    removed: (id: string) => `The controllers ${id} are removed.`
  }
} as const

const refusals = {
  foreign: 'is neither a backup nor a submission of Quorate',
  page: 'is a web page, probably your feedback: rename it to feedback.html to read it. Your submission is the file that you uploaded yourself',
  damaged: 'is damaged: it is incomplete, or was changed after Quorate wrote it',
  'too-large': 'is larger than a backup can be (12 MiB, and 72 MiB unpacked)',
  newer: 'was written by a newer version of Quorate'
} as const

export const backupErrors = {
  'export-exists': (p: { file: string }) => ({
    message: `${p.file} exists, and has content that this backup would not have. Nothing was written.`,
    fix: 'Name another file. To take the progress from that file: quorate import FILE'
  }),
  'export-too-large': (p: { folder: string }) => ({
    message: 'The progress is too large for a backup (8 MB, and 64 MB unpacked). Nothing was written.',
    fix: `Move the recordings of practice runs out of ${p.folder}, and repeat the command.`
  }),
  'import-unreadable': (p: { path: string; detail: string }) => ({
    message: `${p.path} cannot be read: ${p.detail.startsWith('ENOENT') ? 'it does not exist' : reasonIn(p.detail)}.`,
    fix: 'Check the name of the file and its permissions.'
  }),
  'import-refused': (p: { path: string; why: keyof typeof refusals }) => ({
    message: `${p.path} ${refusals[p.why]}. Nothing was changed.`,
    fix:
      p.why === 'newer'
        ? 'Update Quorate on this computer.'
        : p.why === 'damaged'
          ? 'Copy or download it again, or take an earlier one. If a newer Quorate wrote it, update this one.'
          : 'Name a file that `quorate export` or `quorate submit` wrote. If it is in a ZIP archive, unpack that first.'
  }),
  'import-other-course': (p: { id: string; inUse: string }) => ({
    message: `The file belongs to the course «${p.id}», but this computer uses «${p.inUse}». Nothing was changed.`,
    fix: 'Get that course from your instructor, and choose it before the import: quorate course use PATH'
  }),
  'import-other-student': (p: { own: string; other: string }) => ({
    message: `The file is from «${p.other}», but the progress on this computer is from «${p.own}». Nothing was changed.`,
    fix: 'To use both on one computer, import the file into a folder of its own: export QUORATE_HOME=/path/to/folder'
  }),
  'import-other-values': (_: object) => ({
    message:
      'The controllers belong to progress with other passwords and numbers than those of the file. Nothing was changed.',
    fix: 'Remove them before the import: quorate destroy'
  }),
  'import-in-exam': (p: { exam: string }) => ({
    message: `The exam ${p.exam} has not ended, on this computer or in the file. Nothing was changed.`,
    fix: 'End it where it runs, before you export or import: quorate exam end. If that computer is lost, remove the controllers here before the import: quorate destroy'
  }),
  'import-exam-twice': (p: { exam: string }) => ({
    message: `The file and this computer have different work in the exam ${p.exam}, so they cannot be joined. Nothing was changed.`,
    fix: 'Go on with one of the two, and tell your instructor.'
  }),
  'import-outdated': (_: object) => ({
    message: 'Another command has changed the progress since the question was asked. Nothing was imported.',
    fix: 'Repeat the command.'
  }),
  'lab-lost': backup.lost.found,
  'lab-not-lost': (p: { id: string; known: Names }) => ({
    message: `«${p.id}» names no controllers of yours whose data is gone. Nothing was changed.`,
    fix:
      p.known.length > 0 ? `Name one of these: ${p.known.join(', ')}` : 'To look for such controllers: quorate doctor'
  }),
  'adopt-has-lab': (p: { id: string }) => ({
    message: `You have other controllers already, so the controllers ${p.id} cannot be adopted.`,
    fix: `To remove the present ones first: quorate destroy. To remove the old ones instead: quorate destroy --lost ${p.id}`
  })
} as const
