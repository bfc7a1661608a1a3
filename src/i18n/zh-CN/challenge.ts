import type { Challenge, ChallengeKind } from '../../course/challenge/kinds.ts'

const kinds = { build: '搭建', repair: '排障' } as const

export const challenge = {
  title: '挑战',
  kinds,
  results: {
    open: (help: number) => (help === 0 ? '尚未通过' : `尚未通过，已求助 ${help} 次`),
    alone: (date: string) => `已于 ${date}独立通过`,
    helped: (p: { help: number; date: string }) => `已于 ${p.date}通过，求助 ${p.help} 次`
  },
  short: { open: '未通过', alone: '独立通过', helped: (help: number) => `通过，求助 ${help} 次` },
  result: (p: { kind: ChallengeKind; result: string }) => `${kinds[p.kind]}：${p.result}`,
  name: (p: Challenge) => `${p.lab} 的${kinds[p.kind]}挑战`,
  state: (p: Challenge & { result: string }) => `${p.lab} 的${kinds[p.kind]}挑战：${p.result}。`,
  aboutResults: '每项挑战的最好成绩，由你的课程根据证据重新评定。',
  openPoints: (points: number) => `挑战 ${points} 分`,
  inRoom: (kind: ChallengeKind) => `${kinds[kind]}挑战`,
  none: '本课程的实验都没有挑战。',
  notTried: '未尝试',
  howToBegin: '不看讲义搭建一个实验：quorate challenge LAB\n找出并修复其中的错误：quorate challenge LAB --repair',
  offer: (lab: string) => `不看讲义，你也能做出来吗？过几天试一试：quorate challenge ${lab}`,
  beginQuestion: (p: Challenge) =>
    `${p.kind === 'build' ? `你将在全新的控制节点上，不看讲义搭建 ${p.lab}。` : `你将拿到带有错误的 ${p.lab}，并修复它。`}\n你自己的集群会先保存，结束后恢复。现在开始吗？`,
  giveUpQuestion: (p: Challenge) =>
    `你还没有通过 ${p.lab} 的${kinds[p.kind]}挑战。放弃之后，挑战中的进度将被删除。要放弃吗？`,
  resuming: '正在保存你的工作，并恢复挑战',
  resumed: (p: Challenge) =>
    `你正在进行 ${p.lab} 的${kinds[p.kind]}挑战，状态与你离开时相同。如要重新开始：quorate challenge --again`,
  paused: (p: Challenge) =>
    `${p.lab} 的${kinds[p.kind]}挑战已保留。如要继续：quorate challenge ${p.lab}${p.kind === 'repair' ? ' --repair' : ''}`,
  price: (percent: number) =>
    `求助会计入次数${percent > 0 ? `，并扣除 ${percent}% 的分数` : ''}，这一次就不算“独立通过”。`,
  lostBy: {
    checks: '挑战中有检查没有通过，或者求助之后、逾期之后才通过',
    evidence: '有挑战缺少本课程的检查所需的证据'
  },
  preparing: '正在保存你的工作，并为挑战准备控制节点',
  steps: { 'make-mistakes': '正在制造错误' },
  begun: {
    build: (lab: string) =>
      `挑战已开始。请按任务单搭建 ${lab}。控制节点是全新的，各项取值也换了。所有检查和演练都通过，挑战才算通过。`,
    repair: (lab: string) =>
      `挑战已开始。${lab} 中有地方出了问题。请用系统自带的程序找出并修复它。任务单描述了正确的状态，其中的取值与你自己的集群不同。同一个实验的排障通过三次之后，通常有两个错误。`
  },
  next: (lab: string) =>
    `  任务单：        quorate read\n  检查：          quorate check\n  在界面中操作：  quorate learn ${lab}\n  暂停挑战：      quorate challenge end\n  放弃挑战：      quorate challenge --give-up`,
  returning: '正在恢复你自己的集群',
  returned: '你自己的集群已恢复。',
  somethingWrong: '有地方出了问题：还有检查没有通过。',
  noAnswer: '有的检查没有得到控制节点的应答。',
  waiting: '有系统还在变化，检查将再次运行。',
  patience: '改动之后，有的检查最多需要一分钟才会通过。',
  help: '求助会计入次数。查看原因：quorate check --explain\n提示：quorate hint。讲义：quorate read --lesson',
  experimentsLeft: '演练也必须通过：quorate check --experiments',
  nextRepair: (lab: string) => `修复一个新的错误：quorate challenge ${lab} --repair`,
  howToEnd: '恢复你自己的集群：quorate challenge end',
  whatItWas: (nodes: string) => `在 ${nodes} 上做过以下改动`,
  broke: '这项改动使以下检查失败。每项检查下面说明了它为什么重要。',
  inUi: {
    sheet: '任务单',
    result: '结果',
    aside: (p: { kind: ChallengeKind; help: number }) =>
      `${kinds[p.kind]}挑战${p.help === 0 ? '' : `，已求助 ${p.help} 次`}`,
    concealed: '按 i 查看检查发现了什么，以及它为什么重要。这计为一次求助。',
    noHelp: '考试中不显示检查发现了什么。',
    allPass: '所有检查都已通过，复查也没有发现什么。',
    liveHidden: '实时视图会暴露错误所在。求助（i）之后才会显示。',
    experimentsLater: '修复错误之后才能运行演练。',
    readMore: '按 w 查看详情。',
    only: '这个键只在挑战中有效。按 B 开始挑战。',
    offer: '你能独立完成吗？过几天按 B，不看讲义搭建这个实验。',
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
  'challenge-no-solution': (_: object) => ({
    message: '挑战检验的是你自己能做到什么，所以不提供参考解答。',
    fix: '查看原因（计为一次求助）：quorate check --explain'
  }),
  'challenge-no-questions': (_: object) => ({
    message: '挑战没有题目，只看检查的结果。',
    fix: '阅读任务单：quorate read'
  }),
  'challenge-not-in-course': (_: object) => ({
    message: '控制节点上的挑战不属于当前的课程或进度。',
    fix: '请使用开始这项挑战时的课程，或者回到你自己的工作：quorate challenge end'
  }),
  'challenge-not-begun': (p: Challenge) => ({
    message: `你没有可以放弃的 ${p.lab} ${kinds[p.kind]}挑战。`,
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
