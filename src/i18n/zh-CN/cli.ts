import type { ProofPart } from '../subjects/proofs.ts'
import { reasonIn } from './lab.ts'

const meant = (name: string | undefined): string => (name === undefined ? '' : `你是不是要找 ${name}？`)

export const cli = {
  description: '边搭建边学 OpenStack 高可用：三个真实的控制节点，检查会说明原因，故障随手制造，快照随时回滚。',
  helpTitles: {
    'Usage:': '用法：',
    'Arguments:': '参数：',
    'Options:': '选项：',
    'Commands:': '命令：'
  },
  commands: {
    learn: '打开终端界面',
    start: '完成全部准备并打开 Quorate',
    serve: '运行实验主机上的服务：时间源、虚拟 BMC、电源插排、寻呼器和备份存储（由 Quorate 自动启动）',
    doctor: '查看本机具备和缺少什么',
    up: '创建或启动三个控制节点',
    down: '停止三个控制节点',
    destroy: '删除实验环境',
    status: '查看引擎、Debian 版本、控制节点、地址和快照',
    shell: '在一个控制节点上打开登录 shell',
    exec: '以 root 身份在一个控制节点或全部节点（all）上执行命令：quorate exec all -- 命令',
    labs: '列出所有实验、其他计分项和你的进度',
    read: '阅读一个实验的讲义',
    check: '在真实的控制节点上运行实验的检查',
    hint: '取得一项任务的下一条提示，或挑战中的下一步帮助',
    dismiss: '隐藏已通过实验的复查意见，直到相应的行有变化',
    quiz: '回答一个实验或一项任务的题目',
    solve: '应用一个实验或一项任务的参考解答',
    goto: '把控制节点切换到某个实验的起点，或打开它所在的工作区',
    packages: '下载只有某个实验才需要的软件包，包括选做部分的软件包；写 base 则下载被你卸载的软件包',
    pager: '显示你的监控发来的告警',
    fault: '制造一种故障，观察集群的反应，再撤除故障；不带名称时列出所有故障',
    reset: '把控制节点回滚到实验的起点',
    export: '把进度写入一个文件，用作备份或带到另一台电脑',
    import: '从备份或提交过的文件导入进度',
    undo: '撤销上一次 restore、reset、goto、solve、rebuild 或 fault',
    rebuild: '把一个控制节点换成全新的，名称、地址和 BMC 不变',
    snapshot: '保存、列出、恢复和删除三个控制节点的快照',
    box: '虚拟机的 box',
    vm: '在 Windows、macOS 和没有 apt 的 Linux 上运行 Quorate 的虚拟机',
    vmShell: '在其中打开 shell',
    vmStop: '停止控制节点和虚拟机；下一条命令会重新启动虚拟机',
    vmRemove: '删除虚拟机及其中的控制节点；你的进度会保留',
    boxAdd: '把 box 写入你的课程，学生运行 quorate up 时就会下载它',
    boxBuild: '用发行版的软件包制作 libvirt 或 VirtualBox 的 box，不必下载现成的',
    snapshotSave: '在同一时刻保存三个控制节点',
    snapshotList: '列出快照',
    snapshotRestore: '恢复三个控制节点',
    snapshotDelete: '删除一个快照',
    drill: '在你的集群中查找并修复故障，同时由客户端测量中断时间',
    drillList: '列出故障演习和你的成绩',
    drillOnCall: '值班：处理一个班次三起事件中的下一起，事先不告诉你是哪个演习',
    drillAnswer: '回答是否出了问题、在哪里、为什么；不带选项时显示可选的答案',
    drillFinish: '为修复评分，回滚控制节点，并显示复盘',
    drillAbort: '放弃演习，回滚控制节点，并显示复盘',
    drillReview: '显示最近一次演习、指定演习或记录文件的复盘',
    drillReplay: '回放演习记录，不需要控制节点',
    drillVerify: '用脚本中的修复方法验证演习：DRILL、DRILL/CAUSE 或 DRILL/CAUSE/REPAIR（供作者使用）',
    drillRecorder: '运行演习的客户端（由 Quorate 自行启动）',
    challenge: '不看讲义完成一个实验或一项任务，或修复其中的错误；不指定实验时列出你的成绩',
    challengeEnd: '恢复你自己的集群；未完成的挑战会保留',
    exam: '开始已开放的考试，或查看剩余时间',
    examEnd: '结束考试，回到你之前的作业',
    grade: '在真实的控制节点上给一个实验或全部实验评分',
    submit: '生成一个可供教师重新评分的文件',
    regrade: '根据提交文件中的证据重新评分',
    gradebook: '把 ZIP 或目录中的提交汇总成一张成绩册',
    class: '查看共享服务器上一个班级的学生，以及谁需要帮助',
    classCreate: '新建班级：为每名学生建好课桌和三个控制节点，建好后保持停止',
    classAdd: '添加学生或服务器；不指明学生时，补全所有座位并更新程序和课程',
    classList: '显示每名学生如何登录课桌',
    classOpen: '分批启动课桌和控制节点',
    classWatch: '实时显示某名学生的终端；学生会看到你在观看，也可以允许你输入',
    classLook: '运行某名学生当前实验的检查，不做任何改动',
    classFetch: '把学生的进度复制到本机',
    classClose: '取回进度，然后停止课桌和控制节点',
    classSay: '给全体学生发消息，或回复部分学生',
    classHistory: '显示学生最近输入的命令；学生会收到通知',
    classPassword: '给学生换一个新密码',
    classWeb: '让学生在浏览器里打开课桌',
    classLink: '显示、更换或吊销学生在浏览器中使用的链接',
    classAssistant: '凭助教的公钥，让其通过 ssh 查看班级、答疑和评分',
    classAssist: '运行助教的命令（由 ssh 自己启动）',
    classExam: '主持考试：使用没有参考解答的座位，计时，收卷并评分',
    classRelease: '在其他人还在考试时，让已交卷的学生拿回自己的课桌',
    classGrade: '从本机对真实的控制节点评分，为每名学生写一份提交文件',
    classReopen: '让一名学生继续已经结束的考试',
    classRestore: '回滚一名学生的控制节点，默认回到最新的快照',
    classShell: '在学生的实验环境或已保存考试的副本中打开 shell',
    course: '查看课程的日期和分数，或选择课程',
    courseUse: '从现在起使用教师的课程；写 built-in 则改回内置课程',
    classRecover: '给学生换一张新课桌；不指明学生时，迁走服务器无应答的学生',
    classRemove: '删除学生的座位；不指明学生时，删除整个班级',
    classGate: '运行一张课桌的网关（由 Quorate 自己启动）',
    classSit: '引导学生完成考试（由 Quorate 自己启动）',
    classKeepTime: '按时结束课桌上的考试（由 Quorate 自己启动）',
    classNoteExam: '把学生参加过的考试告知课桌（由 Quorate 自己启动）',
    classHold: '评分期间保持实验环境不变（由 Quorate 自己启动）',
    ask: '在班级里举手，可以附上一个简短的问题',
    messages: '阅读教师的消息和评语',
    gradeWorker: '为另一个进程给提交评分（由 Quorate 自动启动）',
    lint: '校验课程，或新建一个实验',
    verify: '在真实的控制节点上或通过回放证明检查有效：LAB 或 LAB/MISTAKE',
    'add-command': '让你的 shell 能找到命令 quorate，不需要 root',
    completion: '输出用于 bash、zsh 或 fish 的命令补全脚本',
    complete: '列出命令行的补全候选（由 shell 自动调用）'
  },
  notes: {
    completion: `请把对应的一行加入 shell 的启动文件：
  bash  ~/.bashrc                   eval "$(quorate completion bash)"
  zsh   ~/.zshrc                    eval "$(quorate completion zsh)"
  fish  ~/.config/fish/config.fish  quorate completion fish | source
它们补全的是命令 quorate；在克隆的目录中，可以用 npm start -- add-command 添加它。`
  },
  options: {
    help: '显示帮助',
    version: '显示版本',
    json: '在标准输出上只打印一个 JSON 文档',
    lang: '语言',
    engine: '运行控制节点的引擎',
    course: '课程所在的目录',
    mirror: '今后所有下载都使用这个 Debian 镜像站；写 default 则取消',
    yes: '对所有询问回答“是”',
    color: '不使用颜色',
    ascii: '只使用 ASCII 字符',
    mouse: '点击切换窗格，滚轮滚动；此时选择文字要按住 Shift',
    screenReader: '供屏幕阅读器使用：逐行的文字，没有任何图形（或设置 INK_SCREEN_READER=true）',
    verbose: '显示错误的底层原因、check 的完整报告，以及 regrade 的证据',
    fix: '安装并启动缺少的部分',
    again: '放弃未完成的挑战，重新开始',
    giveUp: '删除未完成的挑战，并揭示排障挑战中的错误',
    workspace: '删除这个名称对应的整个工作区',
    repair: '从已完成但带有错误的实验开始',
    review: '再次阅读上一次的复盘',
    explain: '在挑战中显示一项检查的原因；计为一次求助',
    lessonInChallenge: '在挑战中显示讲义而不是任务单；计为一次求助',
    user: '以 root 身份与 --fix 一起使用：允许这个用户使用引擎',
    image: '以 root 身份使用：为无权构建镜像的用户构建这个 Debian 版本的镜像',
    report: '输出本机的说明，供粘贴到问题报告中',
    boxSource: '虚拟机所用 box 的文件、网址或在 box 目录中的名称，代替在本机制作的 box',
    boxUrl: '学生下载这个文件的网址',
    boxArchitecture: 'box 适用的处理器；默认取 box 自己的声明，没有声明时为 amd64',
    boxProvider: 'Vagrant 的提供者；virtualbox 的 box 会写入文件，可以分发给学生',
    adjustments: '记录延期、加时、免做的实验和成绩更正的文件',
    brightspace: '填写从 Brightspace 导出的成绩册',
    lintSubmissions: '同时说明这门课程会怎样影响这些提交（文件、目录或 ZIP 压缩包）的成绩',
    newLab: '写出一个完整的小实验作为起点；如果文件夹不存在，就新建一门课程',
    prefix: '实验地址的前两段数字（默认 10.77，被占用时顺延）',
    keepRecorded: '与 --record 一起使用：保留录制用的控制节点，让下一次录制更快开始',
    keepSolved: '保留已解答实验的快照，下次验证从那里开始',
    complaints: '运行每条故障报告的命令：带着每个错误运行一次，修复之后再运行一次',
    lesson: '在新的控制节点上逐个输入讲义中的命令块，并检查每个任务',
    record: '在新的控制节点上录制还没有有效录制文件的状态，或指定的状态',
    replay: '回放课程中的录制文件进行验证；不需要控制节点',
    recordedRelease: '与 --record 或 --replay 一起使用：录制所用的 Debian 版本',
    short: '只验证参考解答，以及与 Debian 版本有关的错误',
    release: '控制节点的 Debian 版本：13，或 12（练习旧云环境中的版本）',
    size: '每台虚拟机的配置：small（1.5 GiB 内存、1 个处理器），或 full，即高可用指南的要求（12 GiB、4 个）',
    seed: '用来生成你个人数值的种子；种子相同，实验就相同',
    drillSeed: '用这个种子决定原因和控制节点，便于小组做同一次练习；以 @2 结尾则包含第 2 版的原因',
    wrong: '是否出了问题',
    system: '原因所在的系统',
    on: '原因所在的控制节点，或 all',
    cause: '原因，从该系统的选项中选择',
    evidence: '你运行过的、能证明这一点的命令中的一段',
    notes: '你的三句话总结：发生了什么，为什么，今后怎样改进',
    speed: '每秒回放记录中的多少秒，默认为 4',
    rounds: '每种正确的修复方法排练几次，每次使用不同的种子',
    clearPages: '清除所有告警，包括未恢复的',
    adopt: '继续使用数据已丢失的实验环境的控制节点',
    destroyLost: '删除数据已丢失的实验环境，而不是当前的实验环境',
    destroyAll: '同时删除所有实验环境共用的镜像、模板、离线软件包、存储池和项目',
    checkAll: '共用一个集群的所有实验，不包括你还没有打开过的不计分实验',
    only: '只显示一项检查，或只进行一项故障测试',
    experiments: '同时进行故障测试：先在集群上制造故障，再恢复原状',
    watch: '有变化就重新检查，直到全部通过',
    junit: '同时把结果写成 JUnit XML 文件',
    answer: '在命令中直接作答，不再逐题询问：题号=答案',
    skip: '不回答预测，直接显示它的结果',
    needed: '只对本实验依赖的实验应用参考解答，而不是前面的所有实验',
    fromStart: '先回滚到实验的起点；如果指定了任务，它之前的任务也一并解答',
    resume: '从保存的状态继续被中断的提交',
    discard: '重新提交，并丢弃被中断的提交及其提交时间',
    student: '学生名单中你的姓名或学号；只需提供一次',
    out: '写入这个文件',
    server: '服务器的令牌，即 `lxc config trust add` 的输出',
    noNewControllers: '不为还没有控制节点的学生创建控制节点',
    desksOnly: '暂不创建控制节点，启动座位时再创建',
    seatMemory: '为每名学生预留的内存，默认按课程中的实验计算',
    seatDisk: '为每名学生预留的磁盘，默认按课程的需要',
    firstPort: '第一张课桌的 ssh 端口，默认为 2201',
    loginSlips: '写出一个供打印和裁开的网页，每名学生一张登录条',
    outLogins: '把登录信息连同密码和链接写成 CSV',
    webListen: '监听的 端口 或 地址:端口（默认 127.0.0.1:8440）',
    webUrl: '浏览器使用的地址，例如 https://lab.example.edu',
    webCert: '你的证书及证书链（PEM 格式）',
    webKey: '该证书的私钥',
    behindProxy: '用普通 HTTP 与你自己的反向代理通信，证书由代理持有',
    roomLink: '教师的全班列表所用的链接',
    renewLink: '生成新链接，旧链接随即失效',
    revokeLink: '让链接失效',
    outSubmissions: '存放提交文件的目录',
    gradedLabs: '只评这些实验、挑战、演习或考试',
    examDisk: '保存一份考试所需的磁盘空间（默认 4）',
    reopenMinutes: '从学生继续考试时算起的时间',
    reason: '原因，会显示在成绩册里',
    savedExam: '复制这场已保存的考试，而不是当前的实验环境',
    shellNode: '控制节点（默认 controller1）',
    removeExam: '只删除这场已评分考试所保存的控制节点',
    onePage: '只显示这一页：页码，或任务的 id',
    lessonPage: '把讲义写成一个网页，不含密码和答案',
    wholeCourse: '把整门课程写成网页，放进 --html 指定的目录',
    instructorEdition: '与 --all 同用：写出带答案和解答的教师版',
    variant: '从现在起显示这种工具的做法，例如 pcs',
    handout: '用占位符代替你自己的取值',
    forget: '即使有服务器无应答，也结束这个班级',
    closeIn: '向已登录的学生发出提醒后，再过多少分钟关闭，默认为 2',
    sayTo: '只发给这些学生，并放下他们举起的手',
    sayFile: '发送这个文件的内容',
    feedback: '把成绩和扣分原因发给每名学生',
    extraMinutes: '开始考试时加上教师给你延长的时间',
    askDone: '放下举起的手',
    brief: '只输出成绩',
    roster: '学生名单：教学平台、教务系统或电子表格导出的 CSV 或 .xlsx',
    studentColumn: '学生名单中标识学生的列（无法自动识别时使用）',
    outTable: '把成绩册写成 CSV',
    html: '写出班级网页：卡在哪里，是哪些学生',
    canvas: '填写从 Canvas 导出的成绩册',
    assignment: '接收总成绩的 Canvas 作业编号或 Brightspace 成绩项名称（不指定时，与实验同名的作业各得其分）',
    feedbackPages: '为每名学生生成一个反馈页面，写入这个目录，或写入可上传到学习平台的 .zip',
    moodleWorksheet: '填写从 Moodle 导出的评分工作表',
    moodle: '写出供 Moodle 导入成绩的表格，单位是百分比',
    format: '写出的格式；不指定时由扩展名决定：.json、.html、.xml（JUnit）、.csv'
  },
  sentences: (all: readonly string[]) => all.join(''),
  confirm: '[y/N]',
  yesWords: ['y', 'yes', '是', '好'],
  interrupted: '已中断。下一条命令会完成或撤销刚才进行到一半的操作。',
  interruptedOnly: '已中断。可以重新执行这条命令。',
  exec: {
    noCommand: (p: { nodes: string; name: string }) => `${p.nodes} 上没有“${p.name}”这条命令。`,
    needsShell:
      "exec 只启动一个程序，不经过 shell。要运行一整行 shell 命令，请写：quorate exec 节点 -- bash -c '命令行'"
  },
  status: {
    lab: '实验环境：',
    snapshots: '快照：',
    labStates: { absent: '不存在', stopped: '已停止', running: '运行中', partial: '不完整' },
    services: (time: string, bmc: string, pager: string, store: string, strip: string) =>
      `实验主机：时间源${time}，虚拟 BMC ${bmc}，寻呼器${pager}，备份存储${store}，电源插排${strip}`,
    serviceStates: {
      running: '运行中',
      starting: '正在启动',
      stopped: '已停止',
      waiting: '正在等待实验网络就绪',
      blocked: '无法监听端口'
    },
    fencing: (count: number) => (count === 1 ? 'BMC 的电源操作：' : `BMC 最近的 ${count} 次电源操作：`),
    fencedBy: (by: string) => `由 ${by} 发起`,
    fencingOutcomes: {
      done: '已完成',
      refused: '被拒绝：Quorate 自己正在操作控制节点',
      busy: '被拒绝：对该节点的请求过多',
      failed: '失败'
    },
    next: '下一步：quorate up',
    pending: (action: 'save' | 'restore' | 'delete' | 'destroy' | 'experiment' | 'rebuild') =>
      ({
        save: '保存快照时被中断；下一条命令会撤销它。',
        restore: '恢复快照时被中断；下一条命令会完成它。',
        rebuild: '重建控制节点时被中断；下一条命令会完成它。',
        delete: '删除快照时被中断；下一条命令会完成它。',
        experiment: '一次故障测试被中断；下一条命令会把它改动过的地方恢复原状。',
        destroy: '删除实验环境时被中断。请用 quorate destroy 完成删除。'
      })[action]
  },
  box: {
    written: (p: { file: string; release: number }) =>
      `box 已写入 ${p.file}。拿到这个文件后运行：quorate up --box ${p.file} --release ${p.release}`,
    inCourse: (file: string) =>
      `要把 box 发给全班，请把文件放到网站上，再把它的网址写入你的课程：quorate box add ${file} --url 网址`,
    added: (p: { course: string; provider: string; architecture: string }) =>
      `${p.course} 现在指定了这个 box，用于 ${p.architecture} 上的 ${p.provider}。\n请确认文件已放到该网址，再把课程发给学生。学生先运行 quorate course use 目录，然后运行：quorate up --engine vagrant`,
    built: ({ name }: { name: string }) => `box 已就绪：${name}。quorate up --engine vagrant 会用它创建控制节点。`
  },
  rebuild: {
    question: (node: string) => `要切断 ${node} 的电源并清除其上的全部内容吗？会先为三个控制节点保存快照。`,
    done: (p: { node: string; snapshot: string | undefined }) =>
      `${p.node} 已重建，名称、地址和 BMC 不变。${p.snapshot ? `如要回到重建之前：quorate snapshot restore ${p.snapshot}` : ''}`
  },
  destroy: {
    intro: '将要删除以下内容，此外不动任何东西：',
    question: '确定删除吗？',
    done: '已删除。你的日志和进度仍然保留。'
  },
  doctor: { question: '现在安装并启动缺少的部分吗？' },
  snapshot: {
    none: '还没有快照。',
    saved: (name: string) => `已保存：${name}`,
    restored: (name: string) => `已恢复：${name}`,
    deleted: (name: string) => `已删除：${name}`,
    deleteQuestion: (name: string) => `确定删除快照 ${name} 吗？`
  },
  check: {
    passed: (lab: string) => `${lab} 已通过。`,
    otherCluster: (lab: string) => `${lab} 需要一个预先搭好的集群。搭建命令：quorate goto ${lab}`,
    owesExperiments: (lab: string) => `要通过 ${lab}，还需运行它的故障测试：quorate check ${lab} --experiments`,
    passedAndKept: (lab: string) => `${lab} 已通过。控制节点现在的状态已保存为快照 ${lab}/done。`,
    everything: (lab: string) => `查看每项检查及其全部证据：quorate check ${lab} --verbose`,
    readLesson: (lab: string) => `接下来的步骤见讲义：quorate read ${lab}`,
    watching: '正在持续检查；按 Ctrl-C 结束。'
  },
  lint: {
    clean: '没有发现问题。要在真实的控制节点上验证检查：quorate verify',
    found: (count: number) => `共 ${count} 个问题。`,
    created: (p: { lab: string; folder: string }) => `实验 ${p.lab} 已写入 ${p.folder}，每个部分都有一个示例。`,
    createdBeside: (files: string) => `新文件：${files}`,
    changed: (files: string) => `改动：${files}`,
    next: (p: { lab: string; course: string }) =>
      `接下来：把示例换成自己的内容，并检查有无问题：quorate lint ${p.course}
然后在真实的控制节点上验证：quorate verify ${p.lab} --course ${p.course}`,
    warned: (count: number) => `${count} 条警告。`,
    advised: (count: number) => `共 ${count} 处用词建议。`,
    works: '课程照样可以使用。'
  },
  addCommand: {
    offer: '讲义会用到命令“quorate”，但你的 shell 还没有这个命令。',
    plan: (p: { link: string; startFile: string | undefined }) =>
      `Quorate 可以创建链接 ${p.link}${p.startFile ? `，并在 ${p.startFile} 里为它所在的目录添加一行` : ''}。这不需要 root。`,
    question: '添加这个命令吗？',
    done: '已添加。现在可以在任何目录里输入“quorate”。',
    inNewTerminals: '已添加。新打开的终端都有命令“quorate”；在当前终端里，请照讲义显示的输入。',
    addFolder: (folder: string) => `链接已创建。要使用它，请把 ${folder} 加入 shell 的 PATH。`,
    later: '讲义会显示不依赖它的命令。以后要添加，请运行：quorate add-command',
    goOn: '按 Enter 继续。'
  },
  labs: {
    lockedUntil: (p: { labs: string; needs: string }) => `要解锁 ${p.labs}，请先通过：${p.needs}`,
    aboutLocks: '要借助参考解答直接跳到未解锁的实验，请运行：quorate goto 实验 --needed',
    here: '*',
    states: { locked: '未解锁', open: '可进行', begun: '进行中', passed: '已通过', 'passed-before': '曾经通过' },
    points: (points: number, possible: number) => `${points}/${possible} 分`,
    minutes: (minutes: number) => `${minutes} 分钟`,
    parts: {
      build: (_lab: string) => '不看讲义搭建',
      repair: (_lab: string) => '排障',
      drill: (title: string) => `演习：${title}`,
      exam: (title: string) => `考试：${title}`
    },
    excused: '免做',
    optional: '选做',
    production: '最后一页“从这里走向生产环境”：quorate read production',
    inExam: '用于考试',
    opens: (time: string) => `${time} 开放`,
    due: (time: string) => `${time} 截止`
  },
  hintPrice: (percent: number) => `下一条提示会扣除这项任务 ${percent}% 的分数。`,
  helpQuestion: '要查看吗？',
  hint: (task: string, rung: number, of: number) => `${task}：提示 ${rung}/${of}`,
  quiz: {
    right: '正确。',
    wrong: '不对。',
    partly: '不完整：还有别的选项也正确。',
    first: '第一次作答计分。',
    noPoints: '这道题不计分，答错也没有关系。',
    again: '这道题你已经答过；只有第一次作答计分。',
    howToAnswer: (lab: string) =>
      `作答方法：quorate quiz ${lab} --answer 题号=答案\n请使用这份列表里的字母。在终端里逐题作答时和在终端界面里，选项的顺序不同。`,
    askLetter: '你的答案（字母；多个用逗号分隔）：',
    askNumber: '你的答案（数字）：',
    needsLetter: '请输入选项的字母，例如 a；多个选项写成 a,c。',
    needsNumber: '请输入一个数字，例如 3、0.5 或 1250，不要加千位分隔符。',
    sum: (right: number, asked: number) => `这一次 ${asked} 道题答对 ${right} 道。`,
    left: (open: number, of: number) => `共 ${of} 道题，这里只问还没有答对的 ${open} 道。`,
    practice: '这些题以前都答对过，下面再练一遍：',
    onceMore: '剩下的题下次会再问。只有第一次作答计分。',
    passed: (lab: string) => `${lab} 已通过。`
  },
  questions: {
    standing: (p: { right: number; of: number; points: number; possible: number }) =>
      `${p.of} 道题已答对 ${p.right} 道，得分 ${p.points}/${p.possible}。`,
    left: (lab: string) => `回答剩下的题：quorate quiz ${lab}`,
    noControllers: (lab: string) => `${lab} 只有问答，不需要控制节点，控制节点保持原样。阅读讲义：quorate read ${lab}`
  },
  solve: {
    question: '要应用参考解答吗？',
    kept: (task: string) => `这项任务你已经自己完成，得分保留：${task}`,
    doing: (task: string) => `正在应用参考解答：${task}`,
    passed: (lab: string) => `参考解答已应用，相关检查都已通过。查看结果：quorate check ${lab}`,
    waiting: (lab: string) =>
      `这项任务的参考解答已应用。它的检查还在等待另一项任务，所以尚未通过：quorate check ${lab}`,
    failed: '参考解答已应用，但以下检查仍未通过：',
    unchecked: '参考解答已应用，但控制节点没有响应检查。',
    stopped: (task: string) => `参考解答未能完成这项任务：${task}`,
    leftovers: (lab: string) =>
      `参考解答不会清除控制节点上已有的设置和数据，它们可能造成了妨碍。查找原因：quorate check ${lab}`,
    offer: (call: string, needsYes: boolean) =>
      `也可以回滚到实验的起点，从那里应用参考解答。这一步可以撤销：quorate solve ${call} --from-start${needsYes ? ' --yes' : ''}`,
    afterStart: (lab: string) => `查看原因：quorate check ${lab}。回到你原来的状态：quorate undo`
  },
  packagesLater: (lab: string) => `执行讲义里的第一条命令之前，请先运行：quorate packages ${lab}`,
  packages: (lab: string) => `控制节点现在可以安装 ${lab} 的软件包了，没有网络也行。`,
  pager: {
    address: (address: string, state: string) => `寻呼器：${address}（${state}）`,
    heartbeat: (seconds: number, by: string) => `最近一次心跳：${seconds} 秒前，来自 ${by}`,
    noHeartbeat: '还没有监控发来心跳。',
    refused: (why: string) => `最近一个请求被拒绝。${why}`,
    none: '没有告警。',
    open: '未恢复',
    resolved: (seconds: number) => `${seconds} 秒后恢复`
  },
  goto: {
    solving: (lab: string, task: string) => `正在应用 ${lab} 的参考解答：${task}`,
    done: (lab: string) => `控制节点已回到 ${lab} 的起点。`
  },
  verify: {
    question: '验证会占用控制节点，结束后恢复到现在的状态。继续吗？',
    questionsOnly: (lab: string) => `${lab}：只有问答，没有要在控制节点上验证的内容；题目由 quorate lint 检查。`,
    proved: '通过',
    notProved: '不通过',
    red: '动手之前为红',
    green: '应用参考解答两遍之后为绿',
    againRed: '回滚到起点，再次为红',
    againGreen: '回滚到解答之后，再次为绿',
    route: (name: string) => `另一种做法 ${name} 为绿`,
    mistake: (name: string) => `错误做法 ${name}`,
    caught: (checks: string, diagnosis: string) => `被 ${checks} 发现；诊断：${diagnosis}。`,
    expected: (how: string) => `应为：${how}`,
    notShown: (text: string) => `系统自述和差异中都没有出现：${text}`,
    complaint: {
      proved: '命令显示了现象，修复之后现象消失',
      unseen: '错误存在，命令却成功了',
      lasting: '修复之后，命令仍然失败',
      none: '没有验证任何故障报告：这些实验或错误没有故障报告。'
    },
    part: (lab: string, part: ProofPart) =>
      `${lab}：${{ red: '红', green: '绿', again: '再来一遍', mend: '改正', route: '做法', mistake: '错误', experiment: '故障测试', solve: '参考解答', page: '页面' }[part.kind]}${'name' in part ? ` ${part.name}` : ''}`
  },
  start: {
    ready: 'Quorate 已就绪。',
    next: '下一步：quorate learn（终端界面），或者：quorate labs'
  }
} as const

export const cliErrors = {
  defect: (p: { detail: string }) => ({
    message: `发生意外错误：${p.detail}。`,
    fix: '这是 Quorate 自身的缺陷。请用同一条命令加上 --verbose 再运行一次，并附上输出进行反馈。'
  }),
  'command-unknown': (p: { name: string; nearest: string | undefined }) => ({
    message: `没有“${p.name}”这个命令。${meant(p.nearest)}`,
    fix: '查看所有命令：quorate --help'
  }),
  'command-taken': (p: { link: string }) => ({
    message: `${p.link} 已经存在，而且不是这份 Quorate。没有做任何更改。`,
    fix: '如果不再需要这个文件，请删除它，再运行一次本命令。'
  }),
  'command-on-windows': (_: object) => ({
    message: '在 Windows 上，这个命令由 npm 创建，不需要管理员权限。',
    fix: '请在克隆的目录里运行：npm.cmd link'
  }),
  'option-unknown': (p: { name: string }) => ({
    message: `这里没有 ${p.name} 这个选项。`,
    fix: '查看命令的选项：quorate 命令 --help'
  }),
  'argument-missing': (p: { name: string }) => ({
    message: `缺少参数“${p.name}”。`,
    fix: '查看命令的用法：quorate 命令 --help'
  }),
  'arguments-excess': (p: { command: string }) => ({
    message: `给“${p.command}”的参数太多了。`,
    fix: '查看命令的用法：quorate 命令 --help'
  }),
  'option-missing': (p: { name: string }) => ({
    message: `这里必须给出选项“${p.name}”。`,
    fix: '查看命令的用法：quorate 命令 --help'
  }),
  'option-value-missing': (p: { name: string }) => ({
    message: `选项“${p.name}”需要一个值。`,
    fix: '查看命令的用法：quorate 命令 --help'
  }),
  'option-value-wrong': (p: { detail: string }) => ({
    message: `有一个选项的值不可用：${p.detail}`,
    fix: '查看命令的用法：quorate 命令 --help'
  }),
  'call-wrong': (p: { detail: string }) => ({
    message: `不能这样调用 Quorate：${p.detail}。`,
    fix: '查看所有命令：quorate --help'
  }),
  'shell-unknown': (p: { name: string; known: string }) => ({
    message: `没有用于“${p.name}”的命令补全。`,
    fix: `支持的 shell 有：${p.known}。`
  }),
  'command-missing': (_: object) => ({
    message: '没有给出要执行的命令。',
    fix: '例如：quorate exec all -- uptime'
  }),
  'node-unknown': (p: { name: string; nearest: string | undefined; known: string }) => ({
    message: `没有名为“${p.name}”的控制节点。${meant(p.nearest)}`,
    fix: `可用的名称：${p.known}。`
  }),
  'needs-yes': (_: object) => ({
    message: '这一步需要确认，但没有终端可以询问。没有做任何改动。',
    fix: '请加上 --yes 再执行一次'
  }),
  'needs-terminal': (p: { node: string }) => ({
    message: '登录 shell 需要终端。',
    fix: `要执行单条命令：quorate exec ${p.node} -- 命令`
  }),
  'file-unwritable': (p: { path: string; detail: string }) => ({
    message: `无法写入 ${p.path}：${reasonIn(p.detail)}。`,
    fix: '请指定一个存在且可写的目录中的文件。'
  }),
  'input-unreadable': (p: { path: string; code: string }) => ({
    message: `无法读取 ${p.path}：${{ ENOENT: '没有这个文件', EISDIR: '它是一个目录' }[p.code] ?? reasonIn(p.code)}。`,
    fix: '请指定一个存在且可读的文件。'
  }),
  'file-too-large': (p: { path: string; mebibytes: number; needsSize: boolean }) => ({
    message: p.needsSize
      ? `${p.path} 是管道或设备，无法检查它的大小。`
      : `${p.path} 超过了这类文件的上限 ${p.mebibytes} MiB。`,
    fix: p.needsSize ? '请使用普通文件。' : '请确认没有选错文件。如果没有选错，请缩小这个文件。'
  }),
  'output-over-input': (p: { name: string; path: string; isOwn: boolean }) => ({
    message: `${p.name} 会覆盖 ${p.path}，而${p.isOwn ? '它属于课程或 Quorate 保存的数据' : '这条命令要读取它'}。`,
    fix: `没有写入任何文件。请为 ${p.name} 换一个名称。`
  }),
  'outputs-same-file': (p: { path: string; names: readonly string[] }) => ({
    message: `${p.names.join(' 和 ')} 都指向 ${p.path}，后一个输出会覆盖前一个。`,
    fix: '没有写入任何文件。请为每个输出使用不同的名称。'
  }),
  'hints-used-up': (p: { task: string }) => ({
    message: `任务 ${p.task} 没有更多提示了。`,
    fix: '请重读讲义中的这一节，或者应用参考解答：quorate solve 实验 任务'
  }),
  'questions-none': (p: { lab: string; task: string }) => ({
    message: `${p.lab} 没有属于任务 ${p.task} 的题目。`,
    fix: `查看本实验的全部题目：quorate quiz ${p.lab}`
  }),
  'other-cluster': (p: { lab: string }) => ({
    message: `${p.lab} 需要一个预先搭好的集群，但控制节点上现在没有这个集群。没有做任何改动。`,
    fix: `请先搭建这个集群：quorate goto ${p.lab}`
  }),
  'nothing-to-solve': (p: { lab: string }) => ({
    message: `${p.lab} 只有问答，没有要动手配置的内容，因此没有参考解答。`,
    fix: `请回答题目：quorate quiz ${p.lab}。答错会有讲解，并且可以再答。`
  }),
  'question-unknown': (p: { id: string; nearest: string | undefined; known: string }) => ({
    message: `这里没有题目“${p.id}”。${meant(p.nearest)}`,
    fix: `题号有：${p.known}。`
  }),
  'answer-not-understood': (p: { question: string; answer: string }) => ({
    message: `“${p.answer}”不能作为 ${p.question} 的答案。没有计入成绩。`,
    fix: /\d[,，]\d{3}/.test(p.answer)
      ? '逗号既可能是千位分隔符，也可能是小数点。请写成 1800 或 1.8 这样的形式。'
      : '请按题目要求给出选项字母（多个写成 a,c）或数字。'
  }),
  'snapshot-kept': (p: { name: string }) => ({
    message: `快照 ${p.name} 属于实验环境本身：\`quorate goto\` 和 \`quorate reset\` 都要用到它。`,
    fix: '没有删除任何东西。它本身几乎不占空间。'
  })
} as const
