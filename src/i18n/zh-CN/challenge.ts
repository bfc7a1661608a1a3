import type { HelpKind, NamedChallenge } from '../subjects/work.ts'

const kinds = { build: '搭建', repair: '排障' } as const

const subjectOf = (p: NamedChallenge): string => (p.task ? `${p.lab} 中任务 ${p.task}` : p.lab)

const helpNames = { controller: '该查看的控制节点', command: '用来查看的命令', causes: '原因', lesson: '讲义' } as const

export const challenge = {
  title: '挑战',
  kinds,
  results: {
    open: '尚未通过',
    givenUp: '已放弃',
    passed: (date: string) => `已于 ${date}通过`,
    helped: (p: { outcome: string; help: number }) => `${p.outcome}，求助 ${p.help} 次`,
    causeNamed: (result: string) => `${result}，已指出原因（不计分）`
  },
  short: { open: '未通过', passed: '通过' },
  result: (p: { kind: NamedChallenge['kind']; result: string }) => `${kinds[p.kind]}：${p.result}`,
  name: (p: NamedChallenge) => `${subjectOf(p)} 的${kinds[p.kind]}挑战`,
  state: (p: NamedChallenge & { result: string }) => `${subjectOf(p)} 的${kinds[p.kind]}挑战：${p.result}。`,
  aboutResults: '每项挑战的最好成绩，由你的课程根据证据重新评定。',
  openPoints: (points: number) => `挑战 ${points} 分`,
  inRoom: (kind: NamedChallenge['kind']) => `${kinds[kind]}挑战`,
  none: '本课程的实验都没有挑战。',
  notTried: '未尝试',
  builtTasks: (count: number) => `单项任务搭建：已通过 ${count} 项`,
  tasks: (ids: readonly string[]) => `任务：${ids.join('、')}`,
  howToBegin:
    '不看讲义搭建一项任务：quorate challenge LAB TASK\n不看讲义搭建整个实验：quorate challenge LAB\n找出并修复其中的错误：quorate challenge LAB --repair',
  sheetTime: (p: { minutes: number; isOneTask: boolean }) =>
    p.isOneTask
      ? `你只搭建一项任务，大约需要 ${p.minutes} 分钟。前面的任务都已完成。`
      : `整个搭建大约需要 ${p.minutes} 分钟，不含故障测试。`,
  offer: (lab: string) => `不看讲义，你也能做出来吗？过几天试一试：quorate challenge ${lab}`,
  givingUp: (p: NamedChallenge) => `你还没有通过 ${subjectOf(p)} 的${kinds[p.kind]}挑战。重新开始会删除这一次的进度。`,
  giveUpQuestion: (p: NamedChallenge) =>
    `你还没有通过 ${subjectOf(p)} 的${kinds[p.kind]}挑战。放弃之后，挑战中的进度将被删除。要放弃吗？`,
  resuming: '正在保存你的工作，并恢复挑战',
  resumed: (p: NamedChallenge) =>
    `你正在进行 ${subjectOf(p)} 的${kinds[p.kind]}挑战，状态与你离开时相同。如要重新开始：quorate challenge --again`,
  paused: (p: NamedChallenge & { command: string }) =>
    `${subjectOf(p)} 的${kinds[p.kind]}挑战已保留。如要继续：quorate ${p.command}`,
  causeEndsPoints: 'Quorate 指出原因之后，这一次排障就不计分。你可以重新挑战，修复一个新的错误来得分。',
  stepTitle: (step: HelpKind) => `帮助：${helpNames[step]}`,
  lookOn: (nodes: string) => `请查看：${nodes}。`,
  failingCheck: (title: string) => `这项检查没有通过：${title}`,
  nothingToTell: '现在没有哪项检查有原因可以显示。',
  onward: { step: '下一步帮助：quorate hint', lesson: '最后一步帮助是讲义：quorate read --lesson' },
  lostBy: {
    checks: '挑战中有检查没有通过，或者逾期之后才通过',
    evidence: '有挑战缺少本课程的检查所需的证据'
  },
  preparing: '正在保存你的工作，并为挑战准备控制节点',
  steps: { 'make-mistakes': '正在制造错误' },
  begun: {
    build: (p: NamedChallenge) =>
      `挑战已开始。请按任务单搭建 ${subjectOf(p)}。控制节点是全新的，各项取值也换了。所有检查和故障测试都通过，挑战才算通过。`,
    repair: (p: NamedChallenge) =>
      `挑战已开始。控制节点上的 ${p.lab} 带有一个错误。请用系统自带的程序找出并修复这个错误。任务单描述了正确的状态，其中的取值与你自己的集群不同。同一个实验的排障通过三次之后，通常有两个错误。`
  },
  complaint: {
    title: '发现的现象',
    howToSee: '在 controller1 上可以看到这个现象：',
    changed: '第一个错误在这些控制节点上没有表现出来，所以这次修复换了一个现象。',
    rightState: '必须满足的要求'
  },
  next: (lab: string) =>
    `  任务单：        quorate read\n  检查：          quorate check\n  在界面中操作：  quorate learn ${lab}\n  暂停挑战：      quorate challenge end\n  放弃挑战：      quorate challenge --give-up`,
  returning: '正在恢复你自己的集群',
  returned: '你自己的集群已恢复。',
  somethingWrong: '有地方出了问题：还有检查没有通过。',
  noAnswer: '有的检查没有得到控制节点的应答。',
  waiting: '有系统还在变化，检查将再次运行。',
  patience: '改动之后，有的检查最多需要一分钟才会通过。',
  help: '帮助分步给出：quorate hint',
  experimentsLeft: '故障测试也必须通过：quorate check --experiments',
  nextRepair: (lab: string) => `修复一个新的错误：quorate challenge ${lab} --repair`,
  howToEnd: '恢复你自己的集群：quorate challenge end',
  review: {
    effects: '失败的检查，以及它们为什么重要',
    commands: '从现象找到原因的命令',
    changes: '被改动的行',
    script: (nodes: string) => `在以下节点上做过这些改动：${nodes}`,
    placeOn: (p: { place: string; nodes: string }) => `${p.place}（${p.nodes}）`,
    settings: '你的设置与参考解答的对照',
    aboutSettings: '下面是 controller1 上的设置。与参考解答不同的设置也可能是对的。',
    labels: { right: '正确', missing: '缺少', wrong: '错误', own: '你的', reference: '参考' },
    same: (count: number) => `有 ${count} 项设置与参考解答相同。`,
    empty: 'Quorate 没有保留这一次的内容。'
  },
  menu: {
    title: (lab: string) => `${lab} 的挑战`,
    task: (title: string) => `单项任务：${title}`,
    build: '搭建整个实验',
    repair: '找出并修复一个错误',
    open: '进行中',
    paused: '已暂停',
    about: {
      task: '你将不看讲义搭建这一项任务。前面的任务都已完成。这项挑战不计分。',
      build: '你将在全新的控制节点上，不看讲义搭建这个实验。',
      repair: '你将拿到已完成但带有错误的实验，并修复它。',
      paused: '你将从上次离开的地方继续这项挑战。你在其中的工作都还在。'
    },
    isSaved: '你自己的集群会先保存，结束后恢复。',
    keys: (p: { isPaused: boolean; hasReview: boolean }) =>
      `上下键：选择。Enter：${p.isPaused ? '继续' : '开始'}。${p.hasReview ? 'w：上一次的复盘。' : ''}Esc：返回。`
  },
  inUi: {
    sheet: '任务单',
    result: '结果',
    aside: (p: { kind: NamedChallenge['kind']; help: number; passedAt?: string | undefined }) =>
      `${kinds[p.kind]}挑战${p.passedAt ? '，已通过' : ''}${p.help === 0 ? '' : `，已求助 ${p.help} 次`}`,
    concealed: '按 h 获得这项检查的帮助。',
    noHelp: '考试中不显示检查发现了什么。',
    nothingToTell: '现在没有哪项检查有原因可以显示。按 L 打开讲义。',
    nextStep: (kind: HelpKind) => `按 h 获得下一步帮助：${helpNames[kind]}。`,
    liveHidden: '实时视图会暴露错误所在，所以暂时隐藏。',
    experimentsLater: '修复错误之后才能运行故障测试。',
    readMore: '按 w 查看这一次的复盘。',
    progress: (p: { doing: string; elapsed: string }) => `${p.elapsed} 终端还不能使用。${p.doing}…`.trim(),
    preparingKeys: '上下键、空格：阅读任务单。Ctrl-C：停止。',
    reviewKeys: '上下键、空格：阅读。Enter：继续。',
    pausing: '这会暂停挑战，并恢复你自己的集群。你在挑战中的工作会保留。',
    goOn: '要继续吗？',
    only: '这个键只在挑战中有效。按 B 开始挑战。',
    offer: '不看讲义，你也能做出来吗？按 B 搭建一项任务或整个实验。',
    offerRepair: '按 P 找出并修复一个新的错误。',
    afterwards: '按 E 恢复你自己的集群。',
    noQuestions: '挑战没有题目。',
    nothingToEnd: '现在没有开放的考试，你也不在挑战中。',
    end: '离开挑战'
  }
} as const

export const challengeErrors = {
  'no-challenge': (p: { lab: string; isRepair: boolean; others: readonly string[] }) => ({
    message: p.isRepair
      ? `实验 ${p.lab} 没有排障挑战：它需要任务单，还需要在“repairs”下列出错误。`
      : `实验 ${p.lab} 没有任务单，所以没有挑战。`,
    fix: p.others.length > 0 ? `以下实验有：${p.others.join('、')}。` : '查看所有挑战：quorate challenge'
  }),
  'no-task-build': (p: { lab: string; task: string }) => ({
    message: `${p.lab} 的任务 ${p.task} 不能单独搭建。`,
    fix: '查看哪些任务可以单独搭建：quorate challenge'
  }),
  'repair-of-task': (p: { lab: string }) => ({
    message: '排障针对的是整个实验，所以不能指定任务。',
    fix: `请去掉任务：quorate challenge ${p.lab} --repair`
  }),
  'no-review': (p: { isInChallenge: boolean }) => ({
    message: p.isInChallenge
      ? '复盘中有参考解答，所以挑战期间不能阅读。'
      : '你还没有通过或放弃过这样的挑战，所以没有复盘。',
    fix: p.isInChallenge ? '请先暂停挑战：quorate challenge end' : '查看你的成绩：quorate challenge'
  }),
  'challenge-no-solution': (_: object) => ({
    message: '挑战检验的是你自己能做到什么，所以不提供参考解答。',
    fix: '求助：quorate hint'
  }),
  'help-nothing-to-tell': (_: object) => ({
    message: '现在没有哪项检查有原因可以显示：检查已经通过，或者相应的工作还没有开始。',
    fix: '查看还剩什么：quorate check。查看故障测试失败的原因：quorate check --experiments --explain'
  }),
  'help-used-up': (_: object) => ({
    message: '这项检查的每一步帮助你都已经得到了。',
    fix: '再看一次原因：quorate check --explain。最后一步是讲义：quorate read --lesson'
  }),
  'challenge-no-questions': (_: object) => ({
    message: '挑战没有题目，只看检查的结果。',
    fix: '阅读任务单：quorate read'
  }),
  'challenge-not-in-course': (_: object) => ({
    message: '控制节点上的挑战不属于当前的课程或进度。',
    fix: '请使用开始这项挑战时的课程，或者回到你自己的工作：quorate challenge end'
  }),
  'challenge-not-begun': (p: NamedChallenge) => ({
    message: `你没有可以放弃的 ${subjectOf(p)} ${kinds[p.kind]}挑战。`,
    fix: '查看所有挑战：quorate challenge'
  }),
  'site-in-challenge': (_: object) => ({
    message: '网站包含所有讲义，所以挑战期间不能生成。',
    fix: '请先离开挑战（挑战中的进度会保留）：quorate challenge end'
  }),
  'challenge-none-running': (_: object) => ({ message: '你不在挑战中。', fix: '查看所有挑战：quorate challenge' }),
  'challenge-which-lab': (_: object) => ({
    message: '需要指定实验。',
    fix: '查看哪些实验有挑战：quorate challenge'
  }),
  'repair-not-ready': (p: { lab: string }) => ({
    message: `无法准备 ${p.lab} 的排障挑战：应用参考解答后，实验没有按时通过，或者制造的错误没有生效。下一条命令会恢复你自己的集群。`,
    fix: `等本机不那么繁忙时再试：quorate challenge ${p.lab} --repair`
  })
} as const
