export const handIn = {
  title: '提交作业',
  expected: (p: { points: number; possible: number }) =>
    `按最近的检查结果，这些实验得 ${p.points} 分，满分 ${p.possible} 分。`,
  solved: (points: number) => `应用过参考解答的任务不计分，这些任务共 ${points} 分。`,
  open: '还可以得到的分数：',
  openIn: (p: { lab: string; parts: readonly string[] }) => `${p.lab}：${p.parts.join('，')}`,
  parts: {
    checks: (points: number) => `检查 ${points} 分`,
    experiments: (points: number) => `故障测试 ${points} 分`,
    drills: (points: number) => `故障演习 ${points} 分`,
    questions: (points: number) => `未作答的题目 ${points} 分`
  },
  experiments: '提交时会运行全部故障测试，通过的都计分。你的 shell 会被关闭，控制节点会重启。',
  better: (p: { lab: string; now: number; points: number; snapshot: string }) =>
    `警告：${p.lab} 现在是 ${p.now} 分，而你在快照 ${p.snapshot} 中有 ${p.points} 分。如要提交那个状态：先运行 quorate snapshot restore ${p.snapshot}，再运行 quorate submit ${p.lab}`,
  timedOut: '有些检查没有及时得到应答，所以这些分数可能偏低。提交时会重新检查。',
  duration: (p: { experiments: number; minutes: number }) =>
    `共 ${p.experiments} 项故障测试，大约需要 ${p.minutes} 分钟；有故障测试失败时会更久。`,
  durationIfBusy: (p: { experiments: number; minutes: number; most: number }) =>
    `共 ${p.experiments} 项故障测试；本机现在很忙，需要 ${p.minutes} 到 ${p.most} 分钟。`,
  lateness: '截止时间之后才首次通过的内容算作逾期。在提交过程中首次通过的检查，按提交的开始时间计。',
  begun: (time: string) => `这次提交的开始时间是 ${time}。如果被中断，可以继续，并保留这个开始时间。`,
  timeLeft: (minutes: number) => `如果不再有步骤失败，大约还需要 ${minutes} 分钟。`,
  busy: (programs: string) =>
    `其他程序使本机很忙${programs && `，占用最多的是：${programs}`}。请尽量关闭它们。只要它们还在运行，失败的步骤就会重做，而且可能得不出结论。`,
  busyProgram: (p: { name: string; isContainer: boolean; percent: number }) =>
    `${p.isContainer ? '容器 ' : ''}${p.name}（${p.percent}%）`,
  portTaken: (what: string) =>
    `警告：${what}。需要它的检查不会有结论。要查看哪个程序占用了端口以及如何让出端口，请运行：quorate doctor`,
  withoutExperiments: '目前还没有可以运行的故障测试。保存并检查控制节点仍可能需要几分钟。',
  interrupted: (words: readonly string[]) =>
    `你的提交被中断了，没有生成文件。请运行：${['quorate submit', ...words].join(' ')}`,
  interruptedInUi: '你的提交被中断了，没有生成文件。请按 H。',
  noFile: '没有生成文件',
  beginsAgain: '上一次提交被中断了，没有生成文件，也无法继续。这是一次新的提交。',
  canResume: (p: { labs: string; time: string; hasResults: boolean }) =>
    `你在 ${p.time} 开始的提交（${p.labs || '全部实验'}）被中断了，没有生成文件。它可以从控制节点当时的状态继续，${p.hasResults ? '开始时间和已完成的故障测试都会保留' : '开始时间会保留，全部检查都要重新运行'}。之后做的改动不参与评分，结束后会恢复。`,
  canResumeUnsaved: (p: { labs: string; time: string }) =>
    `你在 ${p.time} 开始的提交（${p.labs || '全部实验'}）在保存控制节点之前就被中断了，没有生成文件。它可以从控制节点现在的状态继续；只要检查没有发现之后做的工作，开始时间就会保留。文件会把这两个时间都告诉教师。`,
  startsAnew: '检查发现了中断之后做的工作，所以这次提交从现在开始计时。此前已通过的检查仍按原来的时间计。',
  howToDiscard: '如要改为重新提交当前的状态，请加上 --discard。',
  resumeQuestion: '继续那次提交吗？',
  resumeKeys: 'Enter 继续，n 丢弃它及其开始时间，Esc 返回。',
  discards: (p: { labs: string; time: string; words: readonly string[] }) =>
    `警告：你在 ${p.time} 开始的提交（${p.labs || '全部实验'}）被中断了。新的提交会丢弃它，连同它的开始时间。如要先完成它，请运行：${['quorate submit', ...p.words, '--resume'].join(' ')}`,
  discardQuestion: '丢弃它并重新提交吗？',
  completeAlone: (p: { lab: string; command: string }) =>
    `另一个实验造成的损坏使 ${p.lab} 没有得到公平的测试，所以它没有结论。请先修复“quorate check --all”指出的问题，再单独补做：quorate ${p.command} ${p.lab}`,
  lost: '没有得到的分数：',
  lostIn: (p: { lab: string; points: number; cause: string }) => `${p.lab} ${p.points} 分：${p.cause}`,
  lostBy: {
    fail: (p: { title: string; cause: string }) => `“${p.title}”没有通过。${p.cause}`,
    error: (p: { title: string; cause: string }) => `“${p.title}”没有结论：${p.cause}`,
    blocked: (title: string) => `要等“${title}”通过的检查`,
    notBegun: '尚未开始的任务',
    wrong: '答错的题目',
    unanswered: '未作答的题目',
    drills: '没有做或没有得满分的故障演习'
  },
  question: '确定提交当前状态吗？',
  askStudent: '学生名单中你的姓名或学号：',
  keptEarlier: (file: string) => `原来的文件已另存为 ${file}`,
  lower: (p: { file: string; points: number }) =>
    `警告：同样的实验，${p.file} 的得分更高（${p.points} 分）。本课程以较新的文件为准。`,
  copied: (file: string) => `已复制到本机：${file}`,
  copiedLater: '退出 Quorate 时，这个文件会复制到本机。',
  send: 'Quorate 不会发送任何内容。请把这个文件交给你的教师。',
  working: '正在评分',
  keys: 'Enter 生成文件，Esc 返回。',
  longKeys: 'Enter 开始评分，这需要较长时间。Esc 返回。',
  doneKeys: 'Enter 返回。'
} as const
