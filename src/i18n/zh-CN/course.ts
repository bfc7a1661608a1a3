import type {
  Expected,
  Form,
  FoundValue,
  Problem,
  ProblemCode,
  ProblemDetail,
  Referent,
  WordAdvice,
  YamlType
} from '../subjects/course-problem.ts'

const types: Record<YamlType, string> = {
  text: '一段文字',
  number: '一个数字',
  'whole-number': '一个整数',
  boolean: 'true 或 false',
  list: '一个列表',
  mapping: '一个映射'
}

const forms: Record<Form, string> = {
  identifier: '用连字符连接的小写单词，例如 same-order',
  duration: '带单位 ms、s 或 m 的数字，例如 30s',
  'box-url': '以 https:// 或 http:// 开头的网址',
  checksum: '由 64 位十六进制数字组成的 SHA-256 校验和',
  'diagnosis-code': '系统名加名称，例如 memcached.loopback-only',
  'variable-name': '以小写字母开头的字母和数字，例如 deadRetry',
  matcher: '一个值、一个由值组成的列表，或 gte、lte、oneOf、matches、includes、not、same、distinct 之一',
  scope: 'each、any、exactly-one、cluster，或控制节点的列表',
  script: '一段 bash 脚本，或 file: scripts/NAME.sh',
  'step-scope': 'each、控制节点的列表、kept: 名称，或 others: 名称',
  tier: '带 expect 的 foundation、service 或 cluster，或带步骤的 experiment',
  expectation: '至少一项事实：什么都不要求的检查永远会通过',
  placeholder: '一个数字，或单独一个变量，例如 {{deadRetry}}',
  'integer-range': 'min 不大于 max，两者之差不超过 4294967295',
  'question-kind': 'kind: choice 或 kind: number',
  'variable-kind': 'kind: integer、kind: choice、kind: password 或 kind: mysql-hash',
  choices: '两项以上的文字，或两项以上的数字',
  'correct-choice': '至少有一个选项写着 correct: true',
  'package-name': 'Debian 软件包的名称，例如 memcached',
  'command-name': '命令名或绝对路径，例如 chronyc',
  moment: '年份在前的日期，例如 2026-03-01 或 2026-03-01 14:30',
  version: '由三个数字组成的版本号，例如 0.6.0',
  weight: '0.25 的整数倍，例如 0.5 或 3',
  'time-zone': '以地区和城市表示的时区，例如 Asia/Shanghai，因为 CST、GMT+8 这类名称有多种含义',
  exam: 'labs 或 drills，其中至少有一项',
  part: '计分项的名称，例如 galera、galera.build 或 stuck-messages',
  'drill-step': '带有 run、script、power、bmc 之一的步骤'
}

const referents: Record<Referent, string> = {
  lab: '实验',
  task: '任务',
  check: '检查',
  question: '题目',
  item: '检查或题目',
  mistake: '错误示例',
  route: '替代做法',
  diagnosis: '诊断',
  variable: '变量',
  fact: '事实',
  controller: '控制节点',
  command: '命令',
  script: '脚本文件',
  kept: '先前步骤保留的值',
  row: '实时视图的行',
  part: '实验、挑战、演习或考试',
  drill: '演习',
  challenge: '挑战',
  cause: '原因',
  system: '系统',
  fault: '故障',
  promise: '承诺',
  sequence: '步骤序列'
}

const measures = { value: '', entries: ' 项', characters: ' 个字符' } as const

const found = (what: FoundValue): string => {
  switch (what.kind) {
    case 'nothing':
      return '空'
    case 'list':
      return '一个列表'
    case 'mapping':
      return '一个映射'
    case 'text':
      return `“${what.text}”`
  }
}

const expected = (what: Expected): string => {
  switch (what.kind) {
    case 'type':
      return types[what.type]
    case 'values':
      return what.values.length === 1 ? `${what.values[0]}` : `${what.values.join('、')} 之一`
    case 'form':
      return forms[what.form]
    case 'at-least':
      return `至少 ${what.limit}${measures[what.of]}`
    case 'at-most':
      return `最多 ${what.limit}${measures[what.of]}`
  }
}

const meant = (nearest: string | undefined): string => (nearest === undefined ? '' : `是不是想写“${nearest}”？`)

type Details = { [C in ProblemCode]: Extract<ProblemDetail, { code: C }> }

const problems = {
  unreadable: (p) => `无法读取这个文件（${p.reason}）。`,
  'too-large': (p) => `这个文件超过 ${p.mebibytes} MiB，或者是管道或设备。请缩小它，或把它移出课程。`,
  yaml: (p) => `不是合法的 YAML：${p.reason}`,
  unexpected: (p) => `${p.path || '整个文件'}：这里是${found(p.found)}，应为${expected(p.expected)}。`,
  'missing-key': (p) => `缺少键“${p.key}”。`,
  'unknown-key': (p) =>
    `这里没有名为“${p.key}”的键。${p.key.includes(' ') ? '在 { } 中，逗号会结束一段文本，请给那段文本加上引号。' : meant(p.nearest)}可用的键：${p.legal.join('、')}。`,
  'folder-missing': (p) => `课程列出了实验“${p.lab}”，但没有文件夹 NN-${p.lab}。`,
  'id-differs': (p) => `实验的 id 是“${p.found}”，文件夹却以“${p.folder}”命名。`,
  'in-two-files': (p) => `lab.yaml 里也有“${p.key}”。请只在其中一个文件里保留这个列表。`,
  'unquoted-colon': () => '这个值含有冒号。请给整个值加上引号，例如 title: "Cloud: High availability"。',
  'decimal-comma': (p) => `“${p.number}”中的逗号结束了这个值。请用小数点书写数字：${p.number.replace(',', '.')}`,
  ambiguous: (p) => `“${p.id}”既是检查的名称，也是题目的名称。请写 ${p.meant.join(' 或 ')}。`,
  'lab-unread': (p) =>
    `“${p.name}”中的实验不会被读取。目录名应由两位数字和实验 id 组成，例如 01-${p.id}，并且这个 id 要列在“labs”中。如果只想改分数，请用 grading.points。`,
  stray: (p) => `没有任何任务、错误示例、替代做法或实验用到“${p.name}”。`,
  'missing-file': (p) => `缺少文件 ${p.name}。`,
  duplicate: (p) => `${referents[p.of]}“${p.id}”出现了不止一次。`,
  unknown: (p) =>
    `没有${referents[p.of]}“${p.id}”。${meant(p.nearest)}${p.known ? `这里可以使用：${p.known.join('、')}。` : ''}${p.of === 'command' ? '如果控制节点上有这条命令，请把它加到课程目录的 commands.yaml 里，写在所属软件包下面。' : ''}`,
  misspelt: (p) => `本课程中没有“${p.id}”，所以它对评分不起作用。${meant(p.nearest)}`,
  circular: (p) => `它们循环依赖：${p.ids.join(' -> ')}。`,
  'later-lab': (p) => `这里依赖实验“${p.lab}”，它在课程中却排在后面。`,
  'needs-unlisted': (p) => `“${p.id}”依赖的实验没有排在它前面。请把它们加到“labs”里：${p.needs.join('、')}。`,
  'exam-times': () => '考试的结束时间必须晚于开放时间。',
  'exam-gap': (p) =>
    p.isRepair
      ? `“${p.lab}”的排障挑战从已完成的实验开始，但它依赖的实验要由学员在同一场考试中搭建。请分成两场考试。`
      : `考试必须包含“${p.lab}”：它依赖考试中的一个实验，而考试中的另一个实验又依赖它。`,
  'exam-short': (p) => `考试“${p.exam}”只有 ${p.minutes} 分钟，但其中搭建挑战的任务单写明需要 ${p.needed} 分钟。`,
  'two-dates': (p) =>
    `考试“${p.exam}”在“${p.key === 'opens' ? 'opens' : 'late.labs'}”下还有另一个日期，那个日期不起作用。请删掉其中一个日期。`,
  'due-before-opening': (p) => `“${p.part}”的截止时间早于开放时间。请在“late.labs”下给它一个更晚的日期。`,
  'due-before-need': (p) => `“${p.part}”的截止时间早于它依赖的实验“${p.need}”。请修改其中一个日期。`,
  'no-time-zone': (p) =>
    `有日期没有写 UTC 偏移，因此教师无法用这门课程评分。请在“grading”下写上你的时区，例如：timeZone: ${p.zone}`,
  points: (p) => `实验写的是 ${p.found} 分，检查与题目的分数合计为 ${p.expected} 分。`,
  'same-text': () =>
    '英文与中文完全相同：没有翻译。如果课程只用一种语言，请在 course.yaml 里写上 `languages: [en]` 或 `languages: [zh-CN]`。',
  'one-language-variable': (p) => `{{${p.name}}} 只出现在 ${p.locale} 的文字里。`,
  'section-missing': (p) => `讲义没有任务“${p.task}”的小节：## … {#${p.task}}`,
  'sheet-lacks': (p) => `检查“${p.check}”用到了 {{${p.name}}}，但任务单没有给出这个值，学生无从得知。`,
  'task-build-empty': (p) =>
    `任务“${p.task}”设置了“buildMinutes”，所以任务单中要有它的小节（### … {#${p.task}}），它还要有一项不依赖后续任务的检查。`,
  'repair-unseen': (p) =>
    `只有故障测试能发现错误“${p.name}”，排障挑战开始时所有检查都会通过。请把它从“repairs”中去掉。`,
  'review-missing': (p) => `复盘没有原因“${p.cause}”的小节：## … {#${p.cause}}`,
  'sections-differ': (p) => `各小节与 ${p.other} 的小节不同，或顺序不同。`,
  'code-blocks-differ': (p) => `小节“${p.heading}”有 ${p.found} 个代码块，${p.other} 里有 ${p.expected} 个。`,
  'code-kind': (p) =>
    p.found === ''
      ? `这个代码块没有标明种类，应为 ${p.legal.join('、')} 之一。`
      : `没有名为“${p.found}”的代码块种类。${meant(p.nearest)}应为 ${p.legal.join('、')} 之一。`,
  'code-differs': (p) =>
    p.of === 'kind'
      ? `这个代码块的种类与 ${p.other} 第 ${p.line} 行的不同。`
      : `这个代码块的内容与 ${p.other} 第 ${p.line} 行的不同。`,
  formula: (p) => `“${p.formula}”不是公式。请使用数字、变量、+ - * /、括号、floor() 和 ceil()。`,
  'formula-value': (p) => `“${p.formula}”算不出数字。`,
  'not-a-number': (p) => `{{${p.name}}} 不是数字，而这里需要数字。`,
  pattern: (p) => `“${p.pattern}”不是正则表达式：${p.reason}`,
  'fact-type': (p) => `匹配方式“${p.matcher}”不能用于 ${p.fact}：它的类型是 ${p.type}。`,
  'fact-value': (p) => `${p.fact} 不会取值“${p.found}”，它只能是 ${p.values.join('、')} 之一。`,
  'few-hints': (p) => `任务“${p.task}”的提示不足三条。`,
  'unnamed-script': (p) =>
    `检查“${p.check}”有脚本，但没有 finds 键。请在其中用文字说明脚本查的是什么：检查未通过时，学习者会看到这句话。`,
  instruction: (p) => `无法理解这条验证指令。应写成 <!-- verify FORM -->，其中 FORM 为以下之一：${p.forms.join('；')}`,
  'instruction-without-block': () => '这条验证指令作用于下一个命令块，但本页后面没有命令块。',
  'instruction-in-translation': (p) => `验证指令只从 ${p.other} 读取，请把它移到那个文件中。`,
  'prediction-marker': (p) =>
    `这个标记写法不对、顺序不对，或者没有结束。请在同一页里依次写，每个单独一行：${p.forms.join(' ')}`,
  'scene-marker': (p) => `这个场景的格式不对，或者已经是本页的第二个场景。每页最多一个，单独写成一行：${p.form}`,
  'optional-marker': (p) => `请把 ${p.form} 单独写成一行，紧接在 ## 或 ### 标题之下。`,
  'single-variant': () => '本讲义的所有做法都是同一个名称。请把默认的做法也标出来，并放在最前面。',
  'prediction-points': (p) => `题目 ${p.id} 是预测，讲义会给出它的答案。请设为 points: 0。`,
  'prediction-without-outcome': (p) =>
    `预测 ${p.id} 没有结果。请把说明结果的文字放在 <!-- outcome --> 和 <!-- end --> 之间。`,
  'predictions-differ': (p) => `预测、结果、做法或选读部分与 ${p.other} 不一致。两种语言需要同样的标记。`,
  'work-in-outcome': () => '学生在看到结果之前就需要这个代码块。请把它移到结果之外。',
  'gap-given-away': (p) => `这个空缺的答案“${p.answer}”就写在同一个代码块里。请把那一处也改为空缺，或者另选一处空缺。`,
  'time-out-passes': (p) =>
    `如果“${p.command} …”没有及时得到应答，检查“${p.check}”会通过。这种情况下请用 exit 124 结束脚本：检查不会得出结论，并会重试。如果已有学生提交过这项检查，请把旧脚本保留在 earlier 下。`,
  'time-out-ignored': (p) =>
    `如果“${p.command} …”没有及时得到应答，检查“${p.check}”可能会通过，因为脚本忽略了它的退出码。请写成 answer=$(…) || exit 124，然后再判断应答的内容。`,
  'no-client': () => '这里没有正在运行的客户端。请先启动客户端并至少指定一个服务，再在后面的步骤中停止它。',
  'no-route': (p) => `实验 ${p.lab} 没有第二种做法（routes）：无法证明检查接受参考解答以外的正当做法。`,
  'unproved-check': (p) => `没有任何错误示例会让检查“${p.check}”失败，无法证明它会变红。`,
  'unchecked-task': (p) => `任务“${p.task}”没有检查；在没有检查的实验里，则是没有题目。`
} as const satisfies { [C in ProblemCode]: (p: Details[C]) => string }

const problem = (p: Problem): string => {
  const { file, line, column } = p.place
  const place = [file, line, column].filter((part) => part !== undefined).join(':')
  const words: (p: Problem) => string = problems[p.code] as (p: Problem) => string
  return `${place}: ${words(p)}`
}

const example = {
  course: '新课程',
  title: '新实验',
  summary: '用一两句话说明这个实验要搭建什么，显示在实验列表里。',
  introduction: '在这里介绍这个实验：没有它会出什么问题，它又是怎样工作的。学生最先读到的就是这一段。',
  task: '在每个控制节点上安装 memcached',
  sheet: '每个控制节点上都运行着 memcached。手册见 `man memcached`。',
  section: '每个任务都有这样一个小节，说明要做什么、为什么这样做；随后由检查来查看控制节点。在每个控制节点上执行：',
  hints: {
    meaning: '要让控制节点上的服务用上缓存，那里必须运行什么？',
    look: '`systemctl status memcached` 会显示这个服务是否存在、是否正在运行。',
    idea: '软件包自带这个服务，安装后会自动启动。如果后来被停掉了，就要重新启动它。'
  },
  check: 'memcached 已安装并正在运行',
  why: '每个控制节点保存三分之一的缓存。哪个节点上的 memcached 没有运行，那三分之一就丢失了。',
  question: '三个控制节点中，有一个节点上的 memcached 停止了。会丢失什么？',
  right: {
    text: '它保存的那些键',
    explain: '每个键只存在一台服务器上。服务会重新计算这些值，只是要多花时间。'
  },
  wrong: {
    text: '什么也不会丢失：另外两台有副本',
    explain: 'memcached 不做复制：这些服务器甚至不知道彼此的存在。'
  },
  route: '使用自己编写的单元文件运行 memcached',
  diagnosis: '{{node}} 上的 memcached 没有运行，它保存的键已经丢失。',
  comments: {
    tasks: '学生要逐步完成的任务。每个任务在讲义里有一个小节，在 solution/ 里有一个脚本。',
    checks: '任务完成后，控制节点必须满足的条件。',
    quiz: '与讲义内容有关的题目。',
    mistakes: '检查必须能发现的错误配置：脚本在 mistakes/ 里，在参考解答之后运行。',
    routes: '检查必须接受的其他正确做法：脚本在 routes/ 里，代替 solution/ 里的同名任务。'
  }
} as const

const advice = ({ place, avoid, write }: WordAdvice): string =>
  `${place.file}:${place.line}:${place.column}: 术语表用“${write}”代替“${avoid}”。`

export const course = {
  problem,
  sources: { builtIn: '内置课程', ofClass: '班级的课程' },
  inUse: (p: { title: string; source: string }) => `正在使用：${p.title}（${p.source}）`,
  calendar: {
    part: '计分项',
    opens: '开放时间',
    due: '截止时间',
    points: '分数',
    share: '占比',
    total: '合计',
    late: (p: { perDay: number; most: number }) =>
      `作业在截止时间之后才首次通过，就算逾期。逾期部分每天扣 ${p.perDay}%，不足一天按一天计，最多扣 ${p.most}%。`,
    ungraded: (labs: string) => `这些实验不单独计分：${labs}`,
    assumedZone: (zone: string) =>
      `课程没有设置 timeZone，所以这些日期按本机的时区 ${zone} 理解。教师所指的可能是另一个时区。`
  },
  classKeepsItsOwn: (path: string) => `你的班级仍使用原来的课程，直到你运行：quorate class add --course ${path}`,
  pointsChanged: (p: { folder: string; labs: readonly { id: string; before: number; after: number }[] }) =>
    `Quorate 的更新改变了这门课程的分值：${p.labs.map(({ id, before, after }) => `${id} 从 ${before} 分变为 ${after} 分`).join('，')}。成绩将按新的分值计算。要取消这条警告，请运行：quorate course use ${p.folder}`,
  page: {
    placeholders: (lab: string) =>
      `像 ‹这样› 的名称代表你自己的取值，在 Quorate 中打开实验 ${lab} 就能看到。每个 ____ 都需要你自己填写。`,
    command: '如果 shell 找不到命令 `quorate`，请在克隆的目录里改用 `npm start --`。',
    hiddenBlock: '学生看过最后一条提示之后才能看到这段代码',
    leftOutBlock: '这段代码由你自己编写。在 Quorate 中，本任务的最后一条提示会给出它。',
    hasSamples: '请把示例值换成你自己的取值',
    onHost: '在你自己的电脑或课桌上'
  },
  example,
  advice
} as const

export const courseErrors = {
  'course-absent': (p: { folder: string }) => ({
    message: `${p.folder} 里没有课程：既没有 course.yaml，也没有实验文件夹。`,
    fix: '请指定含有 course.yaml 的文件夹：--course DIR；要对所有命令生效，请用 quorate course use DIR。改用内置课程：quorate course use built-in'
  }),
  'time-zone-missing': (p: { file: string; zone: string }) => ({
    message: `${p.file} 中有日期没有写 UTC 偏移，也没有指定时区。这样成绩会随评分所用的机器而变。`,
    fix: `请在“grading”下写上截止时间所用的时区。如果是本机的时区，请加上这一行：timeZone: ${p.zone}`
  }),
  'course-file-name': (p: { path: string }) => ({
    message: `${p.path} 是一个文件，但文件名不是 course.yaml。`,
    fix: '请把它改名为 course.yaml；如果是压缩包，请先解压。请把它放在整个学期都不会挪动的文件夹里。'
  }),
  'course-broken': (p: { problems: readonly Problem[] }) => ({
    message: `无法读取课程：\n${p.problems.map(problem).join('\n')}`,
    fix: '请改正这些地方；quorate lint 会列出其余可能的问题。'
  }),
  'lab-id-wrong': (p: { id: string }) => ({
    message: `“${p.id}”不能用作实验的 id。`,
    fix: `id 应为${forms.identifier}。`
  }),
  'lab-exists': (p: { id: string; folder: string }) => ({
    message: `${p.folder} 里的课程已经有实验“${p.id}”。没有做任何改动。`,
    fix: '请换一个 id。'
  }),
  'file-exists': (p: { path: string }) => ({
    message: `${p.path} 已经存在，不会被覆盖。没有做任何改动。`,
    fix: '请换一个 id 或文件夹，或者先移走这个文件。'
  }),
  'lab-not-listed': (p: { id: string; file: string }) => ({
    message: `${p.file} 的写法比较特殊，无法把实验“${p.id}”自动加入列表。没有做任何改动。`,
    fix: `请先在“labs”下手动加入 ${p.id}，再重新运行这个命令。`
  }),
  'course-folder-needed': (_: object) => ({
    message: '没有指定文件夹，新实验就会写进 Quorate 自带的课程，而下次更新会把它覆盖掉。',
    fix: '请指定课程所在的文件夹，可以是新的：quorate lint --new ID DIR'
  }),
  'page-unknown': (p: { lab: string; page: string; pages: number; tasks: string }) => ({
    message: `${p.lab} 的讲义没有“${p.page}”这一页。`,
    fix: `请给出 1 到 ${p.pages} 之间的页码，或下列任务之一：${p.tasks}`
  }),
  'variant-unknown': (p: { name: string; names: string }) => ({
    message: `本讲义没有名为“${p.name}”的做法。`,
    fix: p.names === '' ? '本讲义只有一种做法，请去掉 --variant。' : `可选的做法有：${p.names}`
  }),
  'lesson-absent': (p: { file: string }) => ({
    message: `无法读取讲义 ${p.file}。`,
    fix: '请运行：quorate lint'
  }),
  'script-absent': (p: { file: string }) => ({
    message: `缺少脚本 ${p.file}。`,
    fix: '请运行：quorate lint'
  }),
  'variable-unknown': (p: { name: string; nearest: string | undefined }) => ({
    message: `课程用到了没有定义的变量 {{${p.name}}}。${meant(p.nearest)}`,
    fix: '请在 course.yaml 中定义它，或改正名称。quorate lint 会指出它在哪里。'
  }),
  'variable-not-a-number': (p: { text: string }) => ({
    message: `课程要拿一个数字与“${p.text}”比较，而它不是数字。`,
    fix: '请使用 kind 为 integer 的变量。quorate lint 会指出它在哪里。'
  })
} as const
