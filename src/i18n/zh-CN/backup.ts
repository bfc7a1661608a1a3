import { reasonIn } from './lab.ts'

type Names = readonly string[]

export const backup = {
  firstStart: '要从备份或提交过的文件继续：quorate import FILE',
  exported: (file: string) =>
    `你的进度已写入 ${file}。\n请在另一块磁盘上保存一份。不要交给别人：其中有你用于提交的密钥。\n在另一台电脑上运行：quorate import FILE`,
  from: (p: { time: string; student: string | undefined }) =>
    `文件中是${p.student ? ` ${p.student} ` : ''}截至 ${p.time} 的进度。`,
  kinds: {
    first: '本机上没有会被它取代的成果。',
    joins: '它将与本机的进度合并。两边的首次作答和提示都会计入。控制节点保持不变。',
    replaces: '它将【取代】本机的进度，因为两者使用的个人参数不同。本机的进度会保存到一个文件中，以后可以再导入。'
  },
  points: '你的分数：',
  needControllers: '答题的分数立即计入。检查的分数只在控制节点上有相应成果时才计入。',
  lab: (p: { id: string; shownBefore: number; shownAfter: number; after: number; isPassed: boolean }) =>
    `${p.id}：现在 ${p.shownBefore}，导入后 ${p.shownAfter}${p.after > p.shownAfter ? `；你曾达到 ${p.after}` : ''}${p.isPassed ? '（已通过）' : ''}`,
  failed: (labs: Names) =>
    `这些实验有故障测试在最近一次运行时失败，所以重建它们会扣分：${labs.join('、')}。请自己重做，或者在另一台电脑上通过故障测试后重新导出。`,
  values: '讲义将使用该文件中的密码和数值。',
  newKey: '文件中没有密钥，所以下次提交会用新密钥签名。以前的提交仍然有效。',
  unrecorded: (drills: Names) =>
    `文件中缺少这些故障演习的记录：${drills.join('、')}。提交故障演习之前，请再导入一个含有这些记录的文件。`,
  course: (p: { id: string; source: string }) => `课程将改为 ${p.id}（${p.source}）。`,
  question: '要导入吗？',
  nothingNew: '文件中的内容本机都已经有了。没有做任何改动。',
  done: '进度已导入。',
  kept: (file: string) => `原来的进度保存在 ${file}`,
  notImported: (p: { why: string; file: string }) => `无法导入虚拟机中的进度。${p.why}该进度保存在 ${p.file}`,
  next: (p: { lab: string; hasLab: boolean }) =>
    `控制节点上有了相应的成果，检查的分数才会显示。\n要重建你已通过的实验（不扣分）：\n${p.hasLab ? '' : '  quorate up\n'}  quorate goto ${p.lab} --needed`,
  rebuilds: (labs: Names) =>
    `${labs.join('、')} 中你以前通过的任务不扣分。控制节点得到的是参考解答的文件，不是你自己写的文件。`,
  lost: {
    found: (p: { id: string; prefix: string; home: string }) => ({
      message: `你的实验环境 ${p.id}（地址 ${p.prefix}）的控制节点还在，但它在 ${p.home} 中的数据已经丢失。`,
      fix: `如果你移动过该目录，请把它移回去。要继续使用这些控制节点：quorate up --adopt ${p.id}。要删除它们：quorate destroy --lost ${p.id}`
    }),
    question: '接管它们（a）、删除它们（r），还是保留它们并新建实验环境（l）？',
    replaces: '该实验环境的个人参数与本机的进度不同，本机的进度将被移到一个文件中。要接管吗？',
    adopted: (id: string) => `已接管实验环境 ${id} 及其个人参数。它的快照有了新的名称。`,
    withoutProgress: '你的答案和结果原本在丢失的目录中。要从备份或提交文件找回：quorate import FILE',
    removed: (id: string) => `实验环境 ${id} 已删除。`
  }
} as const

const refusals = {
  foreign: '既不是 Quorate 的备份，也不是提交文件',
  page: '是一个网页，很可能是你的反馈：把它改名为 feedback.html 就能阅读。提交文件是你自己上传的那一个',
  damaged: '已损坏：它不完整，或在 Quorate 写入之后被改动过',
  'too-large': '超过了备份的大小上限（12 MiB，解压后 72 MiB）',
  newer: '是由更新版本的 Quorate 写入的'
} as const

export const backupErrors = {
  'export-exists': (p: { file: string }) => ({
    message: `${p.file} 已存在，并且含有这份备份所没有的内容。没有写入任何内容。`,
    fix: '请换一个文件名。要从该文件取回进度：quorate import FILE'
  }),
  'export-too-large': (p: { folder: string }) => ({
    message: '进度超过了备份的大小上限（8 MB，解压后 64 MB）。没有写入任何内容。',
    fix: `请把练习的记录移出 ${p.folder}，然后重新运行命令。`
  }),
  'import-unreadable': (p: { path: string; detail: string }) => ({
    message: `无法读取 ${p.path}：${p.detail.startsWith('ENOENT') ? '文件不存在' : reasonIn(p.detail)}。`,
    fix: '请检查文件名和文件的权限。'
  }),
  'import-refused': (p: { path: string; why: keyof typeof refusals }) => ({
    message: `${p.path} ${refusals[p.why]}。没有做任何改动。`,
    fix:
      p.why === 'newer'
        ? '请更新本机的 Quorate。'
        : p.why === 'damaged'
          ? '请重新复制或下载，或改用较早的文件。如果它来自更新的 Quorate，请更新本机的版本。'
          : '请指定由 `quorate export` 或 `quorate submit` 写入的文件。如果它在 ZIP 压缩包里，请先解压。'
  }),
  'import-other-course': (p: { id: string; inUse: string }) => ({
    message: `该文件属于课程“${p.id}”，而本机使用的是“${p.inUse}”。没有做任何改动。`,
    fix: '请向教师索取该课程，并在导入之前选用它：quorate course use PATH'
  }),
  'import-other-student': (p: { own: string; other: string }) => ({
    message: `该文件属于“${p.other}”，而本机的进度属于“${p.own}”。没有做任何改动。`,
    fix: '要在一台电脑上使用两份进度，请把文件导入单独的目录：export QUORATE_HOME=/path/to/folder'
  }),
  'import-other-values': (_: object) => ({
    message: '这些控制节点所属的进度使用的密码和数值与该文件不同。没有做任何改动。',
    fix: '请在导入之前删除控制节点：quorate destroy'
  }),
  'import-in-exam': (p: { exam: string }) => ({
    message: `本机上或文件中的考试 ${p.exam} 还没有结束。没有做任何改动。`,
    fix: '导出或导入之前，请在进行考试的电脑上结束它：quorate exam end。如果那台电脑已无法使用，请在导入之前删除本机的控制节点：quorate destroy'
  }),
  'import-exam-twice': (p: { exam: string }) => ({
    message: `该文件和本机在考试 ${p.exam} 中的作答不同，因此无法合并。没有做任何改动。`,
    fix: '请选其中一份继续，并告知教师。'
  }),
  'import-outdated': (_: object) => ({
    message: '提问之后，另一条命令改动了进度。没有导入任何内容。',
    fix: '请重新运行命令。'
  }),
  'lab-lost': backup.lost.found,
  'lab-not-lost': (p: { id: string; known: Names }) => ({
    message: `“${p.id}”不是属于你且数据已丢失的实验环境。没有做任何改动。`,
    fix: p.known.length > 0 ? `请指定其中之一：${p.known.join('、')}` : '要查找这样的实验环境：quorate doctor'
  }),
  'adopt-has-lab': (p: { id: string }) => ({
    message: `你已经有其他控制节点，因此无法接管实验环境 ${p.id}。`,
    fix: `要先删除现有的控制节点：quorate destroy。要改为删除旧的：quorate destroy --lost ${p.id}`
  })
} as const
