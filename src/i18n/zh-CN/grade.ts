import { formatDelay } from '../delay.ts'
import { plainMoment } from '../moment.ts'
import type { StartedAgain } from '../subjects/controllers.ts'
import type {
  Adjustment,
  AdjustmentMistake,
  EditedItem,
  FinalEvent,
  FindingCode,
  SubmissionFinding
} from '../subjects/submission-finding.ts'

const refusals: Record<Extract<SubmissionFinding, { code: 'refused' }>['why'], string> = {
  'too-big': '文件比任何提交都大',
  archive: '是一个压缩包，只有命令中直接给出的 .zip 文件才会被打开',
  'not-compressed': '文件已损坏，或者不是 Quorate 的提交文件（不是 gzip，或者不完整）',
  'inflates-too-much': '解压之后比任何提交都大',
  'not-utf-8': '文字不是 UTF-8 编码',
  'not-submission': '不是 Quorate 的提交文件',
  'wrong-shape': '内容不符合提交文件的格式',
  'not-a-file': '是链接、管道或设备，不是普通文件',
  unreadable: '无法读取',
  'not-understood': '其中的证据不是探针会输出的内容',
  'too-costly': '评分所需的时间或内存太多'
}

const shared: Record<Extract<SubmissionFinding, { code: 'shared' }>['what'], (files: string) => string> = {
  key: (files) => `与 ${files} 用同一把密钥签名，署名却不同。`,
  lab: (files) => `与 ${files} 是同一个实验环境，署名却不同。`,
  machine: (files) => `与 ${files} 的机器标识相同，署名却不同。`,
  journal: (files) => `日志的开头与 ${files} 相同，署名却不同。`,
  seed: (files) => `与 ${files} 的种子相同，署名却不同。`
}

const adjusted = (one: Adjustment): string => {
  if (one.kind === 'extraMinutes') return `考试延长 ${one.minutes} 分钟`
  if (one.kind === 'due') return `${one.lab} 的截止时间改为 ${plainMoment(one.due)}`
  if (one.kind === 'credit') return `${one.lab} 记 ${one.credit} 分`
  return one.kind === 'excused' ? `免做 ${one.lab}` : `${one.lab} 虽然应用过参考解答，仍然计分`
}

const finalEvents: Record<FinalEvent['kind'], string> = {
  answer: '第一次作答',
  hint: '提示',
  drill: '演习记录',
  exam: '开考时间'
}

const editedItems: Record<EditedItem['why'], (p: EditedItem) => string> = {
  'no-evidence': (p) =>
    `文件中没有评判你课程中的 ${p.item} 所需的证据。“keep”沿用提交时的结果。如果要按证据评判，请把改过的检查的旧版本写在“earlier”下面。`,
  'never-run': (p) =>
    `${p.item} 在提交时因等待另一项检查而没有运行，现在那项检查不再挡住它。“keep”使它既不计入这份成绩，也不计入满分。`,
  added: (p) => `${p.item} 是提交之后才加入的。“keep”使它既不计入这份成绩，也不计入满分。`,
  renamed: (p) =>
    `文件中有 ${p.item}，你的课程中却没有。${p.to === undefined ? '如果你改了它的 id，请填上新的 id。' : `它现在似乎是 ${p.to}。`}如果你删除了它，请选“regrade”。`,
  uncertain: (p) =>
    `${p.item} 的结果与提交时不同，而学生当时看到的${p.variables === undefined ? '题目、选项或参数值' : ` ${p.variables.join('、')} 的值`}可能与现在不同。“keep”沿用旧结果，“regrade”采用新结果。`
}

type Details = { [C in FindingCode]: SubmissionFinding & { readonly code: C } }

const findings: { readonly [C in FindingCode]: (p: Details[C]) => string } = {
  refused: (p) => `没有评分：${refusals[p.why]}。`,
  signature: () => '签名与内容不符：签名之后被改动过，或者根本没有签名。',
  journal: (p) => `日志第 ${p.line} 行与上一行接不上：有内容被删去或改动。`,
  'journal-unreadable': () => '日志无法读取，答题和提示都没有计入。',
  'other-course': (p) => `这份提交属于课程 ${p.found}，而不是 ${p.expected}。其中的实验按你的课程评判。`,
  'other-content': () => '学生使用的是这门课程的另一个版本，评分以你的版本为准。',
  'other-version': (p) => `提交由 Quorate ${p.found} 生成，现在使用的是 ${p.expected}。`,
  'too-old': (p) =>
    `提交由 Quorate ${p.found} 生成，但课程要求 ${p.expected} 或更高版本（grading.minVersion）。请让学生更新后重新提交，并替换这个文件。`,
  'earlier-checks': (p) => `这些检查是按较早的版本评判的，可能更容易通过：${p.checks.join('、')}。`,
  'newer-checks': (p) =>
    `学生运行的是这些故障测试的较新版本，因此暂不计分：${p.checks.join('、')}。请更新你的 Quorate 和课程，再为这个文件评分。`,
  'edited-item': (p) => editedItems[p.why](p),
  updated: (p) =>
    `内置实验在提交之后有更新，这些项无法根据文件重新评判。它们沿用文件中记录的结果；新增的和当时没有运行的不计入：${p.items.join('、')}。`,
  'points-changed': (p) =>
    `提交时是 ${p.before} 分，按你的课程是 ${p.now} 分。${p.items.length === 0 ? '' : `这些项的分数变了：${p.items.join('、')}。`}`,
  'other-values': (p) => `你的课程生成的参数值与学生当时的不同，评分以学生的为准：${p.variables.join('、')}。`,
  rebuilt: (p) =>
    `这些实验是按重建的文件评分的，不是学生自己写的文件：${p.labs.join('、')}。${p.experiments.length === 0 ? '' : `这些故障测试得了分，但从未在学生自己的文件上通过：${p.experiments.join('、')}。`}`,
  'time-future': () => '按本机的时钟，它的提交时间在未来。',
  'time-order': (p) =>
    ({
      journal: `日志中的时间有倒退，或者晚于提交时间：${p.at}。`,
      looks: `查看控制节点的时间不在实验环境存在的期间：${p.at}。`,
      lab: `日志记录的实验环境创建时间不一致：${p.at}。`
    })[p.what],
  'lab-not-created': (p) => `日志中没有创建实验环境 ${p.lab} 的记录。`,
  'machine-name': (p) => `作为 ${p.node} 提交的机器名称是“${p.found}”。`,
  'machine-address': (p) => `${p.node} 没有它应有的地址。`,
  'machines-alike': (p) => `同一台机器被当作几台提交：${p.nodes.join('、')}。`,
  facts: (p) => `${p.node} 上 ${p.probe} 的事实与原始输出不符。`,
  outcome: (p) => `${p.check}：根据证据是 ${p.found}，提交中写的是 ${p.claimed ?? '无'}。`,
  points: (p) => `根据证据应得 ${p.found} 分，提交中写的是 ${p.claimed} 分。`,
  answer: (p) => `${p.question}：日志写的对错与日志里的答案不符。`,
  drill: (p) => `演习 ${p.drill} 的记录缺失、被修改过，或其原因与本课程生成的不一致。`,
  experiment: (p) => `${p.check}：步骤不是这次故障测试的步骤。`,
  'labs-missing': (p) => `${p.isInClass ? '这些计分项尚未评分' : '没有提交这些计分项'}：${p.labs.join('、')}。`,
  incomplete: (p) =>
    `结果不完整：这些检查没有结论，因此没有得分：${p.checks.join('、')}。每一项都写明了原因，请排除之后重新评分。`,
  'other-checks': (p) =>
    `这些挑战的证据不足以判定本课程的全部检查：${p.checks.join('、')}。它们是用另一个版本的课程完成的，或者证据已丢失。只有证据能证明的部分才得分。`,
  'no-evidence': (p) => `这些挑战开始时 Quorate 还不保存证据，所以分数只依据学生自己的日志：${p.checks.join('、')}。`,
  'drill-broken-off': (p) =>
    `故障演习 ${p.drill} 有 ${p.runs} 次本应计分的运行被中止了。可能是意外，也可能是为了丢掉不好的结果。如果要少给分，请使用“credit”。`,
  'after-deadline': (p) =>
    `${p.student} 在截止时间之后 ${formatDelay(p.minutes, 'zh-CN')}才提交 ${p.labs.join('、')}。只有在截止时间之后才首次通过的内容算作逾期。`,
  'late-upload': (p) =>
    `学习平台把这次上传标记为迟交。只有在截止时间之后才首次通过的内容算作逾期。按学生的时钟，文件生成于 ${plainMoment(p.at)}。如果要少给分，请使用“credit”。`,
  'second-try': (p) =>
    `这些故障测试在重做之后才通过：${p.checks.join('、')}。可能是偶然，也可能是某个错误被重做之前的恢复消除了。`,
  'saved-later': (p) =>
    `这次提交开始于 ${p.startedAt}，但随即被中断，评的是控制节点在 ${p.savedAt} 的状态。其中首次通过的故障测试按开始时间计，不过学生在此期间可能做过改动。`,
  'other-controllers': (p) => `学生在考试 ${p.exam} 期间换了新的控制节点。保存的是新的控制节点，不是开始考试时的那些。`,
  'exam-end': (p) =>
    p.lateMinutes === undefined
      ? `考试 ${p.exam} 结束时，课桌没有交出全部文件。最后的答案或备份存储可能缺失。`
      : `考试 ${p.exam} 结束后，控制节点又运行了 ${p.lateMinutes} 分钟，其中可能有超时完成的内容。没有扣分。`,
  'exam-remark': (p) => `${p.student} 的考试 ${p.exam}：${p.remark}`,
  fell: (p) =>
    `${p.student} 在 ${p.lab} 的成绩从 ${p.best} 分（${p.file}）降到了 ${p.newest} 分。${p.hasNewKey ? '较新的文件使用另一把密钥，所以仍以较早的结果为准。' : p.counts === 'best' ? '以最好的结果为准。' : '以最新的结果为准。'}`,
  'other-total': (p) => `这些实验在学生的课程版本中共 ${p.found} 分，在你的版本中共 ${p.expected} 分。`,
  'no-result': (p) => `${p.student} 没有 ${p.labs.join('、')} 的成绩：${p.why}`,
  shared: (p) => shared[p.what](`${p.with.join('、')}${p.more === true ? ' 等文件' : ''}`),
  twice: (p) =>
    `这名学生的多份提交含有同一个实验：${p.files.join('、')}。每个实验以最好的结果为准，课程另有规定时以最新的为准；最新的一份是 ${p.counts}。`,
  continues: (p) => `它延续了 ${p.file} 的进度，但使用新的密钥；在另一台电脑上导入之后就会这样。`,
  'new-start': (p) =>
    `它的密钥与 ${p.file} 不同，也没有延续那份进度。可能是学生从头重做了（例如换了电脑），也可能是别人用了这个学号。它不会降低已有的成绩。`,
  'histories-differ': (p) =>
    `它的日志与 ${p.file} 在这些地方不一致：${p.events.map(({ kind, lab, name }) => `${lab}${name && `.${name}`} 的${finalEvents[kind]}`).join('、')}。`,
  'other-account': (p) => `另一个账号用同一个学号上传了 ${p.file}。请驳回有误的文件，或者在接受它时写上正确的学生。`,
  accepted: (p) => `教师已接受（${p.reason}）。`,
  rejected: (p) => `教师已驳回（${p.reason}）。`,
  adjusted: ({ adjustment: one }) => `已为 ${one.student} 调整：${adjusted(one)}（${one.reason}）。`,
  'not-in-roster': (p) =>
    p.likely === undefined
      ? `学生名单中没有“${p.student}”。`
      : `学生名单中没有“${p.student}”，但有“${p.likely}”。是不是电子表格去掉了开头的零？`,
  'seed-not-assigned': (p) => `分配给 ${p.student} 的是另一个种子。`
}

const finding = <C extends FindingCode>(p: Details[C]): string => {
  const render: (p: Details[C]) => string = findings[p.code as C]
  return render(p)
}

export const grade = {
  title: '成绩',
  of: (p: { credit: number; possible: number }) => `${p.credit} 分，满分 ${p.possible} 分`,
  reached: (p: { points: number; possible: number }) => `扣分前 ${p.points} 分，满分 ${p.possible} 分`,
  student: '学生',
  gradedAt: '日期',
  course: '课程',
  lab: '实验',
  task: '任务',
  check: '检查',
  question: '题目',
  questions: '题目',
  outcome: '结果',
  points: '完成分',
  possible: '满分',
  credit: '计入得分',
  why: '扣分原因',
  expected: '期望',
  observed: '实际',
  cause: '原因',
  outcomes: {
    pass: '通过',
    fail: '未通过',
    'not-yet': '尚未开始',
    blocked: '等待',
    error: '无法检查',
    'not-checked': '没有检查',
    right: '正确',
    wrong: '错误',
    unanswered: '未作答'
  },
  waitsFor: (p: { check: string }) => `要等 ${p.check} 先通过`,
  reductions: {
    solved: () => '控制节点上的这项任务是参考解答完成的：不计分',
    cause: () => '这一次排障由 Quorate 指出了原因：不计分，重新挑战仍可得分',
    unrepaired: () => '排障必须通过全部检查才得分，不计分',
    overtime: (p: { minutes: number }) => `考试结束 ${p.minutes} 分钟后才完成，不计分`,
    late: (p: { days: number; percent: number }) => `首次通过时已逾期 ${p.days} 天，扣 ${p.percent}%`,
    hints: (p: { hints: number; percent: number }) => `看了 ${p.hints} 条提示，扣 ${p.percent}%`
  },
  grading: (p: { labs: number }) => `正在评分，共 ${p.labs} 个实验。`,
  keeping: '控制节点的当前状态已保存，故障测试结束后会恢复。',
  notRolledBack: '警告：恢复控制节点时出了问题。已经写出的成绩仍然有效。',
  startedAgain: ({ node, service, why }: StartedAgain) =>
    why === 'not-enabled'
      ? `${service} 此前在 ${node} 上运行，但没有设为开机启动，所以开机后没有运行。Quorate 现在启动它。要让它开机启动，请在该节点上运行：systemctl enable ${service}`
      : `${service} 此前在 ${node} 上运行，但开机时失败或退出了。Quorate 现在重新启动它。要查看原因，请在该节点上运行：journalctl -b -u ${service}`,
  written: (p: { file: string }) => `已写入：${p.file}`,
  absent: (p: { file: string; students: readonly string[] }) =>
    `${p.file} 中没有这些学生，他们的成绩没有写入：${p.students.join('、')}`,
  kept: (p: { file: string; students: readonly string[] }) =>
    `${p.file}：以下学生已免做或成绩已锁定，没有填写：${p.students.join('、')}`,
  copied: (p: { file: string; copy: string }) => `${p.file} 修改前的内容保存在 ${p.copy}`,
  replaced: (p: { file: string; student: string; column: string; before: string; after: string }) =>
    `${p.file}：已替换 ${p.student} 在“${p.column}”中的成绩：${p.before} 改为 ${p.after}`,
  percent: (p: { file: string }) =>
    `${p.file} 中的成绩是百分比：请导入到新的评分项，或满分为 100 的评分项。满分不同时，Moodle 会截断成绩而不提示。`,
  formula: (p: { file: string; students: readonly string[] }) =>
    `${p.file} 中略去了会被电子表格当作公式运行的名称：${p.students.join('、')}`,
  lateInWorksheet: (p: { file: string; student: string; status: string }) =>
    `${p.file} 把 ${p.student} 的上传标记为迟交：“${p.status}”。成绩以提交文件里的时间为准。如果要少给分，请使用“credit”。`,
  unreadStatus: (p: { file: string; status: string; students: readonly string[] }) =>
    `${p.file}：Quorate 不认识“${p.status}”中的用词，无法判断这些学生是否迟交：${p.students.join('、')}。请自行查看他们的状态，或下载英文的评分工作表。`,
  noStatusColumn: (p: { file: string }) =>
    `${p.file}：Quorate 找不到状态列，无法判断谁迟交。请在 Moodle 中查看，或下载英文的评分工作表。`,
  encoding: (p: { file: string; encoding: string; sample: string }) =>
    `${p.file} 不是 UTF-8 编码，已按 ${p.encoding} 读取，例如“${p.sample}”。如果这些文字不对，请把文件另存为 UTF-8 编码（在 Excel 中选择“CSV UTF-8”）。`,
  leftOut: (p: { file: string; lines: readonly string[] }) =>
    `${p.file}：以下各行不是学生或已经退课，没有计入：${p.lines.join('；')}`,
  noneInRoster: (p: { file: string; column: string }) =>
    `没有一份提交属于 ${p.file} 中的学生。学号取自“${p.column}”列；可以用 --student-column 指定别的列。`,
  submit: {
    written: (p: { file: string; student: string }) => `${p.student} 的提交文件已写入：${p.file}`,
    content:
      '文件中有你的日志、探针在三个控制节点上的输出、去掉密码的配置文件、故障演习的记录（含其间输入的命令），以及你这份实验的种子；由种子可以推算出实验中的密码。请只交给你的教师。'
  },
  names: (names: readonly string[]) => names.join('、'),
  evidence: {
    checks: '各项检查的证据',
    experiment: (id: string) => `故障测试 ${id} 的输出`,
    step: (p: { step: number; node: string; exitCode: number | null }) =>
      `第 ${p.step} 步，${p.node}，退出码 ${p.exitCode ?? '-'}`
  },
  none: '全部相符。',
  weights: { refused: '拒绝', withheld: '待查', note: '说明' },
  finding,
  edits: {
    decide:
      '请从每条“待查”下面选一行，复制到 adjustments.yaml，并填上理由（reason）。关于课程改动的一行对全班有效。然后加上 --adjustments adjustments.yaml，再次运行这条命令。',
    mark: (p: { before: number; now: number }) => `课程改动使 ${p.before} 分变为 ${p.now} 分`,
    lint: (p: { files: number; changed: number; held: number }) =>
      `已按这门课程为 ${p.files} 份提交评分：${p.changed} 份的分数与提交时不同，${p.held} 份因课程改动而待查。`
  },
  proof:
    '这能证明：每个分数都由文件中的原始输出得出，按你自己的课程、用文件所写种子对应的数值评判，并且上面没有另加说明的文件在签名之后没有改动过。在你的服务器上给班级评分时，这些输出是你自己的程序从控制节点读取的。对于学生交来的文件，这不能证明：这些输出来自真实的控制节点。学生是自己机器上的 root，可以编造它们。每名学生各不相同的数值、提交之间的互相比对，以及在你自己的服务器上评分，可以缩小这种余地。',
  sum: (p: { graded: number; withheld: number; refused: number }) =>
    `已评分 ${p.graded} 份，其中待查 ${p.withheld} 份；拒绝 ${p.refused} 份`,
  class: {
    title: '班级',
    standings: { graded: '已评分', withheld: '待查', missing: '未交', excused: '免做' },
    fell: (p: { newest: number; best: number; counts: string }) =>
      p.counts === 'best' ? `后来的结果为 ${p.newest} 分` : `从 ${p.best} 分降到 ${p.newest} 分`,
    rebuilt: (labs: readonly string[]) => `已重建：${labs.join('、')}`,
    brokenOff: (drill: string) => `演习中止：${drill}`,
    lateUpload: '上传迟交',
    afterDeadline: (p: { minutes: number }) => `截止后 ${formatDelay(p.minutes, 'zh-CN')}提交`,
    byHand: '手动给分',
    distribution: '成绩分布',
    share: (p: { from: number; to: number }) => `${p.from}% 至 ${p.to}%`,
    students: '学生',
    count: (count: number) => `${count} 名学生`,
    files: (count: number) => `${count} 个文件`,
    andMore: (count: number) => `另有 ${count} 名`,
    lowest: '得分最低的学生',
    labs: '实验',
    median: '中位数',
    medianTime: '从打开实验到得到最后一分的时间',
    minutes: (minutes: number) => `${minutes} 分钟`,
    stuck: '未通过的检查',
    wrong: '答错的题目',
    stuckShare: (p: { count: number; of: number }) =>
      `${p.of} 人中 ${p.count} 人（${Math.round((100 * p.count) / p.of)}%）`,
    notBegun: '尚未开始',
    stuckAt: '第一项未通过的检查',
    creditOf: (possible: number) => `得分（满分 ${possible}）`,
    matrix: '学生与检查对照',
    signs: { good: '通过或正确', bad: '未通过或错误', open: '尚未做到', unknown: '无法检查' },
    remarks: '核对结果'
  }
} as const

const sampleEntry = '- { student: s1, extraMinutes: 30, reason: approved }'

const adjustmentMistakes: Record<
  AdjustmentMistake,
  (key: string, detail: string | undefined) => readonly [message: string, fix: string]
> = {
  syntax: (_, detail) => [`这不是有效的 YAML（${detail}）。`, `请照这样写，不要用制表符：${sampleEntry}`],
  'no-entry': () => ['这不是列表中的一项。', `请照这样写：${sampleEntry}`],
  missing: (key) => [`缺少键“${key}”，或者它没有值。`, `请在这一项里加上“${key}: …”。`],
  unknown: (key, meant) => [
    `没有“${key}”这个键。${meant && `是不是想写“${meant}”？`}`,
    '每个键后面都要有冒号和空格。可用的键有 student、reason、lab、due、credit、excused、countSolved、extraMinutes、accept、reject、keep、regrade、renamed 和 to。'
  ],
  comma: (key, rest) => [`逗号结束了“${key}”的值，多出了“${rest}”。`, '请给整个值加上引号。'],
  'no-kind': () => [
    '这一项没有说明要调整什么。',
    '请加上 due、credit、excused、countSolved、extraMinutes、accept、reject、keep、regrade、renamed 中的一个键。'
  ],
  surplus: (key, other) => [
    `键“${key}”不能和“${other}”写在一起。`,
    '请删除它。每条调整都要单独写一项，extraMinutes 对所有考试都有效，accept 和 reject 对整个文件有效，keep、regrade 和 renamed 对全班有效。'
  ],
  number: (key, value) => [`“${key}”的值“${value}”不是数字。`, '请不要带符号或单位，例如写 30。'],
  date: (key, value) => [`“${key}”的值“${value}”不是日期。`, '请把年份写在前面，例如 2027-03-08 或 2027-03-08 12:00。'],
  zone: (key, zone) => [
    `“${key}”的日期没有写 UTC 偏移，课程也没有指定时区。`,
    `请在 course.yaml 的“grading”下写上你的时区，例如：timeZone: ${zone}`
  ],
  'file-id': (key, value) => [
    `“${key}”的值“${value}”不是文件的编号。`,
    '请复制 gradebook 在该文件的核对结果下面给出的那一行。regrade 会显示每个文件的编号。'
  ],
  true: (key, value) => [`“${key}”的值是“${value}”，但它只能是 true。`, '要撤销一条调整，请删除这一项。']
}

export const gradeErrors = {
  'exam-no-help': (p: { lab: string }) => ({
    message: `${p.lab} 是考试的一部分，所以不提供帮助，也没有参考解答。`,
    fix: '请阅读要求，并查看检查的结果：quorate check'
  }),
  'lab-ungraded': (p: { lab: string; known: string }) => ({
    message: `${p.lab} 在这门课程中不单独计分，所以不需要提交。`,
    fix: `计分项有：${p.known}。查看它们的日期和分数：quorate course`
  }),
  'format-unknown': (p: { file: string; known: string }) => ({
    message: `从文件名 ${p.file} 看不出要写成哪种格式。`,
    fix: `请用 --format 指明格式，可选：${p.known}。`
  }),
  'student-name': (_: object) => ({
    message: '这不能作为学生的姓名或学号。',
    fix: '请给出一行之内的 1 到 100 个字符，与学生名单一致，例如 --student s1234567'
  }),
  'submission-unreadable': (p: { path: string; detail: string }) => ({
    message: `无法读取 ${p.path}（${p.detail}）。`,
    fix: '请给出学生提交的文件，或存放这些文件的目录。'
  }),
  'submission-none': (p: { paths: string }) => ({
    message: `${p.paths} 中没有文件。`,
    fix: '请给出学生提交的文件，或存放这些文件的目录。'
  }),
  'table-unreadable': (p: { path: string; detail: string }) => ({
    message: `无法读取表格 ${p.path}（${p.detail}）。`,
    fix: '请重新导出为 CSV，再给出那个文件。'
  }),
  'table-too-long': (p: { path: string; most: number }) => ({
    message: `表格 ${p.path} 超过了 ${p.most} 行的上限。`,
    fix: '请只导出这门课的学生，再给出那个文件。'
  }),
  'table-empty': (p: { path: string }) => ({
    message: `表格 ${p.path} 是空的。`,
    fix: '请重新导出，再给出那个文件。'
  }),
  'table-kind': (p: { path: string; kind: 'xlsx' | 'xls' | 'ods' | 'zip' | 'pdf' | 'html' }) => ({
    message: `${p.path} ${
      {
        xlsx: '是 Excel 工作簿，教学平台无法导入',
        xls: '是旧版 Excel 的工作簿',
        ods: '是 OpenDocument 工作簿',
        zip: '是压缩包',
        pdf: '是 PDF 文档',
        html: '是网页或 XML 文件'
      }[p.kind]
    }。`,
    fix:
      p.kind === 'xlsx'
        ? '请给出教学平台导出的 CSV 文件。'
        : '请用电子表格打开，另存为“CSV UTF-8”格式，再给出那个文件。'
  }),
  'table-encoding': (p: { path: string }) => ({
    message: `表格 ${p.path} 不是 UTF-8 编码，也无法判断是哪种编码。`,
    fix: '请另存为“CSV UTF-8”格式。'
  }),
  'roster-column': (p: { path: string; named: string | undefined; columns: readonly string[] }) => ({
    message:
      p.named === undefined
        ? `看不出 ${p.path} 的哪一列标识学生。文件中的列有：${p.columns.join('、')}。`
        : `${p.path} 中没有“${p.named}”这一列。文件中的列有：${p.columns.join('、')}。`,
    fix: '请指明学生在 submit 中填写的是哪一列，例如 --student-column "学号"。第一行应写列名。'
  }),
  'roster-twice': (p: { path: string; student: string; column: string; columns: readonly string[] }) => ({
    message: `${p.path} 中，姓名不同的学生有相同的“${p.column}”：${p.student}。`,
    fix: `请改正这一行，或用 --student-column 指明标识学生的列。文件中的列有：${p.columns.join('、')}。`
  }),
  'canvas-students': (p: { path: string }) => ({
    message: `${p.path} 不是 Canvas 的成绩册：没有 ID、SIS User ID 或 SIS Login ID 列。`,
    fix: '请在 Canvas 中导出成绩册，再给出那个文件。'
  }),
  'canvas-columns': (p: { path: string; found: readonly string[] }) => ({
    message:
      p.found.length === 0
        ? `${p.path} 中没有作业。`
        : `${p.path} 中没有要填写的作业。文件中的作业有：${p.found.join('、')}。`,
    fix:
      p.found.length === 0
        ? '请先在 Canvas 中创建作业，再重新导出成绩册。'
        : '请用作业名称后面的编号指明，例如 --assignment 1234'
  }),
  'brightspace-columns': (p: { path: string; found: string }) => ({
    message: `${p.path} 没有学号，或者没有与实验或课程同名的数值成绩项。它的成绩项有：${p.found || '无'}。`,
    fix: '请从 Brightspace 导出成绩，勾选 Org Defined ID 或 Username，以及 Points grade。用 --assignment 名称 指定要填写的成绩项。'
  }),
  'adjustment-form': (p: {
    path: string
    line: number
    why: AdjustmentMistake
    key: string
    detail: string | undefined
  }) => {
    const [what, fix] = adjustmentMistakes[p.why](p.key, p.detail)
    return { message: `${p.path} 第 ${p.line} 行：${what}`, fix }
  },
  'adjustment-lab': (p: { path: string; line: number; lab: string; known: string }) => ({
    message: `${p.path} 第 ${p.line} 行：本课程中没有计分项“${p.lab}”。`,
    fix: `计分的有：${p.known}。`
  }),
  'adjustment-credit': (p: { path: string; line: number; lab: string; most: number }) => ({
    message: `${p.path} 第 ${p.line} 行：${p.lab} 只有 ${p.most} 分。`,
    fix: '请按分数填写，不要用百分比。'
  }),
  'adjustment-student': (p: { path: string; line: number; student: string; likely: string }) => ({
    message: `${p.path} 第 ${p.line} 行：学生名单中没有“${p.student}”，但有“${p.likely}”。`,
    fix: '没有写入任何文件。请改正学号，或者删除这一项。'
  }),
  'roster-empty': (p: { path: string }) => ({
    message: `${p.path} 只有列名，下面没有任何学生。`,
    fix: '请重新导出名单，并包含班里的学生。'
  }),
  'table-maximum': (p: { path: string; found: string; place: string }) => ({
    message: `${p.path} 没有写明${p.place && `“${p.place}”的`}满分是多少：“${p.found}”不是大于 0 的数。`,
    fix: '请在教学平台上为这项作业设置满分，再重新导出文件。'
  }),
  'table-maximum-ambiguous': (p: { path: string; found: string; place: string; low: number; high: number }) => ({
    message: `${p.path} 中“${p.place}”的满分“${p.found}”可能是 ${p.low}，也可能是 ${p.high}，而表格中的其他数字不足以确定是哪一个。`,
    fix: `没有写入任何文件。请用文本编辑器把每处满分“${p.found}”改为 ${p.low.toFixed(4)} 或 ${p.high}，再重新运行命令。`
  }),
  'moodle-columns': (p: { path: string }) => ({
    message: `${p.path} 不是 Moodle 的评分工作表，或者它的语言在这里无法识别。`,
    fix: '请把 Moodle 设为英文，再从作业中重新下载评分工作表。'
  }),
  'moodle-scale': (p: { path: string }) => ({
    message: `${p.path} 的作业用文字等级评分，而不是用分数。`,
    fix: '请在 Moodle 中把这项作业改为按分数评分，再重新下载评分工作表。'
  }),
  'moodle-students': (p: { path: string }) => ({
    message: `${p.path} 中没有学生的邮箱地址、学号或用户名。`,
    fix: '如果是匿名评分，请先公开身份；否则请让 Moodle 显示用户身份，再重新下载评分工作表。'
  })
} as const
