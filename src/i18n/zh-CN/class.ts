import type { Messages } from '../messages.ts'
import { plainMoment } from '../moment.ts'

const newToken = '请在服务器上运行：lxc config trust add --name quorate（Incus：incus config trust add quorate）。'

const makeRoom =
  '请删除已评分的考试（quorate class remove --exam 考试），或者在该服务器上腾出磁盘空间，再在那里运行 `doctor --fix`。'

const noScreen: Messages['class']['watch']['noScreen'] = {
  absent: (name) => `${name} 没有登录，或者正在课桌的 tmux 之外的 shell 里操作。`,
  taken: (name) => `已经有人在观看 ${name}。同一时间只能有一个人观看。`,
  silent: (name) => `${name} 的课桌不再应答。`,
  outdated: (name) => `${name} 的课桌上是另一个版本的 Quorate。更新它：quorate class add`
}

export const classes: Messages['class'] = {
  steps: { 'ship-packages': '正在为服务器获取软件包', 'copy-program': '正在把程序和课程复制到服务器' },
  joined: (server) => `服务器 ${server} 已信任本机。`,
  lowLevel: (server: string) =>
    `${server} 的引擎只在允许底层设置的项目中恢复快照，所以它上面的座位允许这类设置。每张课桌的网关仍然会拒绝它们：docs/reference/class-limits.zh-CN.md。`,
  lowBuffers: (server, command) =>
    `${server} 的内核套接字缓冲区上限太低，它上面的控制节点无法启动 Corosync。请在该服务器上以 root 身份运行：${command}`,
  preparing: (server) => `正在准备 ${server}`,
  newcomers: (count) => `新加入班级的学生：${count} 人`,
  buildQuestion: '为他们创建座位吗？',
  course: {
    moreMemory: (p) =>
      `这门课程每名学生需要 ${p.needed} GiB 内存，而班级只预留了 ${p.reserved} GiB。请确认服务器有足够的空闲内存。`,
    changes: (p) =>
      [
        `所有学生都将改用 ${p.folder} 中的课程：`,
        p.added.length > 0 && `新增的实验：${p.added.join('、')}`,
        p.removed.length > 0 && `去掉的实验：${p.removed.join('、')}`,
        p.reweighted.length > 0 && `分值改变的实验：${p.reweighted.join('、')}`,
        ...p.exams.map(
          ({ id, is }) => `${{ new: '新增的考试', removed: '去掉的考试', changed: '有变动的考试' }[is]}：${id}`
        ),
        p.hasOtherRules && '截止时间或评分规则有变动'
      ]
        .filter(Boolean)
        .join('\n  '),
    question: '更换课程吗？'
  },
  repeated: (p) =>
    `以下各项在“${p.column}”列里出现了不止一次，每项按一名学生处理：${p.names}。如果是不同的人，请用 --student-column 指定能区分他们的列。`,
  ready: (server) => `已在 ${server} 上就绪`,
  opened: '正在运行',
  closed: '已停止',
  resized: (p) => `每名学生的磁盘从 ${p.before} GiB 改为 ${p.disk} GiB。`,
  schedule: {
    heading: '为了每五分钟复制一次学生的进度，Quorate 将对本机做以下更改：',
    cron: (line) => `在你的 crontab 中添加一行：${line}`,
    timer: (file) => `添加并启动一个 systemd 用户定时器及其服务：${file}`,
    linger: '让你的定时器在你注销后继续运行：loginctl enable-linger',
    missing: '没有定时任务把进度复制到本机。设置定时任务：quorate class add',
    tooOld: (p) =>
      `${p.names.length > 5 ? `${p.names.length} 名学生` : `${p.names.join('、')} `}的进度副本太旧。请运行：quorate class fetch${p.log ? `（定时任务最近的错误见 ${p.log}）` : ''}`
  },
  fetching: '正在取回最新进度',
  fetched: '已取回',
  nothingNew: '没有新进度',
  done: (count) => `已完成，共 ${count} 名学生。`,
  failed: (p) =>
    `${p.of} 名学生中有 ${p.count} 名失败：${p.names}。原因见上文${p.canRepeat ? '；这条命令可以重复运行' : ''}。`,
  nextAdd: '添加学生：quorate class add --roster 文件',
  nextLogins: '用 quorate class list --out logins.csv 导出登录信息。',
  nextOpen: (names) => `启动座位：${['quorate class open', ...names].join(' ')}`,
  nextGradebook: (words) => `生成成绩册：quorate gradebook ${words}`,
  copyLeft: '有一份副本还留在服务器上，下一条班级命令会删除它。已经写出的成绩仍然有效。',
  anyLearner: '学生',
  waitingForSeat: (command) => `正在等待一个座位，这条命令正在使用它：${command}`,
  feedback: {
    arrived: '教师发来了你的成绩。在终端界面里按 m，或者用命令“messages”查看。',
    leftOut: (p) =>
      `未列出：${[p.full > 0 && `${p.full} 项满分`, p.unanswered > 0 && `${p.unanswered} 题未作答`].filter(Boolean).join('，')}。`,
    onDesk: (p) => `${p.lab} ${p.points} 分`,
    differs: (points) =>
      `以这份成绩为准。你的课桌显示的得分不同（${points.join('、')}），因为它只知道你自己运行过的检查和故障测试。评分时在副本上运行了全部检查和故障测试。`
  },
  sameReason: '因同样的原因失败',
  sent: '已发送',
  sentLater: '课桌下次启动时会收到',
  newPassword: (password) => `新密码是 ${password}`,
  ownValues: (prefix) => `班级里的学生使用其他地址（${prefix}.x.x）和各自的参数值。请提醒他们不要照抄你的屏幕。`,
  assistant:
    '请把这一行加到本机的 ~/.ssh/authorized_keys；删除这一行即可收回权限。助教查看班级的命令：ssh -t 你的用户名@本机',
  closing: {
    present: (p) => `已登录的学生：${p.names}。他们现在会收到提醒，课桌在 ${p.minutes} 分钟后关闭。`,
    question: '关闭吗？',
    warning: (minutes) => `你的课桌将在 ${minutes} 分钟后关闭。请保存正在编辑的文件；其余的作业都会保留。`
  },
  exam: {
    notice: (minutes) => `因为考试，这张课桌将在 ${minutes} 分钟后关闭。请保存文件，准备好后退出登录。`,
    noticeGiven: (minutes) => `已登录，并已收到通知；课桌在 ${minutes} 分钟后或学生退出登录时关闭`,
    deskCloses: '因为考试，这张课桌现在关闭。你的成果都会保留。请过几分钟重新登录。',
    waitingFor: (command) => `正在等待这条命令结束：${command}`,
    ready: '已可以参加考试',
    notReady: (p) =>
      `未能把这些学生移到考试座位，或移回自己的座位：${p.names}。请排除上面指出的原因，按 Ctrl-C，然后再次运行：quorate class exam ${p.exam}`,
    watching: (p) =>
      `学生可以在 ${p.opens} 至 ${p.closes} 之间开始考试。这条命令负责收卷和评分。没有人再答题时，学生才会拿回自己的课桌。在另一个终端查看班级：quorate class`,
    closed: (date) => `${date} 之后不能再开始考试。已经开始的考试仍会保存。`,
    begun: (end) => `已开始，${end} 结束`,
    saved: '控制节点已保存',
    thawedEarly: '时间结束时未能保存控制节点，学生在保存之前仍可以修改它们。',
    unusedMinutes: (minutes) => `有 ${minutes} 分钟的加时是在考试结束后才录入的，学生没有得到。`,
    tooLate: (p) =>
      `有 ${p.minutes} 分钟的加时是在考试结束后才录入的。要现在补上，请运行：quorate class reopen ${p.exam} ${p.learner} --minutes ${Math.ceil(p.minutes)} --reason 原因`,
    wasReopened: (p) =>
      `已于 ${plainMoment(p.at)} 重新开放 ${p.minutes} 分钟（${p.reason}）。${p.begunAt ? '' : '学生没有继续作答。'}`,
    notHeld: (id) => `考试 ${id} 已经开放，但在你运行以下命令之前，没有人能开始：quorate class exam ${id}`,
    interrupted: (id) =>
      `考试仍在进行，每张课桌都会按时结束考试。加时和归还课桌要等到你再次运行：quorate class exam ${id}`,
    hangs: (p) =>
      `class exam（进程 ${p.pid}）已卡住或被挂起，因此不会收卷。每张课桌仍会按时结束考试。请用 fg 让它继续，或结束它并再次运行：quorate class exam ${p.exam}`,
    onlyOnServer: (id) => `考试 ${id} 有已保存但未评分的答卷，它们只存在于服务器上。请评分：quorate class exam ${id}`,
    grading: (count) => `正在为 ${count} 名学生的考试评分，这样即使服务器丢失，成绩也不会丢失`,
    copied: (p) => `考试 ${p.exam} 结束时的成绩已复制到 ${p.file}`,
    restored: '已回到自己的课桌',
    notTaken: '没有参加考试'
  },
  release: {
    done: (names) => `已放行：${names.join('、')}。他们将拿回自己的课桌，上面有所有已讲授实验的参考解答。`,
    nobody: '没有人在等自己的课桌。',
    next: (exam) => `要把他们移回去，请现在运行：quorate class exam ${exam}`
  },
  reopen: {
    fromStart: '这名学生参加考试时的座位已不存在，所以只能从考试的起点开始。新的结果会替换已保存的考试，请先给它评分。',
    question: '重新开放考试吗？',
    told: (p) =>
      `考试 ${p.exam} 已为你重新开放，时长 ${p.minutes} 分钟。请在 ${p.within} 分钟内${p.isAtExam ? '继续作答' : '退出并重新登录'}。`,
    done: (p) => `${p.name} 可以在 ${p.within} 分钟内继续，之后有 ${p.minutes} 分钟作答。成绩册会显示你写的原因。`,
    next: (exam) => `要把学生移到考试座位，请现在运行：quorate class exam ${exam}`
  },
  restore: {
    snapshots: (student) => `${student} 的快照：`,
    effects: (student) => `${student} 自己做同样的回滚时，会看到这些提示：`,
    question: (name) => `把这名学生回滚到 ${name} 吗？`,
    told: (name) =>
      `教师正在把你的控制节点回滚到快照 ${name}。当前状态会先被保存；在界面中按 U，或使用 undo 命令，就可以找回。`,
    done: (p) => `${p.student} 已回到 ${p.name}。学生已收到通知，并且可以撤销。`
  },
  shell: {
    copying: '正在复制并启动三台控制节点',
    told: '教师正在查看你的控制节点的副本。你自己的控制节点不受影响。',
    ready: (node) => `这是 ${node} 的副本，用 ssh 可以进入另外两台。这里的操作不会改变学生的作业。输入 exit 结束。`,
    removing: '正在删除副本'
  },
  list: {
    columns: ['学生', '姓名', '登录', '副本距今'],
    copy: (p) => `${p.age}${p.isTooOld ? '，太旧' : p.isFinal ? '，此后一直关闭' : ''}`,
    unfinished: '尚未建完',
    passwords:
      '连同密码和链接一起导出：quorate class list --out logins.csv；用于打印：quorate class list --slips logins.html',
    written: (file) => `已写入 ${file}，其中有密码。请只把每名学生自己的那一行发给本人。`
  },
  recover: {
    nobody: '所有服务器都有应答。要更换某张课桌，请指明学生：quorate class recover 学生',
    plan: (p) =>
      `${p.name} 将得到${p.isLost ? '另一台机器上的座位' : '一张新课桌'}，${p.at === undefined ? '没有此前的进度' : `进度恢复到 ${p.at}`}。`,
    question: '这些课桌里的其他文件会丢失，例如笔记和学生自己添加的 ssh 公钥。继续吗？',
    kept: '已换上新课桌，控制节点不变',
    moved: (p) => `已在 ${p.server} 上，控制节点是新的，已通过的任务都已重做${p.lab ? `，从实验 ${p.lab} 继续` : ''}`,
    next: '密码和主机密钥不变。新的地址见：quorate class list --out logins.csv'
  },
  remove: {
    exam: (exam) =>
      `删除后，考试 ${exam} 就不能再次评分、从结束处继续或在 shell 中打开；提交文件会保留。要删除它所保存的控制节点吗？`,
    examRemoved: '已删除保存的考试',
    unfetched: (names) => `无法取回这些学生的最新进度：${names}`,
    ungraded: (names) => `这些学生还有尚未评分的作业，删除控制节点后就无法再评分（quorate class grade）：${names}`,
    ungradedExam: (p) =>
      `${p.name} 的考试 ${p.exam} 还没有评分，它将被删除。要先评分：quorate class grade --lab ${p.exam} --out 目录`,
    all: (count) => `删除整个班级，包括 ${count} 名学生的课桌和控制节点吗？`,
    some: (names) => `删除 ${names.join('、')} 的课桌和控制节点吗？`,
    removed: '已删除',
    forgotten: (servers) => `班级还有一部分留在：${servers}`,
    archived: (file) => `班级已删除。名单保存在 ${file}，取回的进度在同一目录下。`
  },
  room: {
    title: (p) => `班级：${p.learners} 名学生，${p.running} 张课桌在运行，${p.hands} 人举手`,
    columns: ['学生', '实验/任务', '得分', '最近通过', '持续未通过', '提示', '空闲', '副本', '当前'],
    desks: {
      stopped: '已停止',
      absent: '课桌已不存在',
      damaged: '课桌已损坏',
      silent: '课桌无应答',
      unreachable: '服务器无应答'
    },
    minutes: (count) =>
      count < 120
        ? `${count} 分钟`
        : count < 2880
          ? `${Math.floor(count / 60)} 小时`
          : `${Math.floor(count / 1440)} 天`,
    hand: (since) => `举手 ${since}`,
    drill: (name) => `演习 ${name}`,
    exam: (left) => `考试还剩 ${left}`,
    notBegun: '尚未开始考试',
    examOpens: (p) => `考试 ${p.id} 将在 ${p.left}后开放。`,
    examState: (p) =>
      `考试 ${p.id}，${p.left ? `${p.left}后关闭` : '已关闭'}：${p.working} 人在答题，${p.uncollected > 0 ? `${p.uncollected} 人已结束但未收卷，` : ''}${p.handedIn} 人已交卷，${p.notBegun} 人未开始`,
    offline: '未登录',
    logins: (count) => `${count} 处登录`,
    solved: '用了解答',
    bySolve: (tasks) => `由参考解答完成，不得分：${tasks}。`,
    total: (p) => `整门课程：${p.reached} 分，满分 ${p.possible} 分。`,
    unchecked: '最近没有运行检查；按 Enter 立即检查。',
    failed: (command) => `失败：${command}`,
    failedOn: (p) => `${p.ago}前在 ${p.node} 上失败：${p.command}`,
    diskFills: (p) =>
      `${p.server} 的磁盘快满了：${Math.round(p.size)} GiB 中还剩 ${p.free.toFixed(1)} GiB。${makeRoom}`,
    handedIn: {
      ended: (p) => `${p.exam} 已结束，未收卷`,
      saving: (p) => `正在保存 ${p.exam}`,
      saved: (p) => `${p.exam} 已交卷`,
      unsaved: (p) => `${p.exam} 尚未保存：${p.why}`,
      lost: (p) => `${p.exam} 没有成绩：结束时没有控制节点`
    },
    ungraded: (why) => `未评分：${why}`,
    draft: (to) => `发给${to === undefined ? '全体' : ` ${to}`}（Enter 发送，Esc 取消）：`,
    sent: '已发送。',
    passed: '已通过',
    asking: '正在询问…',
    looking: (name) => `${name} 的实验（只读）。学生会看到你正在查看。`,
    keys: '↑↓ 选择  Enter 检查结果  w 观看  r 回复  a 通知全体  h 放下举手  q 退出',
    keysInLab: '↑↓ 滚动  w 观看  r 回复  h 放下举手  q 返回'
  },
  watch: {
    instructor: '教师',
    assistant: (name) => (name === undefined ? '助教' : `助教 ${name} `),
    notices: (who) => ({
      off: `${who}正在观看这个屏幕。`,
      asked: `${who}正在观看。按 Ctrl-G 允许对方输入。`,
      allowed: `${who}可以在这里输入。按 Ctrl-G 收回。`
    }),
    modes: {
      off: (name) => `${name}（只读）  Ctrl-G 请求输入  q 离开`,
      asked: (name) => `正在等待 ${name} 同意  Ctrl-G 取消  q 离开`,
      allowed: (name) => `你正在 ${name} 的课桌上输入  Ctrl-G 停止`,
      ended: (name) => `${name} 收回了你的输入权限  Ctrl-G 继续观看`
    },
    loggedOut: (name) => `${name} 没有登录，这是留下的屏幕  q 离开`,
    cut: (p) => `←↑↓→ 查看完整的 ${p.columns}x${p.rows}`,
    noScreen
  },
  desk: {
    welcome:
      '这是你的课桌。开始学习：quorate --lang zh-CN。举手提问：quorate ask\n教师可以查看你在这里和控制节点上输入的命令。\n有人观看这个屏幕时，最后一行会告诉你。\n课桌损坏时，请让教师换一张新的。',
    openElsewhere: '你的课桌已在另一个窗口中打开。按回车把它移到这里；要另开一个 shell，请输入 s 再按回车。',
    examOnly: '考试期间，这张课桌不运行命令，也不传输文件。请用终端登录，不要附带命令。',
    examLanguage: '这是你的考试课桌。使用中文：输入 z，再按 Enter。',
    examWait: '正在准备你的考试课桌，请稍候。',
    examElsewhere:
      '你的考试已在另一个窗口中打开。按 Enter 把考试移到这里。要打开控制节点的 shell，请输入 1、2 或 3，再按 Enter。',
    unread: '教师给你发了消息。阅读消息：quorate messages',
    message: (text) => `来自教师：${text}`,
    newMessage: '有新消息：按 m',
    noMessages: '没有来自教师的消息。',
    historyRead: '教师查看了你最近在课桌和控制节点上输入的命令。',
    raised: '你已举手，教师会在全班列表里看到。要放下，请运行：quorate ask --done',
    lowered: '你的手已放下。',
    ask: {
      title: '向教师提问',
      intro: '教师会在全班列表里看到你的问题。也可以不写问题。',
      isUp: (question) => `你已举手。换一个问题不会改变你的排队顺序。\n${question}`,
      prompt: '问题：',
      keys: 'Enter 举手  Esc 取消',
      keysWhenUp: 'Enter 发送  Ctrl-D 把手放下  Esc 取消'
    },
    handUp: '你已举手',
    watched: '教师正在查看你的实验'
  }
}

export const classErrors = {
  'class-absent': (_) => ({
    message: '这个 QUORATE_HOME 里没有班级。',
    fix: '请运行：quorate class create --server 令牌 --roster 文件'
  }),
  'class-exists': (_) => ({
    message: '这个 QUORATE_HOME 里已经有一个班级，而且设置不同。',
    fix: '用 quorate class add 添加学生；另一个班级请使用另一个 QUORATE_HOME。'
  }),
  'class-no-server': (_) => ({
    message: '这个班级没有服务器。',
    fix: `${newToken}然后加上 --server 和它输出的令牌，再运行一次。`
  }),
  'class-token': (_) => ({
    message: '--server 的值不是完整的服务器令牌。',
    fix: `${newToken}传入它输出的那一长行。学生要写在 --server 前面。`
  }),
  'class-token-refused': (p) => ({
    message: `服务器 ${p.server} 拒绝了这个令牌：它已经用过，或者已经过期。`,
    fix: `${newToken}然后用新令牌再运行一次。`
  }),
  'class-server-silent': (p) => ({
    message: `服务器 ${p.server} 没有应答（${p.detail}）。`,
    fix: '等它恢复后再运行一次。如果一直不恢复，请迁走上面的学生：quorate class recover'
  }),
  'class-server-other': (p) => ({
    message: `服务器 ${p.server} 出示的证书与先前记下的不同。没有向它发送任何内容。`,
    fix: '如果它重装过，请用新令牌添加它（quorate class add --server 令牌），然后运行：quorate class recover'
  }),
  'class-server-distrusts': (p) => ({
    message: `服务器 ${p.server} 没有给本机完整的权限：本机的证书已被吊销，或者受到限制。`,
    fix: `${newToken}然后在本机运行：quorate class add --server 令牌`
  }),
  'class-server-refused': (p) => ({
    message: `服务器 ${p.server} 拒绝了请求：${p.detail}。`,
    fix: '请在服务器上解决这个问题，然后再运行一次。'
  }),
  'class-architecture': (p) => ({
    message: `服务器 ${p.server} 的处理器是 ${p.has}，本机是 ${p.own}。课桌使用的是本机的程序。`,
    fix: '请在同类机器上运行这条命令，例如就在服务器上。'
  }),
  'class-full': (p) => ({
    message: `容不下 ${p.count} 名学生（每人 ${p.memory} GiB 内存、${p.disk} GiB 磁盘）。${p.machines
      .map(({ name, left, lacks }) => `${name} 的${lacks === 'disk' ? '磁盘' : '内存'}还够 ${left} 人。`)
      .join('')}`,
    fix: [
      '没有添加任何人。',
      p.machines.some(({ lacks }) => lacks === 'disk') &&
        '请在磁盘不够的服务器上运行 `doctor --fix`，它会把存储池扩大到磁盘允许的大小。',
      '请多加一个 --server，或减少学生人数，再运行这条命令。',
      p.fits && `用 class create --memory ${p.fits} 可以容下所有人，但大家同时做实验时，服务器的内存可能不够。`
    ]
      .filter(Boolean)
      .join('')
  }),
  'class-kernel-limits': (p) => ({
    message: `${p.server} 的内核限额（${p.limits}）不够 ${p.count} 名学生使用：全部运行时，控制节点将无法正常启动。`,
    fix: `请在该服务器上以 root 身份运行以下命令，然后重试：${p.command}`
  }),
  'class-number': (p) => ({
    message: `${p.name} 需要一个 ${p.least} 到 ${p.most} 之间的数。`,
    fix: '请不要写单位，或者省略这个选项。'
  }),
  'class-student': (p) => ({
    message: `${p.name} 不能用来标识学生。`,
    fix: '请使用 1 到 100 个字符的学号或登录名，不要包含控制字符。'
  }),
  'class-twice': (p) => ({
    message: `${p.name} 出现了两次。`,
    fix: '没有添加任何人。每名学生只写一次；两个人需要两个不同的学号或登录名。'
  }),
  'class-learner-unknown': (p) => ({
    message: `班级里没有学生 ${p.name}。${p.nearest === undefined ? '' : `你是不是要找 ${p.nearest}？`}`,
    fix: '查看所有学生：quorate class list'
  }),
  'class-name-shared': (p) => ({ message: `有多名学生叫 ${p.name}。`, fix: `请指明其中一个：${p.ids}` }),
  'class-seat-unfinished': (_) => ({
    message: '这个座位还没有建完：创建过程被中断了。',
    fix: '请运行：quorate class add'
  }),
  'class-desk-gone': (_) => ({
    message: '课桌已经不存在了。',
    fix: '用最近取回的进度新建一张：quorate class recover 学生'
  }),
  'class-desk-stopped': (p) => ({ message: `${p.name} 的课桌没有运行。`, fix: `启动它：quorate class open ${p.name}` }),
  'class-desk-outdated': (_) => ({
    message: '课桌上的 Quorate 与这台机器上的版本不同。',
    fix: '更新课桌：quorate class add'
  }),
  'class-no-screen': (p) => ({
    message: noScreen[p.why](p.name),
    fix: `请稍后再试，或者查看这名学生最近的命令：quorate class history ${p.name}`
  }),
  'class-script-failed': (p) => ({
    message: `${p.name} 里的一条命令${{ failed: `失败了：${p.detail}。`, 'too-long': '没有按时结束。', 'too-much': '输出的内容远超预期。' }[p.why]}`,
    fix: '请再运行一次。如果学生弄坏了课桌，请更换：quorate class recover 学生'
  }),
  'class-journal-lost': (_) => ({
    message: '课桌里的日志接不上已取回的那一份：它被删除或修改过。已取回的那一份仍然保留。',
    fix: '把它放回去：quorate class recover 学生'
  }),
  'class-no-lab': (_) => ({ message: '这名学生没有控制节点。', fix: '创建控制节点：quorate class open 学生' }),
  'class-grading': (p) => ({
    message: `另一条命令正在给${p.name === undefined ? '这个班级' : ` ${p.name} `}评分（进程号 ${p.pid}）。`,
    fix: '请等它完成，或者按 Ctrl-C 中止它。已经写出的结果会保留。'
  }),
  'class-lab-busy': (_) => ({
    message: '有命令或演习正在使用这个实验环境，或者课桌没有应答。',
    fix: '请稍后再运行，或者先运行：quorate class close 学生'
  }),
  'class-remains': (p) => ({
    message: `班级还有一部分留在：${p.servers}。`,
    fix: '等它们有应答后再运行一次。如果它们不会再恢复：quorate class remove --forget'
  }),
  'class-no-node': (_: object) => ({
    message: '课桌需要单独的 Node，而 npm 没能下载它。',
    fix: '请确认 npm 能连上它的仓库，然后再运行一次。'
  }),
  'class-restore-refused': (p) => ({
    message: `引擎拒绝恢复 ${p.node}：${p.detail}`,
    fix: p.detail.includes('is forbidden')
      ? '引擎更新过了。请教师运行 `class add` 修复，然后再运行一次。不会丢失任何内容。'
      : '请再运行一次。如果仍然失败，请新建控制节点：依次运行 quorate destroy、quorate up 和 quorate goto 实验 --needed。'
  }),
  'desk-damaged': (_) => ({
    message: '这张课桌已损坏：Quorate 的文件被删除了。',
    fix: '请让教师恢复它。你的控制节点和已取回的进度都会保留。'
  }),
  'class-ssh-key': (p) => ({
    message: `${p.owner} 的 ssh 密钥不是公钥。`,
    fix: '请使用 ~/.ssh/id_ed25519.pub 这类文件里的那一行，它以 ssh-ed25519 或 ssh-rsa 开头。'
  }),
  'class-message': (p) => ({
    message: `消息的长度应为 1 到 ${p.most} 个字符。`,
    fix: '请把内容写在 --to 之前，因为 --to 后面的词都是学生：quorate class say 还剩五分钟 --to s1 s2'
  }),
  'class-assist': (_) => ({
    message: '助教不能运行这条命令。',
    fix: '不带命令可查看班级，也可以使用：watch 学生、look 学生、history 学生、restore 学生 [快照]、reply 学生 内容、say 内容、grade [实验…]、gradebook [实验…]'
  }),
  'class-adjustment-student': (p) => ({
    message: `${p.path} 第 ${p.line} 行：键“student”写的 ${p.student} 不在班级里。`,
    fix: '请改正或删除那一行。查看学生名单：quorate class list'
  }),
  'class-exam-lost': (p) => ({
    message: `学生删除了考试 ${p.exam} 的控制节点，因此没有可评分的内容。`,
    fix: '请在调整文件里用 credit 手动给分。'
  }),
  'pool-not-grown': (p) => ({
    message: `未能扩大存储池：${p.detail}`,
    fix: '其中的内容没有改变。请排除原因后再次运行：quorate doctor --fix'
  }),
  'class-exam-no-room': (p) => ({
    message: `考试没有开始，因为磁盘空间不够为每名学生保存 ${p.each} GiB。${p.machines.map(({ server, free, needed }) => `${server} 还剩 ${free.toFixed(1)} GiB，需要 ${needed.toFixed(1)} GiB。`).join('')}`,
    fix: `${makeRoom}服务较少的考试占用的空间也较少，可以用 --disk 指定大小。`
  }),
  'class-exam-removed': (p) => ({
    message: `考试 ${p.exam} 所保存的控制节点已在评分后删除。`,
    fix: '证据仍在提交文件里：quorate regrade --verbose 文件'
  }),
  'class-exam-ungraded': (p) => ({
    message: `这名学生的考试 ${p.exam} 还没有评分，所以予以保留。`,
    fix: `请先评分：quorate class grade --lab ${p.exam} --out 目录`
  }),
  'class-exam-dropped': (p) => ({
    message: `这门课程里没有考试 ${p.exam}，但 ${p.name} 参加过这场考试，而且还没有评分。`,
    fix: `请先在 course.yaml 里保留这场考试及其 id，并运行：quorate class grade --lab ${p.exam} --out 目录`
  }),
  'class-exam-not-begun': (p) => ({
    message: `这条命令涉及的学生没有开始过考试 ${p.exam}。`,
    fix: p.known ? `请指定其中之一：${p.known}` : '他们没有开始过任何考试。请核对名单：quorate class list'
  }),
  'class-exam-not-ended': (p) => ({
    message: `没有放行任何人，因为 ${p.name} 的考试 ${p.exam} 还没有结束并收卷。`,
    fix: '等班级界面显示已交卷后再运行这条命令。不参加考试的学生，请在 class/adjustments.yaml 中为其添加 excused 条目。'
  }),
  'class-no-exam-held': (_) => ({
    message: '班级没有在考试，所有学生都在自己的课桌。',
    fix: '要启动已停止的课桌，请运行：quorate class open'
  }),
  'class-no-scheduler': (_) => ({
    message: '本机既没有运行 cron，也没有运行 systemd 用户管理器，因此只有在班级界面打开时或你运行命令时才会复制进度。',
    fix: '请安装并启动 cron（sudo apt install cron），然后运行：quorate class add'
  }),
  'class-schedule-failed': (p) => ({
    message: `未能更改班级的定时取回，因为“${p.command}”失败：${p.detail}`,
    fix: '请排除这个原因，或安装 cron（sudo apt install cron），然后再次运行你的命令。'
  }),
  'class-disk-no-room': (p) => ({
    message: `服务器容纳不下每人 ${p.disk} GiB 的磁盘，所以每名学生仍为 ${p.now} GiB。${p.machines.map(({ server, missing }) => `${server} 还差 ${missing.toFixed(1)} GiB。`).join('')}`,
    fix: '请在该服务器上释放或增加磁盘，并在那里运行 `doctor --fix` 扩大存储池，然后再次运行这条命令。'
  }),
  'class-exam-running': (p) => ({
    message: `这名学生的考试 ${p.exam} 还没有结束。`,
    fix: '要延长时间，请在 class/adjustments.yaml 里添加一项 extraMinutes。'
  }),
  'class-attempt-damaged': (p) => ({
    message: `无法读取这名学生的考试 ${p.exam} 的记录：${p.path}。`,
    fix: `请从备份恢复这个文件。如果学生还在这场考试中，也可以删除它：quorate class exam ${p.exam} 会从学生的日志中取得开始时间。`
  }),
  'class-snapshot-unknown': (p) => ({
    message: `没有进行回滚。${p.detail}`,
    fix: `列出这名学生的快照：quorate class restore ${p.name}`
  }),
  'class-restore-failed': (p) => ({
    message: `${p.name} 的课桌没有完成回滚。${p.detail}`,
    fix: `用 quorate class restore ${p.name} 可以查看快照。如果你更新过 Quorate，请先运行：quorate class add`
  }),
  'class-exam-too-old': (p) => ({
    message: `${p.name} 的考试 ${p.exam} 是由较早版本的 Quorate 开始的，而且还没有保存。这个版本无法继续这场考试。`,
    fix: `请重新安装那个版本，等这条命令结束后再更新：quorate class exam ${p.exam}`
  }),
  'class-exam-unsaved': (p) => ({
    message: `这名学生的考试 ${p.exam} 还没有保存。${p.trouble ?? ''}`,
    fix: `考试用的控制节点仍然保留。请运行：quorate class exam ${p.exam}`
  }),
  'desk-absent': (_) => ({
    message: '这里不是班级的课桌，没有教师会看到你举手。',
    fix: '获取提示：quorate hint 实验'
  }),
  'desk-option': (p) => ({
    message: `在课桌里不能使用 ${p.option}：教师已经为全班设置好了。`,
    fix: '请去掉它。需要帮助时请运行：quorate ask'
  })
} satisfies Partial<Messages['errors']>
