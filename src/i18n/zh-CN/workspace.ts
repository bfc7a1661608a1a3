import type { NamedWorkspace } from '../en/workspace.ts'
import type { Messages } from '../messages.ts'

const kinds = { lab: '实验', challenge: '挑战', exam: '考试' } as const

const name = (p: NamedWorkspace): string => (p.kind === 'course' ? '课程主线' : `${kinds[p.kind]} ${p.name}`)

export const workspace: Messages['workspace'] = {
  name,
  total: (p) => `整门课程：${p.credit}/${p.possible} 分。`,
  open: (named) => `控制节点上现在是这个工作区：${named}。`,
  others: '以下工作区的进度已保存：',
  saved: (p) => (p.command ? `${p.name}：运行 quorate ${p.command}` : p.name),
  wayBack: (command) => `返回：quorate ${command}`,
  mark: (p) =>
    `${p.kind === 'lab' ? '独立工作区' : name(p)}：${p.isOpen ? '已打开' : p.kind === 'challenge' ? '已暂停' : '已保存'}`,
  inUi: (p) =>
    `当前：${name(p.open)}。已保存：${p.others.map(name).join('、')}。${p.open.kind === 'exam' ? '按 E 结束考试。' : '在实验上按 Enter、B 或 P 即可切换。'}`,
  switchingInUi: (p: { from: NamedWorkspace; to: NamedWorkspace }) =>
    `另一条命令正在切换工作区，从“${name(p.from)}”切换到“${name(p.to)}”。如果那条命令已被中断，下一条命令会切换回来。`,
  afterExam: '考试结束后开放',
  buildQuestion: (lab) =>
    `实验 ${lab} 有独立的工作区，搭建它可能需要几分钟。\n当前的进度会先保存，再次打开其中的实验时就会恢复。现在搭建吗？`,
  building: (p) => `正在保存当前工作区（${p.left}），并为 ${p.lab} 搭建工作区`,
  switching: (p) => `正在保存当前工作区（${p.left}），并打开 ${p.lab} 所在的工作区`,
  resumed: (lab) => `已回到 ${lab}，状态与你离开时相同。如要从头开始：quorate reset ${lab}`,
  grading: (named) => `正在评分：${named}`,
  deleteQuestion: (named) => `要删除工作区 ${named} 及其全部进度和快照吗？`,
  deleted: (named) => `工作区 ${named} 已删除。`,
  destroy: (names) => `警告：这也会删除你在以下工作区中的进度：${names.join('、')}。如果还没有提交，请先提交。`,
  toDelete: (choices) =>
    `请删除不再需要的内容，然后重试。Quorate 不会自行删除以下各项：\n${choices.map((choice) => `  quorate snapshot delete ${choice}`).join('\n')}`
}

export const workspaceErrors = {
  'other-workspace': (p: { lab: string; open: string }) => ({
    message: `实验 ${p.lab} 不在当前工作区（${p.open}）中，所以控制节点上没有你在这个实验中的进度。`,
    fix: `请打开它所在的工作区（当前工作区会先保存）：quorate goto ${p.lab}`
  }),
  'drills-elsewhere': (p: { lab: string; open: string }) => ({
    message: `演习使用课程主线的集群，而现在打开的是另一个工作区（${p.open}）。`,
    fix: `请返回课程主线（当前工作区会先保存）：quorate goto ${p.lab}`
  }),
  'workspace-changed': (_: object) => ({
    message: '另一条命令切换了工作区，控制节点上的内容已经改变。',
    fix: '请先查看当前是哪个工作区，再重新运行本命令：quorate status'
  }),
  'workspace-not-ready': (p: { lab: string }) => ({
    message: `无法搭建 ${p.lab} 的工作区：它依赖的实验没有按时通过。下一条命令会恢复你原来的进度。`,
    fix: `等本机不那么繁忙时再试：quorate goto ${p.lab}`
  }),
  'workspace-unknown': (p: { name: string; known: readonly string[] }) => ({
    message: `没有名为 ${p.name} 的可删除工作区。课程主线和当前工作区不能删除。`,
    fix: p.known.length > 0 ? `可以删除的有：${p.known.join('、')}。` : '查看你的工作区：quorate status'
  }),
  'workspace-gone': (p: { name: string }) => ({
    message: `控制节点上已经没有工作区 ${p.name}，因此无法为它评分。`,
    fix: '如果以前提交过，那份文件仍然有效；否则请告知教师。'
  })
} as const
