export const tui = {
  loading: '正在加载…',
  tooSmall: (p: { columns: number; rows: number; leastColumns: number; leastRows: number }) =>
    `窗口只有 ${p.columns}x${p.rows}，Quorate 至少需要 ${p.leastColumns}x${p.leastRows}。请放大窗口，或按 q 退出。`,
  asciiOnly: '此终端只能显示 ASCII 字符，无法显示中文。',
  home: {
    goOn: '继续',
    begin: '开始',
    locked: '未解锁',
    page: (p: { lab: string; page: number; of: number; heading: string }) =>
      `${p.lab}，第 ${p.page} 页，共 ${p.of} 页：${p.heading}`,
    noMachines: '还没有控制节点。按 u 创建；在此之前可以阅读讲义、回答题目。',
    stopped: '控制节点已关机。按 u 启动。',
    drill: '有一场故障演习正在进行，中断时间仍在累计。按 d 回到演习。',
    snapshots: '快照：'
  },
  course: {
    quoted: (lab: string) => `“${lab}”`,
    production: '从这里走向生产环境：按 A',
    locked: (needs: string) => `尚未解锁，需要先通过：${needs}。如要借助参考解答跳到这里，请按 R。`
  },
  lab: {
    looking: '正在检查控制节点…',
    outdated: (seconds: number) => `这是 ${seconds} 秒前的结果。正在重新检查…`,
    keeping: '正在保存本实验的起点…',
    owesExperiments: (count: number) => `本实验要通过全部故障测试才算通过：还剩 ${count} 个。按 e 运行。`,
    recording: (lab: string) => `已通过。正在把控制节点现在的样子保存为快照 ${lab}/done…`,
    complete: (p: { points: number; possible: number }) =>
      `全部完成：${p.points}/${p.possible} 分。按 w 看看你建成了什么。`,
    passed: (p: { points: number; possible: number; isAnswered: boolean; isTried: boolean }) =>
      `已通过：${p.points}/${p.possible} 分。${p.isTried ? '' : '还有故障测试没有做，按 e 查看。'}${p.isAnswered ? '' : '还有题目没有做，按 a 作答。'}`,
    questions: (p: { right: number; of: number }) => `${p.of} 道题已答对 ${p.right} 道。按 a 回答这一部分的题。`,
    unread: (p: { rows: number; page: number }) =>
      `第 ${p.page} 页还有 ${p.rows} 行没有看。按左方向键返回，按 PgDn 滚动。`,
    position: (first: number, last: number, of: number) => `第 ${first}-${last} 行，共 ${of} 行`
  },
  check: {
    wrongOn: (p: { nodes: string; value: string }) => `不符合要求（${p.nodes}）：${p.value}`,
    notLooked: '还没有检查。',
    experiment: '这是一次故障测试：先制造故障，再恢复原状。按 e 开始。',
    underWay: '正在进行。按 e 停止，并恢复原状。',
    before: (title: string) => `要先做它所依赖的故障测试：${title}`,
    passedAt: (time: string) => `已通过，最近一次是 ${time}`,
    lastRun: '这是上一次故障测试的结果。修改之后，请再运行一次。',
    repeated: (p: { text: string; count: number }) => `${p.text}（${p.count} 次）`,
    steps: '它会做什么',
    why: '为什么重要',
    waitsFor: (title: string) => `需要先满足另一项检查：${title}`
  },
  foot: {
    stop: '停止故障测试',
    run: (count: number) => (count === 1 ? '开始故障测试' : `开始剩下的 ${count} 个故障测试`),
    runAgain: '再做一次',
    nextCheck: '下一项检查',
    why: '查看结果',
    runOnHost: '在实验主机上执行',
    readOn: '继续阅读',
    typeOn: (node: string) => `填入 ${node}`,
    nextNode: (node: string) => `在这里运行完之后：按 Ctrl-]，再按 T 填入 ${node}。`,
    typeInTurn: '逐个节点输入',
    toBlock: '转到那段代码',
    toShell: (node: string) => `${node} 的 shell`,
    nextCode: '下一段代码',
    questions: '答题',
    goOn: '继续',
    whyRed: '为什么是红的？',
    whatIsLeft: '还缺什么？',
    page: '翻页',
    done: (next: string) => `任务完成，继续：${next}`,
    nextHint: '下一条提示',
    nextLab: '下一个实验',
    beforeSearch: '回到搜索前的位置',
    lesson: '返回'
  },
  search: {
    title: '搜索',
    about: '请输入要找的词。搜索范围是本讲义的所有页，以及其他讲义中的术语定义。',
    none: '本讲义中没有这段文字，其他讲义也没有定义它。',
    page: (page: number) => `第 ${page} 页`,
    where: (p: { lab: string; page: number; heading: string; isDefinition: boolean }) =>
      `${p.isDefinition ? '定义见 ' : ''}${p.lab} 第 ${p.page} 页：${p.heading}`,
    keys: '上下键选择，Enter 跳转，Esc 关闭。',
    keysToRead: '来自另一份讲义。上下键选择，Enter 或 Esc 关闭。'
  },
  end: {
    done: (lab: string) => `${lab}：已完成。`,
    soFar: (lab: string) => `${lab}：目前的成果`,
    left: '还要做什么',
    checks: (count: number) => `${count} 项检查`,
    experiments: (count: number) => `${count} 项故障测试（e）`,
    questions: (count: number) => `${count} 道题（a）`,
    built: '你建成了什么',
    survived: '它经受住了什么',
    at: (p: { title: string; time: string }) => `${p.title}（${p.time}）`,
    next: (p: { lab: string; minutes: number }) => `下一个实验：${p.lab}，${p.minutes} 分钟。按 Enter 打开。`,
    optional: '在它之前，实验列表里还有这些选做实验：',
    last: '现在没有下一个实验。按两次 q 回到实验列表。'
  },
  hints: {
    title: (task: string) => `提示：${task}`,
    rung: (rung: number, of: number) => `提示 ${rung}/${of}`,
    next: '按 h 看下一条提示。',
    confirm: '按 y 查看。',
    last: '这项任务没有更多提示了。',
    noTask: '讲义的这一部分没有任务，也没有提示。'
  },
  experiment: {
    none: '本实验没有故障测试。',
    looking: '正在检查所需的条件',
    position: (p: { at: number; of: number; elapsed: string }) => `第 ${p.at} 步（共 ${p.of} 步），已用时 ${p.elapsed}`,
    underWay: (says: string) => `故障测试进行中：${says}`,
    stopping: '正在停止故障测试，并把改动过的地方恢复原状…',
    first: '故障测试正在进行。按 e 停止，并恢复原状。'
  },
  questions: { none: '本实验没有题目。', ofLab: '讲义的这一部分没有自己的题目。下面是整个实验的题目。' },
  quiz: {
    place: (p: { at: number; of: number; points: number }) => `第 ${p.at} 题，共 ${p.of} 题 · ${p.points} 分`,
    title: (lab: string) => `${lab} · 题目`,
    choose: '空格选中一项，Enter 作答。只有一项是正确的。',
    chooseSeveral: '可能有多项正确。空格选中或取消一项，Enter 作答。',
    confirmSeveral: (answer: string) => `你选中了多项：${answer}。按 y 全部提交，或按 Esc 修改。`,
    needsMark: '还没有选中任何一项。请先用空格或字母选中。',
    confirm: (answer: string) => `你的答案是 ${answer}。按 y 确认，按 Esc 修改。`,
    next: '按 Enter 继续。',
    last: '按 Enter 回到讲义。',
    count: (right: number, of: number) => `答对 ${right}/${of}`,
    passed: '这一题答对，本实验已通过。'
  },
  shell: {
    closed: '按 1、2、3 打开对应编号控制节点的登录 shell。',
    opening: (node: string) => `正在打开 ${node} 的 shell…`,
    intro: (node: string) => `${node} 的登录 shell。输入 exit 或按 Ctrl-D 回到 Quorate。`,
    leave: (node: string) => `按键发往 ${node}，Ctrl-] 离开`,
    back: (lines: number) => `已回翻 ${lines} 行`,
    ended: (exitCode: number) =>
      exitCode === 0 ? 'shell 已结束。按 Enter 重新打开。' : `shell 已结束，退出码 ${exitCode}。按 Enter 重新打开。`,
    failed: (why: string) => `${why} 按 Enter 重试。`
  },
  paste: {
    title: (lines: number, node: string) => `要把 ${lines} 行粘贴到 ${node} 的 shell 吗？`,
    hasGap: '这段文字里还有空缺（____），需要你自己填写。',
    cutOff: '只收到了其中一部分。',
    keys: 'Enter 粘贴，Esc 放弃。'
  },
  palette: {
    title: '操作',
    prompt: '输入名称的一部分：',
    none: '没有这样的操作。',
    close: 'Enter 执行，Esc 关闭。'
  },
  cannotSuspend: 'Quorate 正在操作控制节点，现在挂起会阻塞其他命令。请等它完成后再按 Ctrl-Z。',
  stillRunning: (nodes: string) => `${nodes} 上还有程序在运行。再按一次就退出，并结束它。`,
  snapshots: {
    title: '快照',
    now: {
      saved: (p: { name: string; ago: string }) => `现在：${p.ago}保存 ${p.name} 之后的状态`,
      restored: (p: { name: string; ago: string }) => `现在：${p.ago}恢复 ${p.name} 之后的状态`,
      unknown: '现在'
    },
    roles: {
      untouched: '控制节点刚创建时的样子',
      start: (lab: string) => `起点：${lab}`,
      best: (lab: string) => `最好成绩：${lab}`,
      done: (lab: string) => `已通过：${lab}`,
      learner: (lab: string | undefined) => (lab === undefined ? '你保存的' : `你保存的，当时的实验：${lab}`)
    },
    left: '后来又回滚到了更早的快照，所以现在的状态与这个快照无关。',
    running: (nodes: string) => `${nodes} 上还有程序在运行，恢复会结束它。`,
    saving: '在同一时刻保存三个控制节点',
    name: '名称：',
    saveKeys: 'Enter 保存，Esc 返回。',
    deleteKeys: 'Enter 删除，Esc 返回。',
    working: {
      save: (name: string) => `保存 ${name}`,
      restore: (name: string) => `恢复 ${name}`,
      delete: (name: string) => `删除 ${name}`
    }
  },
  setup: {
    title: '三个控制节点',
    intro: 'Quorate 在本机上使用三个真实的控制节点。没有它们也可以阅读讲义、回答题目。',
    looking: (seconds: number) => `正在检查本机…${seconds > 0 ? ` ${seconds} 秒` : ''}`,
    has: '本机的情况',
    engine: (p: { name: string; kind: string }) => `控制节点由 ${p.name} 运行，形式是${p.kind}。`,
    doing: 'Quorate 将要做的事',
    byQuorate: '由 Quorate 处理，见上文。',
    plan: {
      root: '为需要 root 权限的步骤询问一次你的密码（sudo）。你会被加入引擎的用户组，该组成员的权限实际上等同于 root。',
      packages: (p: { names: string; download: string; disk: string }) =>
        `安装软件包：${p.names}。最多下载 ${p.download}，占用磁盘 ${p.disk}。`,
      controllers: (p: { disk: string }) =>
        `创建并启动三个控制节点：起初很小；课程中的软件全部装好后，最多占用磁盘 ${p.disk}。`,
      start: '启动三个控制节点。'
    },
    nothing: '一切就绪：三个控制节点正在运行。',
    blocked: '这里有需要你先解决的问题，Quorate 无法代劳。解决之后按 Enter 重新检查。',
    working: '准备三个控制节点',
    keys: {
      ready: 'Enter 继续。',
      install: 'Enter 开始准备。q 跳过，只看讲义和做题。',
      start: 'Enter 启动。q 跳过，只看讲义和做题。',
      blocked: 'Enter 重新检查。q 跳过，只看讲义和做题。',
      looking: 'q 跳过，只看讲义和做题。',
      failed: 'Enter 重试。q 跳过，只看讲义和做题。'
    },
    done: '三个控制节点正在运行。'
  },
  work: {
    beginning: (seconds: number) => `正在连接引擎…${seconds > 0 ? ` ${seconds} 秒` : ''}`,
    stopping: '正在停止。会先清理没有做完的步骤。',
    keys: 'Ctrl-C 中断。',
    stoppingKeys: '再按一次 Ctrl-C 立即退出 Quorate。',
    again: 'Enter 重试，Esc 返回。',
    doing: {
      'install-packages': '由本机的包管理器下载并安装引擎需要的软件。',
      'start-daemon': '引擎是运行控制节点的守护进程，启动后要几秒钟才能应答。',
      'create-pool': '控制节点的磁盘放在专用的存储池里：它是一个文件，写入多少就占用多少。',
      'bootstrap-image': '用镜像站的软件包组装一个 Debian，每个控制节点都从它开始。',
      'collect-archive': '各个实验要安装的软件包只下载这一次，之后控制节点不需要联网。',
      'import-image': '引擎正在接收镜像。',
      'prepare-template': '先启动一个控制节点，再把它留作模板，三台都由它复制而来。',
      'create-networks': '两个网络：管理网络用于 API 和虚拟 IP，集群网络用于数据复制。',
      'wait-for-controllers': '三台机器正在启动，并取得两个网络中的地址。',
      freeze: '三个控制节点暂停片刻，这样保存的才是同一时刻。',
      'restore-snapshot': '三个控制节点的磁盘回到当时的内容。',
      'verify-identity': '每台机器报出自己的身份：机器标识必须与保存时一致。',
      'wait-for-services': '保存时运行的服务要重新运行，集群要重新组成：这需要一些时间。'
    }
  },
  fixes: {
    'exam-running': '按 ? 查看考试中可用的按键。',
    'exam-no-help': '按 ? 查看考试中可用的按键。',
    'drill-running': '按 d 返回演习。',
    'drill-unanswered': '按 a 回答。',
    'lab-absent': '在实验或实验列表里按 u，创建三个控制节点。',
    'controllers-not-running': '在实验或实验列表里按 u，启动它们。',
    'engine-not-running': '在实验或实验列表里按 u，查看本机缺少什么并补齐。',
    'engine-lost': '在实验或实验列表里按 u，重新启动它；没有做完的事随后会做完或撤销。',
    'engine-full': '请删除不再需要的快照：按 s 查看，按 d 删除当前项。',
    'controllers-not-up': '如果要让控制节点回到以前：按 s，在要恢复的快照上按 Enter。',
    'controller-silent': '按 1、2、3 打开 shell 查看。如果要回到以前：按 s，在一个快照上按 Enter。',
    'services-not-back': '请在 shell 里查看其中一个：systemctl status SERVICE',
    'lab-ungraded': '要提交计分的实验，请在实验列表中按 H。',
    'nothing-to-undo': '要查看可以恢复的状态，请按 Esc，再按 s。',
    'snapshot-exists': '请换一个名称。',
    'script-failed': '请在那个控制节点的 shell 里查看，或者回到以前：按 s，在一个快照上按 Enter。'
  },
  panes: { lesson: '讲义', tasks: '任务', cluster: '集群', shell: 'shell' },
  pageOf: (page: number, of: number) => `第 ${page}/${of} 页`,
  pages: { check: '检查', hints: '提示', end: '你建成了什么' },
  spoken: {
    list: (parts: readonly string[]) => parts.join('，'),
    row: (title: string, text: string) => `${title}：${text}`,
    chosen: (text: string) => `${text}（当前项）`,
    marked: (text: string) => `${text}（已选中）`,
    task: (title: string) => `任务：${title}`,
    inHand: '正在做',
    unknown: '还没有检查',
    all: (text: string) => `三个节点都是 ${text}`,
    bad: (text: string) => `${text}（异常）`,
    warning: (text: string) => `${text}（注意）`,
    steps: { done: '已完成', now: '进行中', later: '还没有开始', failed: '失败' },
    findings: { ok: '正常', warn: '注意', error: '需要处理' },
    left: '不属于当前的时间线',
    heading: '标题：',
    quote: '说明：',
    code: (machines: readonly string[]) =>
      machines.length === 0 ? '代码：' : `在 ${machines.join('、')} 上运行的代码：`,
    drawing: '字符画：',
    end: '结束。'
  },
  code: {
    none: '讲义的这一部分没有可以填入或复制的代码。',
    each: '每个控制节点',
    host: '实验主机：用另一个终端，或在这里按 Ctrl-Z，之后用 fg 回来',
    onHost: {
      place: '实验主机',
      title: '在实验主机上：',
      keys: '按 Enter 执行，按其他键返回讲义。',
      back: '按 Enter 返回讲义。'
    },
    busy: (p: { node: string; key: number }) => `没有填入：${p.node} 的 shell 里还有程序在运行。按 ${p.key} 查看。`,
    hasInput: (p: { node: string; key: number }) =>
      `没有填入：${p.node} 的 shell 里还有一条命令没有执行。请按 ${p.key}，再按 Enter 执行，或按 Ctrl-C 放弃。`,
    notForShell: '这段代码不是在控制节点的 shell 里输入的。按 y 复制，按 c 选择下一段。',
    whichNode: '填入哪个控制节点？请按代码上方的说明选择。',
    nodeKeys: '按 1、2 或 3 填入对应的控制节点，Esc 取消。',
    gapKeys: (p: { at: number; of: number; node: string }) =>
      `请为 ${p.node} 填写第 ${p.at}/${p.of} 处空缺。Enter 继续，Esc 取消。`,
    emptyGap: '空缺还没有填写。需要提示时，请按 Esc，再按 h。',
    stops: '按 Enter 执行。stop_on_error 让这段代码在第一条失败的命令处停止。',
    typedOn: (numbers: readonly number[]) => `（已填入 ${numbers.join('、')}）`,
    failedOn: (numbers: readonly number[]) => `在 ${numbers.join('、')} 上失败`,
    again: (node: string, missing?: string) =>
      `这段代码已经在 ${node} 上填入过。再按 t 就再填一次，${missing ? `按 T 填入 ${missing}` : '按 c 选择下一段'}。`,
    skipped: (nodes: string) => `上一段代码还没有填入 ${nodes}。按 C 回到那一段，再按 T 填入。`,
    copied: '已发送到剪贴板。如果你的终端不支持，请按 Y。',
    copiedWithGap: '已发送到剪贴板，其中有空缺（____）。如果你的终端不支持，请按 Y。',
    select: '请用鼠标选中文字并复制。按 Enter 返回 Quorate。',
    stopped: '这条命令失败了，整段代码在此停止：',
    typedOnAll: '这段代码已经填入讲义所说的每个控制节点。按 c 选择下一段，或按 t 再填一次。',
    severalLines: 'shell 里正在运行的程序会逐行立即执行：只有 shell 在等待命令时，才能一次填入多行。'
  },
  keys: {
    title: '按键',
    first: '按键：第一个实验只需要这些',
    others: '更多按键',
    close: '按任意键关闭本页。',
    taskSigns: '任务：○ 未开始  ◐ 进行中  ◕ 尚有故障测试  ✔ 通过  ✖ 未通过',
    signs: '集群窗格中的 * 表示刚刚发生变化。',
    more: (below: number) => `${below > 0 ? `下面还有 ${below} 项。` : ''}上下键滚动，按其他键关闭本页。`,
    move: { brief: '移动', long: '滚动，或在列表中移动' },
    page: { brief: '翻页', long: '滚动一页' },
    edge: { brief: '首尾', long: '到开头或结尾' },
    section: {
      brief: '任务',
      long: '讲义的上一部分或下一部分',
      each: { [-1]: '讲义的上一部分', 1: '讲义的下一部分' }
    },
    focus: {
      brief: '窗格',
      long: '到下一个窗格；加 Shift 到上一个',
      each: { [-1]: '到上一个窗格', 1: '到下一个窗格' }
    },
    zoom: { brief: '放大', long: '让窗格占满窗口，再按一次还原' },
    split: {
      brief: '分界',
      long: '缩小或扩大 shell 上方的讲义',
      each: { [-1]: '缩小 shell 上方的讲义', 1: '扩大 shell 上方的讲义' }
    },
    hide: { brief: '隐藏', long: '隐藏这个窗格；可在操作列表（:）中重新显示' },
    unhide: { brief: '全部显示', long: '重新显示全部窗格' },
    open: { brief: '打开', long: '打开实验、一项检查的详情，或题目' },
    shell: {
      brief: 'shell',
      long: '对应编号控制节点的登录 shell',
      each: { 0: 'controller1 的登录 shell', 1: 'controller2 的登录 shell', 2: 'controller3 的登录 shell' }
    },
    fullShell: { brief: '全屏 shell', long: '用整个窗口显示 shell，输入 exit 返回' },
    code: {
      brief: '代码',
      long: '下一段代码；加 Shift 到上一段',
      each: { [-1]: '上一段代码', 1: '下一段代码' }
    },
    type: { brief: '填入', long: '把这段代码填入讲义所说的控制节点的 shell，不执行' },
    typeInTurn: { brief: '逐台填入', long: '把这段代码依次填入讲义所说的各个控制节点' },
    copy: { brief: '复制', long: '按原样复制这段代码' },
    showPlain: { brief: '选取', long: '单独显示这段代码，以便用鼠标复制' },
    search: { brief: '搜索', long: '搜索所有页，或查找术语' },
    hint: { brief: '提示', long: '下一条提示；挑战中是下一步帮助' },
    questions: { brief: '答题', long: '回答这一部分或本实验的题' },
    answer: { brief: '作答', long: '提交答案，再按一次继续' },
    question: { brief: '上下题', long: '上一题或下一题', each: { [-1]: '上一题', 1: '下一题' } },
    mark: { brief: '选中', long: '选中这一项，或取消选中' },
    choose: { brief: '选项', long: '按字母或数字选中一项' },
    skip: { brief: '跳过', long: '跳过预测，或显示隐藏的结果' },
    variant: { brief: '做法', long: '改用另一种工具的做法，例如 pcs' },
    dismiss: { brief: '隐藏意见', long: '隐藏一条复查意见，直到那一行有变化' },
    summary: { brief: '成果', long: '还要做什么，建成了什么，接下来是什么' },
    today: { brief: '今天', long: '开始今天该复习的内容' },
    snapshots: { brief: '快照', long: '三个控制节点的快照：保存、恢复、删除' },
    saveSnapshot: { brief: '保存', long: '在同一时刻保存三个控制节点' },
    restoreSnapshot: { brief: '恢复', long: '让三个控制节点回到选中的快照' },
    deleteSnapshot: { brief: '删除', long: '删除选中的快照' },
    toStart: { brief: '重置', long: '重置实验，或前往它的起点' },
    undo: { brief: '撤销', long: '撤销上一次回滚或参考解答' },
    handIn: { brief: '提交', long: '提交作业以供评分' },
    production: { brief: '最后一页', long: '阅读最后一页：从这里走向生产环境' },
    drills: { brief: '故障演习', long: '故障演习：在你的集群中查找并修复故障' },
    onCall: { brief: '值班', long: '处理值班班次中的下一起事件' },
    beginDrill: { brief: '开始', long: '开始所选的演习' },
    review: { brief: '复盘', long: '查看该演习最近一次的复盘' },
    replay: { brief: '回放', long: '在复盘中通过集群图逐步回看故障' },
    notes: { brief: '写总结', long: '在复盘中写下你的三句话总结' },
    diagnose: { brief: '回答', long: '回答是否出了问题、在哪里、为什么' },
    finishDrill: { brief: '结束', long: '结束演习并评分' },
    abortDrill: { brief: '放弃', long: '放弃本次演习' },
    setup: { brief: '准备环境', long: '查看本机的情况，准备或启动控制节点' },
    begin: { brief: '继续', long: '开始准备，或重新检查' },
    experiment: { brief: '故障测试', long: '查看故障测试；再按一次运行剩下的测试，或者停止' },
    checkNow: { brief: '立即检查', long: '立即运行检查' },
    faults: { brief: '故障', long: '制造一种故障，并观察集群' },
    events: { brief: '事件', long: '显示集群的表格和事件，或集群图' },
    time: { brief: '时间', long: '上一个或下一个时刻', each: { [-1]: '上一个时刻', 1: '下一个时刻' } },
    pick: { brief: '选择', long: '选择菜单项' },
    palette: { brief: '操作', long: '按名称查找操作' },
    ask: { brief: '举手', long: '向教师提问，或把手放下' },
    messages: { brief: '消息', long: '阅读教师的消息' },
    exam: { brief: '考试', long: '开始或结束考试，或结束挑战' },
    build: { brief: '搭建挑战', long: '挑战：不看讲义搭建一项任务或整个实验' },
    repair: { brief: '排障', long: '挑战：找出并修复一个错误' },
    lesson: { brief: '讲义', long: '挑战中：切换讲义（计为求助）和任务单' },
    language: { brief: 'English', long: 'switch to English' },
    help: { brief: '全部按键', long: '全部按键' },
    leave: { brief: '退出', long: '退出 Quorate' },
    back: { brief: '返回', long: '回到讲义，或回到实验列表' },
    leaveShell: { brief: '离开 shell', long: '离开 shell，它保持原样' },
    shellPage: { brief: '滚动', long: '在 shell 中向前翻页' },
    suspend: { brief: '挂起', long: '回到启动 Quorate 的 shell；在那里用 fg 继续' },
    quit: { brief: '退出', long: '立即退出 Quorate' }
  }
} as const
