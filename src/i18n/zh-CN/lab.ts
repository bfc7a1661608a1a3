import { classifyStateFile } from '../state-files.ts'
import { check } from './check.ts'
import { otherWays } from './downloads.ts'

const meant = (name: string | undefined): string => (name === undefined ? '' : `你是不是要找 ${name}？`)

export const lab = {
  steps: { 'wait-for-checks': '等待各项检查通过', 'wait-for-image': '等待另一个 Quorate 准备镜像' },
  restarted: (p: { failed: string; snapshot: string }) =>
    `控制节点运行期间，本机重启过或断过电。${
      p.failed === ''
        ? '它们已经重新启动，没有服务失败。如果某个集群没有重新组成，可以回到最近的快照'
        : `它们已经重新启动，但这些服务没有恢复：${p.failed}。请像对待真正的断电那样修复，或者回到最近的快照`
    }：quorate snapshot restore ${p.snapshot}`,
  notPrepared: (nodes: string) =>
    `Quorate 未能在 ${nodes} 上完成没有 KVM 时所需的设置，隔离设备可能无法启动。要重试：quorate up`,
  notBack: (services: string) =>
    `这些服务在实验环境停止前正在运行，现在还没有恢复：${services}。只有设为开机启动的服务才会自行启动。查看原因：quorate check。要回滚：quorate reset`,
  overloaded: '本机负载过高，控制节点应答迟缓。请关闭其他程序，或稍等片刻。',
  overloadedInUi: '本机负载过高。? 表示这项检查可能只是因此才没有通过。',
  doubtful: '这项检查之前通过了。现在没有通过，可能只是因为本机负载过高。',
  notStartedAgain: '控制节点运行期间，本机重启过或断过电。要让它们恢复运行：quorate up',
  slept: (minutes: number) =>
    `本机休眠了 ${minutes} 分钟。集群可能需要一分钟才能重新组成；如果没有恢复，请恢复一个快照。`,
  progressUnreadable: (reason: string) => `无法读取你的学习进度，因此课程不显示进度。${reason}`
} as const

const refusals: Readonly<Record<string, string>> = {
  EACCES: '当前用户没有权限',
  EPERM: '当前用户没有权限',
  EROFS: '文件系统是只读的',
  ENOSPC: '磁盘已满',
  EDQUOT: '当前用户的磁盘配额已用完',
  ENOTDIR: '路径中有一段是文件，而不是目录',
  EEXIST: '路径中有一段是文件，而不是目录',
  ENOENT: '目录不存在，也无法创建',
  ENAMETOOLONG: '名称太长',
  EMFILE: '打开的文件太多（ulimit -n）',
  ENFILE: '本机打开的文件太多'
}

export const reasonIn = (detail: string): string => refusals[/\bE[A-Z]+\b/.exec(detail)?.[0] ?? ''] ?? detail

const isFull = (detail: string): boolean => /\b(?:ENOSPC|EDQUOT)\b/.test(detail)

export const labErrors = {
  'file-unreadable': (p: { path: string; detail: string }) => ({
    message: `无法读取 ${p.path}：${reasonIn(p.detail)}。`,
    fix: '请让当前用户能够读取该文件，或者换一个目录：export QUORATE_HOME=/目录的路径'
  }),
  'state-unwritable': (p: { path: string; detail: string }) => ({
    message: `无法写入 ${p.path}：${reasonIn(p.detail)}。Quorate 把你的学习记录保存在那里。`,
    fix: `${isFull(p.detail) ? '请在该磁盘上腾出空间，或者选择另一块磁盘上的目录' : '请选择一个你可以写入的目录'}：export QUORATE_HOME=/目录的路径`
  }),
  'system-refused': (p: { path: string | undefined; detail: string }) => ({
    message: `本机不允许 Quorate 使用${p.path === undefined ? '它需要的一个文件' : ` ${p.path}`}：${reasonIn(p.detail)}。`,
    fix: isFull(p.detail) ? '请在该磁盘上腾出空间，然后重试。' : '请解决这个问题，然后重试。'
  }),
  'file-damaged': (p: { path: string }) => ({
    message: `${p.path} 的内容不是 Quorate 写入的样子：它被编辑过或已损坏。`,
    fix: {
      manifest: '请把该文件移走，然后运行：quorate up。它会找到你的控制节点，并询问是否接管。你的得分和答案都会保留。',
      key: '请从备份中取回密钥：quorate import FILE。如果没有备份，请删除该文件，并告诉教师你的提交文件换了密钥。你的得分会保留。',
      choice: '请删除该文件，然后重新选择课程或镜像源。你的成果会保留。',
      note: '请删除该文件，然后重新运行命令。它不包含你的任何成果。',
      other: '请不要删除该文件。请改正它，或从本机的备份中放回一份副本。'
    }[classifyStateFile(p.path)]
  }),
  'progress-lost': (p: { path: string; lab: string | undefined }) => ({
    message: `${p.path} 是空的、已损坏或不存在，它的备用副本也是如此。你的得分依赖这个文件。`,
    fix: `请从最新的备份或提交文件中找回它：quorate import FILE。${
      p.lab === undefined
        ? '如果没有这样的文件，请改正或删去损坏的那一行。'
        : `如果没有这样的文件，可以保留控制节点和所有仍可读取的内容：先运行 quorate up --adopt ${p.lab}，再运行 quorate check --all`
    }`
  }),
  'home-copied': (p: { folder: string; original: string; manifest: string }) => ({
    message: `${p.folder} 是 ${p.original} 的副本，控制节点属于原目录。`,
    fix: `请在原目录中工作。如果只想使用这个副本，请把原目录移走。如果要给这个副本新建控制节点，请删除 ${p.manifest}，然后运行：quorate up`
  }),
  'journal-too-long': (p: { path: string; megabytes: number }) => ({
    message: `没有提交任何内容：${p.path} 超过了 ${p.megabytes} MB 的上限，教师将无法打开提交文件。`,
    fix: '请不要删减该文件。请教师在这台机器上为你评分：quorate grade'
  }),
  'submission-refused': (p: { why: string }) => ({
    message: `没有提交任何内容，因为教师将无法打开这份提交文件（${p.why}）。`,
    fix: '请每次少提交几个实验：quorate submit LAB。如果仍然失败，请教师在这台机器上为你评分：quorate grade'
  }),
  'lab-busy': (p: { pid: number; command: string; since: string; holder?: 'grade' | 'ui' | 'this-process' }) =>
    ({
      grade: {
        message: `正在评分（进程号 ${p.pid}）。评分结束时会回滚，你的改动会丢失，所以 shell 和检查暂时锁定。`,
        fix: '请等评分完成。'
      },
      ui: {
        message: `Quorate 已经在另一个终端中打开（进程号 ${p.pid}）。`,
        fix: `请在那个终端中继续，或者在那里按 q 退出。如果找不到那个终端，请运行：kill ${p.pid}`
      },
      'this-process': { message: 'Quorate 还在操作实验环境。', fix: '请等它完成后再试。' },
      other: {
        message: `另一个 Quorate 正在操作这个实验环境：“${p.command}”，进程号 ${p.pid}，开始于 ${p.since}。`,
        fix: '请等它完成，或者结束该进程；它没有做完的事会由下一条命令处理。'
      }
    })[p.holder ?? 'other'],
  'lab-absent': (_: object) => ({ message: '实验环境还没有创建。', fix: '请运行：quorate up' }),
  'lab-broken-off': (p: { name: string }) => ({
    message: `删除实验环境时被中断，还剩下 ${p.name}。`,
    fix: '请运行：quorate destroy'
  }),
  'lab-elsewhere': (p: { engine: string; asked: string }) => ({
    message: `这个目录中的实验环境运行在 ${p.engine} 上，而不是 ${p.asked}。`,
    fix: `请去掉 --engine，或者换一个目录：QUORATE_HOME=… quorate --engine ${p.asked} up`
  }),
  'lab-otherwise': (p: { option: string; has: string; asked: string }) => ({
    message: `实验环境已经存在，它的 ${p.option} 是 ${p.has}，而不是 ${p.asked}。`,
    fix: `请去掉 ${p.option}，或者先删除实验环境：quorate destroy`
  }),
  'size-of-containers': (p: { size: string }) => ({
    message: `容器形式的控制节点共用本机的内存和处理器，各自没有固定的配置，因此 --size ${p.size} 不起任何作用。`,
    fix: '请去掉 --size，或者改用虚拟机：quorate --engine vagrant up --size full'
  }),
  'box-of-containers': (_: object) => ({
    message: 'box 用于虚拟机，而这些控制节点是容器。',
    fix: '请去掉 --box，或者改用虚拟机：quorate --engine vagrant up --box 文件'
  }),
  'box-too-late': (_: object) => ({
    message: '控制节点已经存在，换一个 box 不会改变它们。',
    fix: '请去掉 --box，或者先删除实验环境：quorate destroy'
  }),
  'prefix-invalid': (p: { prefix: string }) => ({
    message: `${p.prefix} 不能用作实验网络的前缀。`,
    fix: '请给出私有网络的前两段数字，从 10.0 到 10.255，例如 10.78。'
  }),
  'prefix-taken': (p: { prefix: string; by: string | undefined; free: string }) => ({
    message: `本机已经在使用以 ${p.prefix} 开头的地址（${p.by ?? '正在创建的另一个实验环境'}）。`,
    fix: `请换一个前缀：quorate up --prefix ${p.free}`
  }),
  'controllers-gone': (p: { nodes: string }) => ({
    message: `${p.nodes} 已被人从引擎中删除，它的快照也随之消失。`,
    fix: '这个实验环境无法再恢复完整。请重建：quorate destroy，然后 quorate up。你的进度会保留。'
  }),
  'controllers-not-running': (p: { nodes: string }) => ({
    message: `以下控制节点没有运行：${p.nodes}。`,
    fix: '请运行：quorate up'
  }),
  'controllers-not-up-yet': (p: { nodes: string }) => ({
    message: `以下新建的控制节点还没有启动完，或者缺少地址。它们的状态、地址和未就绪的单元：${p.nodes}。`,
    fix: '如果没有单元失败，说明机器较慢：请重试，会从中断处继续。否则请重新创建：先运行 quorate destroy，再运行 quorate up。如果仍然不行：quorate doctor --report'
  }),
  'controller-silent': (p: { node: string }) => ({
    message: `${p.node} 在运行，但没有回应。`,
    fix: `请进去看看：quorate shell ${p.node}。要重新开机：quorate down，然后 quorate up。要回滚：quorate reset`
  }),
  'rebuild-others-down': (p: { node: string; nodes: string }) => ({
    message: `还有其他控制节点没有运行（${p.nodes}），不能重建 ${p.node}：集群会失去多数。`,
    fix: '请用 quorate up 启动所有控制节点，等集群重新组成后再运行这条命令。'
  }),
  'rebuild-incomplete': (p: { node: string; detail: string }) => ({
    message: `${p.node} 已重建，但随后的设置失败了（${p.detail}）。`,
    fix: `请确认它的磁盘还有空间，然后运行：quorate rebuild ${p.node}`
  }),
  'snapshot-name': (p: { name: string }) => ({
    message: `“${p.name}”不能用作快照名称。`,
    fix: '请使用 1 到 63 个字母（包括汉字）、数字、点、下划线和连字符，并以字母或数字开头。'
  }),
  'snapshot-exists': (p: { name: string }) => ({
    message: `名为 ${p.name} 的快照已经存在。`,
    fix: `请换一个名称，或者先删除它：quorate snapshot delete ${p.name}`
  }),
  'snapshot-unknown': (p: { name: string; nearest: string | undefined }) => ({
    message: `没有名为“${p.name}”的快照。${meant(p.nearest)}`,
    fix: '列出所有快照：quorate snapshot list'
  }),
  'snapshot-wrong-machine': (p: { node: string; expected: string; observed: string }) => ({
    message: `恢复之后，${p.node} 不是当初保存的那台机器：应为 ${p.expected}，实际是 ${p.observed}。`,
    fix: '请不要继续使用这个实验环境。请再恢复一次，或者重建：quorate destroy，然后 quorate up。'
  }),
  'host-trouble': (p: { trouble: keyof typeof check.experiment.troubles }) => ({
    message: `每次尝试都受到干扰（${check.experiment.troubles[p.trouble]}），因此没有结论。原因不在你的集群。`,
    fix: '请运行 `quorate doctor` 和 `quorate status`，解决它们指出的问题，再重新执行命令。'
  }),
  'nothing-to-resume': (_p: object) => ({
    message: '这些实验没有可以继续的提交：没有提交被中断，或者它的快照已被删除。',
    fix: '请去掉 --resume，重新提交。'
  }),
  'services-not-back': (p: { services: string }) => ({
    message: `快照已经恢复，但保存时正在运行的这些服务没有恢复运行：${p.services}。`,
    fix: '请查看其中一个：quorate exec 节点 -- systemctl status 服务名。也可以恢复更早的快照：quorate snapshot list'
  }),
  'lab-unknown': (p: { id: string; nearest: string | undefined }) => ({
    message: `这门课程中没有实验“${p.id}”。${meant(p.nearest)}`,
    fix:
      p.nearest === undefined
        ? '列出所有实验：quorate labs。查看所有命令：quorate --help'
        : '列出所有实验：quorate labs'
  }),
  'check-unknown': (p: { lab: string; id: string; nearest: string | undefined; known: string }) => ({
    message: `实验 ${p.lab} 中没有检查“${p.id}”。${meant(p.nearest)}`,
    fix: p.known === '' ? `它只有题目：quorate quiz ${p.lab}` : `它的检查有：${p.known}。`
  }),
  'only-one-lab': (_: object) => ({
    message: '--only 指定的是一个实验中的一项检查，但你给出了多个实验。',
    fix: '请只指定一个实验：quorate check 实验 --only 检查'
  }),
  'task-unknown': (p: { lab: string; id: string; nearest: string | undefined; known: string }) => ({
    message: `实验 ${p.lab} 中没有任务“${p.id}”。${meant(p.nearest)}`,
    fix: `它的任务有：${p.known}。`
  }),
  'lab-packages-need-apt': (p: { program: string }) => ({
    message: `本实验需要额外的软件包，但本机没有下载它们所需的 ${p.program}。`,
    fix: '在 Debian 或 Ubuntu 上，请以 root 身份运行：apt-get install apt-utils debian-archive-keyring。在其他系统上请使用虚拟机，它们会自己下载：quorate --engine vagrant'
  }),
  'lab-packages-need-mirror': () => ({
    message: '这个实验还需要其他软件包，但本机没有可供下载的 Debian 镜像站。',
    fix: '请先指定一次镜像站，再重新执行命令：quorate --mirror 网址。Debian 的镜像站列表见 https://www.debian.org/mirror/list'
  }),
  'lab-packages-not-fetched': (p: { detail: string }) => ({
    message: `无法下载本实验的软件包（${p.detail}）。`,
    fix: `这一步需要联网一次。请再试一次，已下载的软件包会保留。${otherWays}`
  }),
  'lab-packages-not-copied': (p: { node: string; detail: string }) => ({
    message: `无法把本实验的软件包复制到 ${p.node}（${p.detail}）。`,
    fix: '请确认它的磁盘还有空间、`apt-get update` 能够成功，然后再试。'
  }),
  'lab-no-room': (p: { lab: string; kind: 'memory' | 'disk'; node: string; needed: number; free: number }) => ({
    message: `${p.lab} 的服务在${p.node ? ` ${p.node} ` : '实验主机'}上需要 ${p.needed} MB ${p.kind === 'disk' ? '磁盘空间' : '内存'}，那里只剩 ${p.free} MB。`,
    fix: `没有安装任何东西。请${p.kind === 'disk' ? '删除不再需要的文件或快照' : '结束那里不需要的程序'}，然后再试。${p.kind === 'memory' && !p.node ? '如果使用 WSL 或 Lima，`quorate doctor` 会说明如何给虚拟机更多内存。' : ''}`
  }),
  'script-too-slow': (p: { script: string; node: string }) => ({
    message: `${p.script} 在 ${p.node} 上用时过长：它一直在等某个服务，最后放弃了。`,
    fix: '如果本机很忙，请关闭其他程序后再试。否则请查看哪里有问题：quorate check'
  }),
  'script-failed': (p: { script: string; node: string; exitCode: number; detail: string }) => ({
    message: `${p.script} 在 ${p.node} 上失败，退出码 ${p.exitCode}：${p.detail}`,
    fix: '请到控制节点上查看，或者回滚后再试：quorate reset'
  })
} as const
