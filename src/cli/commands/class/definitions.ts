import type { CommandDefinition, OptionDefinition } from '../../definition.ts'

const adding: readonly OptionDefinition[] = [
  { flags: '--server <token...>', help: 'server' },
  { flags: '--roster <file>', help: 'roster' },
  { flags: '--student-column <name>', help: 'studentColumn' },
  { flags: '--desks-only', help: 'desksOnly' },
  { flags: '--disk <GiB>', help: 'seatDisk' }
]

export const classCommand: CommandDefinition = {
  syntax: 'class',
  help: 'class',
  load: async () => (await import('./room.ts')).run,
  subcommands: [
    {
      syntax: 'create [learner...]',
      help: 'classCreate',
      options: [
        ...adding,
        { flags: '--memory <GiB>', help: 'seatMemory' },
        { flags: '--first-port <port>', help: 'firstPort' }
      ],
      load: async () => (await import('./add.ts')).create
    },
    { syntax: 'add [learner...]', help: 'classAdd', options: adding, load: async () => (await import('./add.ts')).add },
    {
      syntax: 'list',
      help: 'classList',
      options: [
        { flags: '--out <file>', help: 'outLogins', use: 'write' },
        { flags: '--slips <file>', help: 'loginSlips', use: 'write' }
      ],
      load: async () => (await import('./list.ts')).run
    },
    {
      syntax: 'open [learner...]',
      help: 'classOpen',
      options: [{ flags: '--desks-only', help: 'noNewControllers' }],
      load: async () => (await import('./day.ts')).open
    },
    { syntax: 'look <learner>', help: 'classLook', load: async () => (await import('./room.ts')).look },
    { syntax: 'watch <learner>', help: 'classWatch', load: async () => (await import('./watch.ts')).run },
    { syntax: 'fetch [learner...]', help: 'classFetch', load: async () => (await import('./day.ts')).fetch },
    { syntax: 'back-up', help: 'classFetch', hidden: true, load: async () => (await import('./day.ts')).backUp },
    {
      syntax: 'close [learner...]',
      help: 'classClose',
      options: [{ flags: '--in <minutes>', help: 'closeIn' }],
      load: async () => (await import('./day.ts')).close
    },
    {
      syntax: 'say [text...]',
      help: 'classSay',
      options: [
        { flags: '--to <learner...>', help: 'sayTo' },
        { flags: '--file <file>', help: 'sayFile' }
      ],
      load: async () => (await import('./talk.ts')).say
    },
    { syntax: 'history <learner>', help: 'classHistory', load: async () => (await import('./talk.ts')).history },
    { syntax: 'password <learner...>', help: 'classPassword', load: async () => (await import('./day.ts')).password },
    {
      syntax: 'web',
      help: 'classWeb',
      options: [
        { flags: '--listen <address>', help: 'webListen' },
        { flags: '--url <url>', help: 'webUrl' },
        { flags: '--cert <file>', help: 'webCert' },
        { flags: '--key <file>', help: 'webKey' },
        { flags: '--behind-proxy', help: 'behindProxy', conflicts: ['cert', 'key'] }
      ],
      load: async () => (await import('./web.ts')).run
    },
    {
      syntax: 'link [learner...]',
      help: 'classLink',
      options: [
        { flags: '--room', help: 'roomLink' },
        { flags: '--renew', help: 'renewLink', conflicts: ['revoke'] },
        { flags: '--revoke', help: 'revokeLink' }
      ],
      load: async () => (await import('./link.ts')).run
    },
    { syntax: 'assistant <file>', help: 'classAssistant', load: async () => (await import('./assistant.ts')).add },
    {
      syntax: 'assist [name]',
      help: 'classAssist',
      hidden: true,
      load: async () => (await import('./assistant.ts')).assist
    },
    {
      syntax: 'exam <exam>',
      help: 'classExam',
      options: [
        { flags: '--disk <GiB>', help: 'examDisk' },
        { flags: '--desks-only', help: 'noNewControllers' }
      ],
      load: async () => (await import('./exam.ts')).run
    },
    { syntax: 'release [learner...]', help: 'classRelease', load: async () => (await import('./release.ts')).run },
    {
      syntax: 'reopen <exam> <learner>',
      help: 'classReopen',
      options: [
        { flags: '--minutes <minutes>', help: 'reopenMinutes', required: true },
        { flags: '--reason <text>', help: 'reason', required: true }
      ],
      load: async () => (await import('./reopen.ts')).run
    },
    {
      syntax: 'restore <learner> [snapshot]',
      help: 'classRestore',
      load: async () => (await import('./restore.ts')).run
    },
    {
      syntax: 'restore-here [snapshot]',
      help: 'classRestore',
      hidden: true,
      load: async () => (await import('./restore.ts')).inDesk
    },
    {
      syntax: 'shell <learner>',
      help: 'classShell',
      options: [
        { flags: '--lab <exam>', help: 'savedExam' },
        { flags: '--on <node>', help: 'shellNode' }
      ],
      load: async () => (await import('./shell.ts')).run
    },
    {
      syntax: 'grade [learner...]',
      help: 'classGrade',
      options: [
        { flags: '--out <dir>', help: 'outSubmissions', use: 'write', required: true },
        { flags: '--lab <lab...>', help: 'gradedLabs' },
        { flags: '--feedback', help: 'feedback' }
      ],
      load: async () => (await import('./grade.ts')).run
    },
    { syntax: 'recover [learner...]', help: 'classRecover', load: async () => (await import('./recover.ts')).run },
    {
      syntax: 'remove [learner...]',
      help: 'classRemove',
      options: [
        { flags: '--forget', help: 'forget' },
        { flags: '--exam <exam>', help: 'removeExam', conflicts: ['forget'] }
      ],
      load: async () => (await import('./remove.ts')).run
    },
    {
      syntax: 'sit [node]',
      help: 'classSit',
      hidden: true,
      options: [{ flags: '--screen-reader', help: 'screenReader' }],
      load: async () => (await import('./exam-desk.ts')).sit
    },
    {
      syntax: 'keep-time',
      help: 'classKeepTime',
      hidden: true,
      load: async () => (await import('./exam-desk.ts')).keepTime
    },
    {
      syntax: 'note-exam',
      help: 'classNoteExam',
      hidden: true,
      load: async () => (await import('./inside.ts')).noteExam
    },
    { syntax: 'gate', help: 'classGate', hidden: true, load: async () => (await import('./inside.ts')).gate },
    { syntax: 'hold', help: 'classHold', hidden: true, load: async () => (await import('./inside.ts')).hold }
  ]
}
