import { releaseNames } from '../base/release.ts'
import { machineSizeNames } from '../base/topology.ts'
import { boxProviders } from '../engines/vagrant/providers.ts'
import { classCommand } from './commands/class/definitions.ts'
import type { CliContext } from './context.ts'
import type { CommandDefinition, OptionDefinition } from './definition.ts'
import { globalOptions } from './global-options.ts'

const gradeOutput = [
  { flags: '--out <file>', help: 'out', use: 'write' },
  { flags: '--format <format>', help: 'format', choices: ['json', 'html', 'junit', 'csv', 'check50', 'gradescope'] }
] as const

/** @param notInReplay options that only make sense on controllers */
const recordingOptions = (notInReplay: readonly string[]): readonly OptionDefinition[] => [
  { flags: '--record', help: 'record' },
  { flags: '--replay', help: 'replay', conflicts: ['record', ...notInReplay] }
]

/** The help lists the commands in this order. */
export const commands: readonly CommandDefinition[] = [
  {
    syntax: 'learn [lab]',
    help: 'learn',
    isDefault: true,
    options: [
      { flags: '--screen-reader', help: 'screenReader' },
      { flags: '--mouse', help: 'mouse' }
    ],
    load: async () => (await import('./commands/learn.ts')).run
  },
  {
    syntax: 'start',
    help: 'start',
    hidden: true,
    load: async () => (await import('./commands/start.ts')).run
  },
  {
    syntax: 'serve',
    help: 'serve',
    hidden: true,
    load: async () => (await import('./commands/serve.ts')).run
  },
  {
    syntax: 'grade-worker',
    help: 'gradeWorker',
    hidden: true,
    options: [{ flags: '--brief', help: 'brief' }],
    load: async () => (await import('./commands/grade-worker.ts')).run
  },
  {
    syntax: 'complete [shell] [word...]',
    help: 'complete',
    hidden: true,
    passThrough: true,
    load: async () => {
      const { run } = await import('./commands/complete.ts')
      return (context: CliContext, shell: string | undefined, words: readonly string[]) =>
        run(context, { commands, globalOptions }, shell, words)
    }
  },
  {
    syntax: 'doctor',
    help: 'doctor',
    options: [
      { flags: '--fix', help: 'fix' },
      { flags: '--user <name>', help: 'user' },
      { flags: '--image <release>', help: 'image', choices: releaseNames },
      { flags: '--report', help: 'report' }
    ],
    load: async () => (await import('./commands/doctor.ts')).run
  },
  {
    syntax: 'up',
    help: 'up',
    options: [
      { flags: '--prefix <prefix>', help: 'prefix' },
      { flags: '--size <size>', help: 'size', choices: machineSizeNames },
      { flags: '--release <release>', help: 'release', choices: releaseNames },
      { flags: '--seed <seed>', help: 'seed' },
      { flags: '--box <box>', help: 'boxSource' },
      { flags: '--adopt <id>', help: 'adopt', conflicts: ['prefix', 'size', 'release', 'seed', 'box'] }
    ],
    load: async () => (await import('./commands/up.ts')).run
  },
  { syntax: 'down', help: 'down', load: async () => (await import('./commands/down.ts')).run },
  {
    syntax: 'destroy',
    help: 'destroy',
    options: [
      { flags: '--all', help: 'destroyAll' },
      { flags: '--lost <id>', help: 'destroyLost', conflicts: ['all'] }
    ],
    load: async () => (await import('./commands/destroy.ts')).run
  },
  { syntax: 'status', help: 'status', load: async () => (await import('./commands/status.ts')).run },
  { syntax: 'shell <node>', help: 'shell', load: async () => (await import('./commands/shell.ts')).run },
  {
    syntax: 'exec <node|all> [command...]',
    help: 'exec',
    passThrough: true,
    load: async () => (await import('./commands/exec.ts')).run
  },
  { syntax: 'labs', help: 'labs', load: async () => (await import('./commands/labs.ts')).run },
  {
    syntax: 'course',
    help: 'course',
    load: async () => (await import('./commands/course.ts')).show,
    subcommands: [
      { syntax: 'use <path>', help: 'courseUse', load: async () => (await import('./commands/course.ts')).use }
    ]
  },
  {
    syntax: 'read [lab]',
    help: 'read',
    options: [
      { flags: '--page <page>', help: 'onePage' },
      { flags: '--html <file>', help: 'lessonPage', use: 'write' },
      { flags: '--all', help: 'wholeCourse', conflicts: ['page', 'lesson'] },
      { flags: '--answers', help: 'instructorEdition' },
      { flags: '--handout', help: 'handout' },
      { flags: '--variant <name>', help: 'variant', conflicts: ['all'] },
      { flags: '--lesson', help: 'lessonInChallenge' }
    ],
    load: async () => (await import('./commands/read.ts')).run
  },
  {
    syntax: 'check [lab...]',
    help: 'check',
    options: [
      { flags: '--all', help: 'checkAll' },
      { flags: '--watch', help: 'watch' },
      { flags: '--experiments', help: 'experiments', conflicts: ['watch'] },
      { flags: '--only <check>', help: 'only', conflicts: ['all', 'watch'] },
      { flags: '--junit <file>', help: 'junit', use: 'write' },
      { flags: '--explain', help: 'explain', conflicts: ['watch'] }
    ],
    load: async () => (await import('./commands/check.ts')).run
  },
  {
    syntax: 'challenge [lab] [task]',
    help: 'challenge',
    options: [
      { flags: '--repair', help: 'repair' },
      { flags: '--again', help: 'again' },
      { flags: '--give-up', help: 'giveUp' },
      { flags: '--review', help: 'review', conflicts: ['again', 'giveUp'] }
    ],
    load: async () => (await import('./commands/challenge.ts')).run,
    subcommands: [
      { syntax: 'end', help: 'challengeEnd', load: async () => (await import('./commands/challenge.ts')).runEnd }
    ]
  },
  { syntax: 'hint [lab] [task]', help: 'hint', load: async () => (await import('./commands/hint.ts')).run },
  { syntax: 'dismiss <id...>', help: 'dismiss', load: async () => (await import('./commands/dismiss.ts')).run },
  {
    syntax: 'quiz [lab] [task]',
    help: 'quiz',
    options: [
      { flags: '--answer <id=value...>', help: 'answer' },
      { flags: '--skip <id...>', help: 'skip', conflicts: ['answer'] }
    ],
    load: async () => (await import('./commands/quiz.ts')).run
  },
  {
    syntax: 'solve <lab> [task]',
    help: 'solve',
    options: [{ flags: '--from-start', help: 'fromStart' }],
    load: async () => (await import('./commands/solve.ts')).run
  },
  {
    syntax: 'goto [lab]',
    help: 'goto',
    options: [{ flags: '--needed', help: 'needed' }],
    load: async () => (await import('./commands/goto.ts')).run
  },
  { syntax: 'fault [fault] [victim]', help: 'fault', load: async () => (await import('./commands/fault.ts')).run },
  { syntax: 'packages <lab>', help: 'packages', load: async () => (await import('./commands/packages.ts')).run },
  {
    syntax: 'pager',
    help: 'pager',
    options: [{ flags: '--clear', help: 'clearPages' }],
    load: async () => (await import('./commands/pager.ts')).run
  },
  { syntax: 'reset [lab]', help: 'reset', load: async () => (await import('./commands/reset.ts')).run },
  { syntax: 'undo', help: 'undo', load: async () => (await import('./commands/undo.ts')).run },
  {
    syntax: 'export [file]',
    help: 'export',
    use: 'write',
    load: async () => (await import('./commands/export.ts')).run
  },
  { syntax: 'import <file>', help: 'import', load: async () => (await import('./commands/import.ts')).run },
  { syntax: 'rebuild <node>', help: 'rebuild', load: async () => (await import('./commands/rebuild.ts')).run },
  {
    syntax: 'snapshot',
    help: 'snapshot',
    subcommands: [
      {
        syntax: 'save <name>',
        help: 'snapshotSave',
        load: async () => (await import('./commands/snapshot.ts')).save
      },
      {
        syntax: 'list',
        help: 'snapshotList',
        load: async () => (await import('./commands/snapshot-list.ts')).run
      },
      {
        syntax: 'restore <snapshot>',
        help: 'snapshotRestore',
        load: async () => (await import('./commands/snapshot.ts')).restore
      },
      {
        syntax: 'delete <snapshot>',
        help: 'snapshotDelete',
        options: [{ flags: '--workspace', help: 'workspace' }],
        load: async () => (await import('./commands/snapshot.ts')).remove
      }
    ]
  },
  {
    syntax: 'drill [drill]',
    help: 'drill',
    options: [{ flags: '--seed <seed>', help: 'drillSeed' }],
    load: async () => (await import('./commands/drill/begin.ts')).run,
    subcommands: [
      { syntax: 'list', help: 'drillList', load: async () => (await import('./commands/drill/list.ts')).run },
      { syntax: 'on-call', help: 'drillOnCall', load: async () => (await import('./commands/drill/begin.ts')).shift },
      {
        syntax: 'answer',
        help: 'drillAnswer',
        options: [
          { flags: '--wrong <answer>', help: 'wrong', choices: ['yes', 'no'] },
          { flags: '--system <system>', help: 'system' },
          { flags: '--on <node...>', help: 'on' },
          { flags: '--cause <cause>', help: 'cause' },
          { flags: '--evidence <text>', help: 'evidence' }
        ],
        load: async () => (await import('./commands/drill/answer.ts')).run
      },
      { syntax: 'finish', help: 'drillFinish', load: async () => (await import('./commands/drill/end.ts')).finish },
      { syntax: 'abort', help: 'drillAbort', load: async () => (await import('./commands/drill/end.ts')).abort },
      {
        syntax: 'review [drill]',
        help: 'drillReview',
        options: [{ flags: '--notes <text>', help: 'notes' }],
        load: async () => (await import('./commands/drill/review.ts')).run
      },
      {
        syntax: 'replay [file]',
        help: 'drillReplay',
        options: [{ flags: '--speed <factor>', help: 'speed' }],
        load: async () => (await import('./commands/drill/replay.ts')).run
      },
      {
        syntax: 'verify [drill...]',
        help: 'drillVerify',
        options: [
          { flags: '--rounds <count>', help: 'rounds', conflicts: ['record'] },
          { flags: '--keep', help: 'keepRecorded' },
          ...recordingOptions(['rounds', 'keep'])
        ],
        load: async () => (await import('./commands/drill/verify.ts')).run
      }
    ]
  },
  {
    syntax: 'drill-recorder',
    help: 'drillRecorder',
    hidden: true,
    load: async () => (await import('./commands/drill/recorder.ts')).run
  },
  {
    syntax: 'exam',
    help: 'exam',
    options: [{ flags: '--extra-minutes <minutes>', help: 'extraMinutes' }],
    load: async () => (await import('./commands/exam.ts')).run,
    subcommands: [{ syntax: 'end', help: 'examEnd', load: async () => (await import('./commands/exam.ts')).end }]
  },
  {
    syntax: 'grade [lab...]',
    help: 'grade',
    options: gradeOutput,
    load: async () => (await import('./commands/grade.ts')).run
  },
  {
    syntax: 'submit [lab...]',
    help: 'submit',
    options: [
      { flags: '--student <id>', help: 'student' },
      { flags: '--out <file>', help: 'out', use: 'write' },
      { flags: '--resume', help: 'resume' },
      { flags: '--discard', help: 'discard', conflicts: ['resume'] }
    ],
    load: async () => (await import('./commands/submit.ts')).run
  },
  {
    syntax: 'regrade <file...>',
    help: 'regrade',
    options: [
      ...gradeOutput,
      { flags: '--adjustments <file>', help: 'adjustments' },
      { flags: '--roster <file>', help: 'roster' },
      { flags: '--student-column <name>', help: 'studentColumn' }
    ],
    load: async () => (await import('./commands/regrade.ts')).run
  },
  {
    syntax: 'gradebook <path...>',
    help: 'gradebook',
    options: [
      { flags: '--lab <lab...>', help: 'gradedLabs' },
      { flags: '--adjustments <file>', help: 'adjustments' },
      { flags: '--roster <file>', help: 'roster' },
      { flags: '--student-column <name>', help: 'studentColumn' },
      { flags: '--out <file>', help: 'outTable', use: 'write' },
      { flags: '--html <file>', help: 'html', use: 'write' },
      { flags: '--feedback <path>', help: 'feedbackPages', use: 'write' },
      { flags: '--canvas <file>', help: 'canvas', use: 'fill' },
      { flags: '--brightspace <file>', help: 'brightspace', use: 'fill' },
      { flags: '--assignment <id>', help: 'assignment' },
      { flags: '--moodle-worksheet <file>', help: 'moodleWorksheet', use: 'fill' },
      { flags: '--moodle <file>', help: 'moodle', use: 'write' }
    ],
    load: async () => (await import('./commands/gradebook.ts')).run
  },
  classCommand,
  {
    syntax: 'ask [question...]',
    help: 'ask',
    options: [{ flags: '--done', help: 'askDone' }],
    load: async () => (await import('./commands/ask.ts')).run
  },
  { syntax: 'messages', help: 'messages', load: async () => (await import('./commands/messages.ts')).run },
  {
    syntax: 'vm',
    help: 'vm',
    subcommands: [
      { syntax: 'shell', help: 'vmShell', load: async () => (await import('./commands/vm.ts')).shell },
      { syntax: 'stop', help: 'vmStop', load: async () => (await import('./commands/vm.ts')).stop },
      { syntax: 'remove', help: 'vmRemove', load: async () => (await import('./commands/vm.ts')).remove }
    ]
  },
  {
    syntax: 'box',
    help: 'box',
    subcommands: [
      {
        syntax: 'build',
        help: 'boxBuild',
        options: [
          { flags: '--release <release>', help: 'release', choices: releaseNames },
          { flags: '--provider <provider>', help: 'boxProvider', choices: boxProviders },
          { flags: '--out <file>', help: 'out', use: 'write' }
        ],
        load: async () => (await import('./commands/box.ts')).build
      },
      {
        syntax: 'add <file>',
        help: 'boxAdd',
        options: [
          { flags: '--url <url>', help: 'boxUrl', required: true },
          { flags: '--architecture <architecture>', help: 'boxArchitecture', choices: ['amd64', 'arm64'] }
        ],
        load: async () => (await import('./commands/box.ts')).add
      }
    ]
  },
  {
    syntax: 'lint [dir]',
    help: 'lint',
    options: [
      { flags: '--new <id>', help: 'newLab' },
      { flags: '--submissions <path...>', help: 'lintSubmissions', conflicts: ['new'] },
      { flags: '--adjustments <file>', help: 'adjustments', conflicts: ['new'] }
    ],
    load: async () => (await import('./commands/lint.ts')).run
  },
  {
    syntax: 'verify [lab...]',
    help: 'verify',
    options: [
      { flags: '--short', help: 'short' },
      { flags: '--lesson', help: 'lesson', conflicts: ['short'] },
      { flags: '--complaints', help: 'complaints', conflicts: ['short', 'lesson', 'record', 'replay'] },
      { flags: '--keep', help: 'keepSolved' },
      ...recordingOptions(['keep']),
      { flags: '--release <release>', help: 'recordedRelease', choices: releaseNames }
    ],
    load: async () => (await import('./commands/verify/verify.ts')).run
  },
  { syntax: 'add-command', help: 'add-command', load: async () => (await import('./commands/add-command.ts')).run },
  {
    syntax: 'completion <shell>',
    help: 'completion',
    load: async () => (await import('./commands/completion.ts')).run
  }
]
