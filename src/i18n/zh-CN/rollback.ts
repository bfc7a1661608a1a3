type Names = readonly string[]

export const rollback = {
  holds: {
    unknown: '内容未知',
    nothing: '尚未开始任何实验',
    begun: (labs: Names) => `已开始：${labs.join('、')}`,
    passed: (labs: Names) => `已通过：${labs.join('、')}`,
    solved: (labs: Names) => `用过参考解答：${labs.join('、')}`,
    all: (parts: Names) => parts.join('；')
  },
  contents: (holds: string) => `在这个快照中，${holds}。`,
  origin: (name: string) => `它基于快照 ${name}。`,
  before: (command: string) => `“${command}”之前`,
  restores: (name: string) => `三个控制节点上的全部内容将被快照 ${name} 替换。`,
  restoresBefore: (p: { name: string; command: string }) =>
    `三个控制节点上的全部内容将回到“${p.command}”之前的状态（${p.name}）。`,
  age: (ago: string) => `保存时间：${ago}。`,
  fallen: (labs: Names) =>
    `${labs.join('、')} 中有些曾经通过的检查现在没有通过，所以“现在”的分数比你之前的低。服务仍在启动时也会这样。`,
  stays: (lab: string) => `检查没有发现 ${lab} 的任何成果，所以不会回滚。其他实验的成果保持不变。`,
  loses: '控制节点将失去：',
  losesOn: (node: string) => `${node} 将失去以下实验在它上面的成果：`,
  mayLose: '这个快照的内容未知。控制节点可能失去以下实验的成果：',
  savedUnchecked: '保存这个快照时没有进行检查。控制节点可能会失去这些实验的成果：',
  losesNothing: '检查发现的成果都不会丢失。',
  loss: (p: { lab: string; isAll: boolean; now: number; after: number }) =>
    `${p.lab}：${p.isAll ? '全部' : '快照中没有的那部分'}成果${p.now === p.after ? '' : `（现在 ${p.now} 分，之后 ${p.after} 分）`}`,
  unchecked: '现在无法检查控制节点。尚未检查过的成果也可能丢失。',
  solves: (labs: Names) => `${labs.join('、')} 中未完成的任务将由参考解答完成。`,
  earnNothing: '你还没有连同全部故障测试一起通过的任务，在这个状态下不得分。回滚之后，你自己完成的部分照常计分。',
  undoable: '会先保存当前状态。如要回到这个状态：quorate undo',
  inDrill: '故障演习期间不保存当前状态，所以这一步无法撤销。',
  unsaved: (reason: string) => `当前状态无法保存，所以这一步将无法撤销。${reason}`,
  questions: {
    restore: '确定恢复吗？',
    start: (lab: string) => `确定前往 ${lab} 的起点吗？`,
    solveFromStart: (lab: string) => `确定从起点开始对 ${lab} 应用参考解答吗？`,
    unsaved: '不保存，仍然继续吗？'
  },
  undone: (command: string) => `控制节点已回到“${command}”之前的状态。`,
  broken: (labs: Names) =>
    `以下实验之前能通过，现在不能：${labs.join('、')}。查看原因：quorate check ${labs.join(' ')}`,
  better: (p: { points: number; snapshot: string }) => `你在快照 ${p.snapshot} 中有 ${p.points} 分。`,
  betterIn: (p: { lab: string; points: number; snapshot: string }) =>
    `${p.lab}：你在快照 ${p.snapshot} 中有 ${p.points} 分。`,
  reduced: (points: number) => `因参考解答、提示或逾期而不计入成绩：${points} 分`,
  ui: {
    title: '回滚',
    checking: '检查控制节点上有哪些成果',
    going: (lab: string) => `前往 ${lab} 的起点`,
    keys: 'y 确定，Esc 返回。',
    scrollKeys: '上下键滚动。',
    undoKey: '按 U 可以撤销。'
  }
} as const

export const rollbackErrors = {
  'nothing-to-undo': (_: object) => ({
    message: '没有可以撤销的操作：没有保存任何 restore、reset、goto、solve 或 rebuild 之前的状态。',
    fix: '查看可以恢复的状态：quorate snapshot list'
  }),
  'start-not-reached': (p: { name: string; labs: Names }) => ({
    message: `快照 ${p.name} 已恢复，但其中 ${p.labs.join('、')} 的状态与预期不符。没有应用任何参考解答。`,
    fix: '现在已经知道它的内容，再运行同一条命令会改用别的办法。请先回到你原来的状态：quorate undo'
  }),
  'needs-not-passed': (p: { lab: string; labs: Names }) => ({
    message: `未能到达 ${p.lab} 的起点，因为它依赖的以下实验没有通过：${p.labs.join('、')}。`,
    fix: `查看原因：quorate check ${p.labs.join(' ')}。回到你原来的状态：quorate undo`
  }),
  'state-changed': (_: object) => ({
    message: '在等你确认期间，另一条命令改变了控制节点。没有执行任何操作。',
    fix: '请重新运行这条命令，看看现在会失去什么。'
  })
} as const
