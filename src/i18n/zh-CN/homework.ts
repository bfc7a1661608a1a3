import type { Messages } from '../messages.ts'

export const homework: Messages['homework'] = {
  decide:
    '要接受或驳回一个文件，请把它下面的一行复制到 adjustments.yaml，并填上理由（reason）。然后加上 --adjustments adjustments.yaml，再次运行这条命令。',
  nothingRead:
    '没有一个文件能作为提交读取，因此没有写入任何内容。请给出 .quorate 文件、存放它们的目录，或学习平台的 ZIP 压缩包。',
  unusedException: (p) =>
    `${p.path} 第 ${p.line} 行：说明：“${p.student}”既不在学生名单里，也没有提交，这条例外不起作用。如果这名学生没有退课，请改正学号。`,
  unusedDecision: (p) => `${p.path} 第 ${p.line} 行：说明：这批文件中没有这个编号，这一行不起作用。`,
  cannotAccept: (p) =>
    `${p.path} 第 ${p.line} 行：这个文件无法读取，没有可以接受的成绩。请让学生重新提交，或者用 credit 给分。`,
  otherPages: (p) => `${p.folder} 中还有 ${p.count} 个以前生成的页面。要上传的话，请改用空目录或 ZIP 压缩包。`,
  unmatched: (students) => `学习平台无法把页面对应到这些学生，请单独发送：${students.join('、')}`,
  noPlatformNames:
    '这些页面的文件名都不能让学习平台对应到学生，请自行发送。如要批量上传，请直接用从平台下载的 ZIP 评分。',
  otherDownload: (p) =>
    `请把反馈上传到 ${p.main} 对应的作业，再上传到 ${p.download} 对应的作业。这些学生只能在后者收到反馈：${p.students.join('、')}`,
  canvasRenames:
    'Canvas 会用学生所交文件的名称显示每个页面。请告诉学生：“评论中的文件就是你的反馈。把它改名为 feedback.html，再用浏览器打开。”',
  help: (p) =>
    `看了 ${p.hints} 条提示。${p.revealedPoints > 0 ? `有 ${p.revealedPoints} 分是在提示给出答案之后得到的。` : ''}`,
  shortHelp: (p) => `${p.hints} 条提示${p.revealedPoints > 0 ? `（看答案后得 ${p.revealedPoints} 分）` : ''}`,
  deductions: {
    late: '逾期',
    hints: '提示',
    solved: '参考解答',
    cause: '已指出原因',
    unrepaired: '排障未完成',
    overtime: '考试超时'
  },
  lostIn: {
    check: (number) => `${number} 项检查未通过`,
    question: (number) => `${number} 道题目答错或未作答`,
    drill: (number) => `${number} 个故障演习未得满分`,
    challenge: (number) => `${number} 项挑战未通过`
  },
  page: {
    lost: '失分项',
    earned: '得分项',
    uncounted: '不计分',
    evidence: '证据',
    wrong: '你的回答不正确。',
    firstAnswerCounts: '每道题以第一次作答为准。',
    lastAnswerCounts: '每道题以最后一次作答为准。',
    blocked: '未检验',
    revealed: '在最后一条提示给出答案之后通过',
    results: '你提交的内容',
    withoutResult: (p) => `课程的另外 ${p.count} 个部分没有成绩。总计：${p.total}。`,
    yourAnswer: (answer) => `你的回答是“${answer}”。`,
    notBegun: (task) => `你还没有开始任务“${task}”。它包含这些检查：`,
    notDone: '你还没有做这一步。',
    waitFor: (title) => `“${title}”没有通过，所以无法检验：`,
    unanswered: '你还没有回答：',
    otherQuestions: '关于整个实验的题目',
    next: {
      title: '接下来做什么',
      begin: (task) => `完成任务“${task}”。这条命令会显示讲义中对应的一节：`,
      repair: (task) => `根据上面列出的原因，做完任务“${task}”。这条命令会显示讲义中对应的一节：`,
      check: (lab) => `检查实验“${lab}”，直到没有失败的检查：`,
      answer: (p) => `回答实验“${p.lab}”中还没有作答的 ${p.count} 道题：`,
      drill: '重做还没有拿到满分的故障演习：',
      challenge: '尝试还没有通过的挑战：',
      handIn: '如果教师仍然接收提交，请重新提交，并发送新的文件：',
      review: '重新提交无法挽回这些失分。请阅读上面列出的原因，再复习相应任务的讲义。',
      nothing: '这部分作业已经全部完成，请继续下一个实验。'
    },
    deducted: (p) => `扣分前为 ${p.points} 分：${p.deductions.join('，')}。`,
    byHand: '这个实验的分数由教师直接给出。',
    handedIn: (time) => `提交于 ${time}。`,
    noGrade: '目前还没有成绩。如果你已经提交，请联系教师。',
    unreadable: '你发送的文件无法读取，所以没有成绩。请把 quorate submit 生成的文件交给教师，它的扩展名是 .quorate。',
    rejected: '你发送的文件没有成绩，请联系教师。',
    due: (p) => `你的“${p.lab}”截止时间是 ${p.due}。`,
    excused: (lab) => `你可以免做“${lab}”。`
  },
  class: {
    withoutResults: (labs) => `还没有人有成绩的部分：${labs}`,
    onlyGraded: '待查的成绩不计入这里。',
    doubts: '需要你决定的文件',
    unread: '无法读取的文件',
    standing: '状态',
    hints: '提示',
    revealed: '看答案后得分',
    aboutRevealed: '“看答案后得分”来自在最后一条提示给出答案之后才首次通过的检查。',
    unpack: (archive) => `要打开链接，请先把 ${archive} 解压到同名目录。`,
    order: '按做到这一步的学生中出错的比例排序。“…”表示因人而异的值。'
  }
}

export const homeworkErrors = {
  'archive-unreadable': (p) => ({
    message: `无法把 ${p.path} 作为 ZIP 压缩包读取（${p.detail}）。`,
    fix: '没有写入任何文件。下载可能不完整，请重新下载学生的提交。'
  }),
  'archive-too-big': (p) => ({
    message: `${p.path} 的条目超过 ${p.entries} 个，或者内容超过 ${p.gibibytes} GiB。`,
    fix: '没有写入任何文件。请分批下载，再在一条命令中给出所有压缩包。'
  }),
  'feedback-target': (p) => ({
    message: `不能把反馈写入 ${p.path}：它既不是目录，也不是 ZIP 压缩包。`,
    fix: '请给出新的目录或压缩包，例如 --feedback feedback.zip'
  }),
  'regrade-one-file': (p) => ({
    message: `--out 和 --format 只能写出一份提交的成绩，而这里有 ${p.count} 份。`,
    fix: '请只给出一个文件。要为每名学生生成一个页面，请用 quorate gradebook 的 --feedback。'
  })
} satisfies Partial<Messages['errors']>
