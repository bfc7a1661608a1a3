import { classifyStateFile } from '../state-files.ts'
import { check } from './check.ts'
import { otherWays } from './downloads.ts'

const meant = (name: string | undefined): string => (name === undefined ? '' : ` Did you mean ${name}?`)

export const lab = {
  /** These steps belong to the testbed. The engine has texts for its own steps. */
  steps: {
    'wait-for-image': 'Waiting: another Quorate prepares the image',
    'wait-for-checks': 'Waiting until the checks pass'
  },
  restarted: (p: { failed: string; snapshot: string }) =>
    `This machine was restarted or lost power while the controllers ran. ${
      p.failed === ''
        ? 'They have booted again, and none of their services has failed. If a cluster does not form again, go back to the last snapshot'
        : `They have booted again, but these services are not back: ${p.failed}. Repair that as after a real power cut, or go back to the last snapshot`
    }: quorate snapshot restore ${p.snapshot}`,
  notPrepared: (nodes: string) =>
    `Quorate could not prepare ${nodes} for running without KVM, so fence devices may not start there. To try again: quorate up`,
  notBack: (services: string) =>
    `These services ran before the controllers were stopped, and are not back: ${services}. A service starts by itself only if it is enabled. To see what is wrong: quorate check. To roll back: quorate reset`,
  overloaded: 'This machine is overloaded, so the controllers answer late. End other programs, or wait.',
  overloadedInUi: 'This machine is overloaded. ? marks a check that may fail only for that reason.',
  doubtful: 'This check has passed before. It may fail now only because this machine is overloaded.',
  notStartedAgain: 'This machine was restarted or lost power while the controllers ran. To bring them back: quorate up',
  slept: (minutes: number) =>
    `This machine slept for ${minutes} min. Clusters may need a minute to form again. If one does not, restore a snapshot.`,
  progressUnreadable: (reason: string) => `Your progress cannot be read, so the course is shown without it. ${reason}`
} as const

/** These texts say why the system refuses something. The keys are the system's error codes. */
const refusals: Readonly<Record<string, string>> = {
  EACCES: 'this user has no permission',
  EPERM: 'this user has no permission',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk quota of this user is used up',
  ENOTDIR: 'a part of the path is a file and not a folder',
  EEXIST: 'a part of the path is a file and not a folder',
  ENOENT: 'the folder does not exist and cannot be made',
  ENAMETOOLONG: 'the name is too long',
  EMFILE: 'too many files are open (ulimit -n)',
  ENFILE: 'too many files are open on this machine'
}

/** Puts the error code of the system into words. An unknown error keeps its own text. */
export const reasonIn = (detail: string): string => refusals[/\bE[A-Z]+\b/.exec(detail)?.[0] ?? ''] ?? detail

const isFull = (detail: string): boolean => /\b(?:ENOSPC|EDQUOT)\b/.test(detail)

export const labErrors = {
  'file-unreadable': (p: { path: string; detail: string }) => ({
    message: `${p.path} cannot be read: ${reasonIn(p.detail)}.`,
    fix: 'Make the file readable for this user, or choose another folder: export QUORATE_HOME=/path/to/folder'
  }),
  'state-unwritable': (p: { path: string; detail: string }) => ({
    message: `${p.path} cannot be written: ${reasonIn(p.detail)}. Quorate keeps what you do there.`,
    fix: `${isFull(p.detail) ? 'Free some space on that disk, or choose a folder on another one' : 'Choose a folder that you may write to'}: export QUORATE_HOME=/path/to/folder`
  }),
  'system-refused': (p: { path: string | undefined; detail: string }) => ({
    message: `This machine does not let Quorate use ${p.path ?? 'a file that it needs'}: ${reasonIn(p.detail)}.`,
    fix: isFull(p.detail)
      ? 'Free some space on that disk, then repeat the command.'
      : 'Fix that, then repeat the command.'
  }),
  'file-damaged': (p: { path: string }) => ({
    message: `${p.path} is not what Quorate wrote: it was edited or damaged.`,
    fix: {
      manifest:
        'Move the file away, and run: quorate up. It finds your controllers, and offers to adopt them. Your points and answers stay.',
      key: 'Take the key from a backup: quorate import FILE. Without a backup, delete the file, and tell your instructor that your submissions have a new key. Your points stay.',
      choice: 'Delete the file, and choose your course or mirror again. Your work stays.',
      note: 'Delete the file, and repeat the command. It holds none of your work.',
      other: 'Do not delete the file. Correct it, or put back a copy from a backup of this machine.'
    }[classifyStateFile(p.path)]
  }),
  'progress-lost': (p: { path: string; lab: string | undefined }) => ({
    message: `${p.path} is empty, damaged or missing, and so is its spare copy. Your points depend on this file.`,
    fix: `Get it back from your newest backup or submission: quorate import FILE. ${
      p.lab === undefined
        ? 'Without such a file, correct the damaged line, or delete that line.'
        : `Without such a file, keep your controllers and all that can still be read: quorate up --adopt ${p.lab}, then quorate check --all`
    }`
  }),
  'home-copied': (p: { folder: string; original: string; manifest: string }) => ({
    message: `${p.folder} is a copy of ${p.original}, and the controllers belong to that original.`,
    fix: `Work in the original. To use only this copy, move the original away. To give this copy new controllers, delete ${p.manifest} and run: quorate up`
  }),
  'journal-too-long': (p: { path: string; megabytes: number }) => ({
    message: `Nothing was handed in: ${p.path} is over the limit of ${p.megabytes} MB, so your instructor could not open the submission.`,
    fix: 'Do not shorten the file. Ask your instructor to grade your work on this machine: quorate grade'
  }),
  'submission-refused': (p: { why: string }) => ({
    message: `Nothing was handed in, because your instructor could not open this submission (${p.why}).`,
    fix: 'Hand in fewer labs at a time: quorate submit LAB. If that fails, too, ask your instructor to grade your work on this machine: quorate grade'
  }),
  'lab-busy': (p: { pid: number; command: string; since: string; holder?: 'grade' | 'ui' | 'this-process' }) =>
    ({
      grade: {
        message: `A grade is running (process ${p.pid}). Shells and checks are locked, because its rollback would undo your changes.`,
        fix: 'Wait until it is done.'
      },
      ui: {
        message: `Quorate is already open in another terminal (process ${p.pid}).`,
        fix: `Go on in that terminal, or leave Quorate there with q. If you cannot find it, run: kill ${p.pid}`
      },
      'this-process': {
        message: 'Quorate is still busy with the controllers.',
        fix: 'Wait until it is done, then try again.'
      },
      other: {
        message: `Another Quorate is working on these controllers: «${p.command}», process ${p.pid}, since ${p.since}.`,
        fix: 'Wait until it is done, or end that process; what it leaves unfinished is finished by the next command.'
      }
    })[p.holder ?? 'other'],
  'lab-absent': (_: object) => ({ message: 'There are no controllers yet.', fix: 'Run: quorate up' }),
  'lab-broken-off': (p: { name: string }) => ({
    message: `The removal of the controllers was interrupted: parts of the set ${p.name} still exist.`,
    fix: 'Run: quorate destroy'
  }),
  'lab-elsewhere': (p: { engine: string; asked: string }) => ({
    message: `The controllers of this home run on ${p.engine}, not on ${p.asked}.`,
    fix: `Leave out --engine, or use another home: QUORATE_HOME=… quorate --engine ${p.asked} up`
  }),
  'lab-otherwise': (p: { option: string; has: string; asked: string }) => ({
    message: `The controllers exist already, with ${p.option} ${p.has}, not ${p.asked}.`,
    fix: `Leave out ${p.option}, or remove the controllers first: quorate destroy`
  }),
  'size-of-containers': (p: { size: string }) => ({
    message: `Controllers that are containers share the memory and the processors of this machine: none of them has a size, so --size ${p.size} would change nothing.`,
    fix: 'Leave out --size, or make virtual machines: quorate --engine vagrant up --size full'
  }),
  'box-of-containers': (_: object) => ({
    message: 'A box is for virtual machines, and these controllers are containers.',
    fix: 'Leave out --box, or make virtual machines: quorate --engine vagrant up --box FILE'
  }),
  'box-too-late': (_: object) => ({
    message: 'The controllers exist already, so another box would not change them.',
    fix: 'Leave out --box, or remove the controllers first: quorate destroy'
  }),
  'prefix-invalid': (p: { prefix: string }) => ({
    message: `${p.prefix} is not a prefix for the networks of the controllers.`,
    fix: 'Give the first two numbers of a private network, from 10.0 to 10.255, such as 10.78.'
  }),
  'prefix-taken': (p: { prefix: string; by: string | undefined; free: string }) => ({
    message: `This machine uses addresses that begin with ${p.prefix} already (${p.by ?? 'controllers that are just being made'}).`,
    fix: `Choose another prefix: quorate up --prefix ${p.free}`
  }),
  'controllers-gone': (p: { nodes: string }) => ({
    message: `Somebody removed ${p.nodes} from the engine, and its snapshots with it.`,
    fix: 'These controllers cannot be repaired. Make new ones: quorate destroy, then quorate up. Your progress is kept.'
  }),
  'controllers-not-running': (p: { nodes: string }) => ({
    message: `Not running: ${p.nodes}.`,
    fix: 'Run: quorate up'
  }),
  'controllers-not-up-yet': (p: { nodes: string }) => ({
    message: `These new controllers have not finished booting, or lack an address. Their state, addresses and late units: ${p.nodes}.`,
    fix: 'If no unit has failed, the machine is slow: try again, and the setup continues where it stopped. Otherwise make them anew: quorate destroy, then quorate up. If that does not help: quorate doctor --report'
  }),
  'controller-silent': (p: { node: string }) => ({
    message: `${p.node} runs but does not answer.`,
    fix: `Look inside: quorate shell ${p.node}. To switch it off and on: quorate down, then quorate up. To roll back: quorate reset`
  }),
  'rebuild-others-down': (p: { node: string; nodes: string }) => ({
    message: `${p.node} cannot be rebuilt while another controller is down (${p.nodes}): the clusters would lose their majority.`,
    fix: 'Start all controllers with quorate up, wait until the clusters have formed, then repeat the command.'
  }),
  'rebuild-incomplete': (p: { node: string; detail: string }) => ({
    message: `${p.node} is new, but its setup failed (${p.detail}).`,
    fix: `Check that its disk has space, then run: quorate rebuild ${p.node}`
  }),
  'snapshot-name': (p: { name: string }) => ({
    message: `«${p.name}» cannot be the name of a snapshot.`,
    fix: 'Use 1 to 63 letters, digits, dots, underscores and hyphens, beginning with a letter or a digit.'
  }),
  'snapshot-exists': (p: { name: string }) => ({
    message: `There is a snapshot named ${p.name} already.`,
    fix: `Choose another name, or delete that one: quorate snapshot delete ${p.name}`
  }),
  'snapshot-unknown': (p: { name: string; nearest: string | undefined }) => ({
    message: `There is no snapshot named «${p.name}».${meant(p.nearest)}`,
    fix: 'List them: quorate snapshot list'
  }),
  'snapshot-wrong-machine': (p: { node: string; expected: string; observed: string }) => ({
    message: `After the restore, ${p.node} is not the machine that was saved: expected ${p.expected}, found ${p.observed}.`,
    fix: 'Do not go on with these controllers. Restore again, or make new ones: quorate destroy, then quorate up.'
  }),
  'host-trouble': (p: { trouble: keyof typeof check.experiment.troubles }) => ({
    message: `There is no verdict, because ${check.experiment.troubles[p.trouble]} in each try. Your cluster is not the cause.`,
    fix: 'Run `quorate doctor` and `quorate status`, mend what they name, and repeat the command.'
  }),
  'nothing-to-resume': (_p: object) => ({
    message: 'No hand-in of these labs can go on. None was interrupted, or its snapshot is gone.',
    fix: 'Begin a new one, without --resume.'
  }),
  'services-not-back': (p: { services: string }) => ({
    message: `The snapshot is restored, but these services, which ran when it was saved, do not run: ${p.services}.`,
    fix: 'Look at one of them: quorate exec NODE -- systemctl status SERVICE. Or restore an earlier snapshot: quorate snapshot list'
  }),
  'lab-unknown': (p: { id: string; nearest: string | undefined }) => ({
    message: `There is no lab «${p.id}» in this course.${meant(p.nearest)}`,
    // `quorate WORD` opens a lab, so a mistyped command ends up here too.
    fix: p.nearest === undefined ? 'List them: quorate labs. All commands: quorate --help' : 'List them: quorate labs'
  }),
  'check-unknown': (p: { lab: string; id: string; nearest: string | undefined; known: string }) => ({
    message: `The lab ${p.lab} has no check «${p.id}».${meant(p.nearest)}`,
    fix: p.known === '' ? `It has only questions: quorate quiz ${p.lab}` : `Its checks are: ${p.known}.`
  }),
  'only-one-lab': (_: object) => ({
    message: '--only names a check of one lab, but several labs were given.',
    fix: 'Name one lab: quorate check LAB --only CHECK'
  }),
  'task-unknown': (p: { lab: string; id: string; nearest: string | undefined; known: string }) => ({
    message: `The lab ${p.lab} has no task «${p.id}».${meant(p.nearest)}`,
    fix: `Its tasks are: ${p.known}.`
  }),
  'lab-packages-need-apt': (p: { program: string }) => ({
    message: `This lab needs further packages, and ${p.program}, with which they are fetched, is not on this machine.`,
    fix: 'On Debian or Ubuntu, run as root: apt-get install apt-utils debian-archive-keyring. Elsewhere, use virtual machines, which fetch them by themselves: quorate --engine vagrant'
  }),
  'lab-packages-need-mirror': () => ({
    message: 'This lab needs more packages, and this machine has no Debian mirror to fetch them from.',
    fix: 'Name a mirror once, and repeat the command: quorate --mirror URL. Debian lists them at https://www.debian.org/mirror/list'
  }),
  'lab-packages-not-fetched': (p: { detail: string }) => ({
    message: `The packages of this lab could not be fetched (${p.detail}).`,
    fix: `This needs the network once. Try again: the packages that were downloaded are kept. ${otherWays}`
  }),
  'lab-packages-not-copied': (p: { node: string; detail: string }) => ({
    message: `The packages of this lab could not be copied to ${p.node} (${p.detail}).`,
    fix: 'Check that its disk has space and that `apt-get update` works there, then try again.'
  }),
  'lab-no-room': (p: { lab: string; kind: 'memory' | 'disk'; node: string; needed: number; free: number }) => ({
    message: `The services of ${p.lab} need ${p.needed} MB of ${p.kind === 'disk' ? 'disk space' : 'memory'} on ${p.node || 'the lab host'}, which has ${p.free} MB free.`,
    fix: `Nothing was installed. ${p.kind === 'disk' ? 'Delete files or snapshots' : 'End programs there'} that you do not need, then try again.${p.kind === 'memory' && !p.node ? ' With WSL or Lima, `quorate doctor` says how to give the virtual machine more memory.' : ''}`
  }),
  'script-too-slow': (p: { script: string; node: string }) => ({
    message: `${p.script} took too long on ${p.node}: it waited for a service, and gave up.`,
    fix: 'If this machine is busy, close other programs and repeat the command. Otherwise see what is wrong: quorate check'
  }),
  'script-failed': (p: { script: string; node: string; exitCode: number; detail: string }) => ({
    message: `${p.script} failed on ${p.node} with exit code ${p.exitCode}: ${p.detail}`,
    fix: 'Look at the controller, or roll back and try again: quorate reset'
  })
} as const
