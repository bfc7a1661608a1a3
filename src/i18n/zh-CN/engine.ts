import { lxd } from './engines/lxd.ts'
import { vagrant } from './engines/vagrant.ts'
import { workspace } from './workspace.ts'

export const engine = {
  steps: {
    'install-packages': '正在安装软件包',
    'start-daemon': '正在启动引擎',
    'create-pool': '正在创建存储池',
    'public-mirror': '本机没有 Debian 镜像站，改用公共镜像站',
    'bootstrap-image': '正在构建控制节点镜像',
    'collect-archive': '正在收集离线软件包',
    'import-image': '正在导入镜像',
    'make-box': '正在制作虚拟机的 box',
    'add-box': '正在把 box 添加到 Vagrant',
    'prepare-template': '正在准备模板',
    'create-networks': '正在创建网络',
    'create-controllers': '正在创建控制节点',
    'start-controllers': '正在启动控制节点',
    'wait-for-controllers': '正在等待控制节点就绪',
    'stop-controllers': '正在停止控制节点',
    remove: '正在删除',
    freeze: '正在冻结控制节点',
    'save-snapshot': '正在保存快照',
    thaw: '正在解冻控制节点',
    'restore-snapshot': '正在恢复快照',
    'verify-identity': '正在核对每台机器的身份',
    'wait-for-start': '正在等待启动中的服务完成启动',
    'wait-for-services': '正在等待服务恢复健康',
    rebuild: '正在重建控制节点',
    'wait-for-fencing': '正在等待 Pacemaker 隔离旧的控制节点',
    'delete-snapshot': '正在删除快照',
    'drop-memory': '正在缩小未打开的工作区的快照',
    'list-packages': '正在下载本实验所需的软件包列表',
    'fetch-packages': '正在下载本实验的软件包，只需一次',
    'copy-packages': '正在把软件包复制到控制节点',
    'run-checks': '正在运行检查',
    'run-experiments': '正在运行故障测试',
    'wait-for-host': '正在等待本机恢复正常',
    'check-again': '正在再次查看刚刚改动过的部分',
    recover: '正在处理上次中断的操作',
    feedback: '正在生成反馈',
    regrade: '正在给提交评分'
  },
  states: { running: '运行中', stopped: '已停止', frozen: '已冻结', absent: '不存在', unknown: '状态未知' },
  setup: { lxd: lxd.setup, incus: lxd.setup, vagrant: vagrant.setup },
  administratorPrompt: {
    add: 'Windows 可能马上会请求管理员权限：VirtualBox 要添加一块网卡，本机通过它访问控制节点。请选择“是”。如果一直没有动静，请在任务栏里找这个提示。',
    remove:
      'Windows 可能马上会请求管理员权限：VirtualBox 要删除控制节点所用的网卡。请选择“是”。如果一直没有动静，请在任务栏里找这个提示。'
  },
  belongings: {
    controller: '控制节点',
    network: '网络',
    template: '模板',
    image: '镜像',
    archive: '离线软件包',
    pool: '存储池',
    project: '项目'
  }
} as const

export const engineErrors = {
  'engine-not-running': (_: object) => ({
    message: '本机上的引擎没有运行，或者尚未安装。',
    fix: '请运行：quorate doctor --fix'
  }),
  'engine-permission': (_: object) => ({
    message: '引擎拒绝了当前用户：它的套接字只对 root 和所属用户组的成员开放。',
    fix: '请运行 quorate doctor --fix，它会把你加入该组。然后再运行一次。'
  }),
  'engine-lost': (p: { detail: string }) => ({
    message: `与引擎的连接中途断开（${p.detail}）：引擎被停止或重启了。`,
    fix: '请运行：quorate doctor --fix。下一条命令会完成或撤销刚才进行到一半的操作。'
  }),
  'engine-busy': (_: object) => ({
    message: '引擎在运行，但没有及时应答。它可能还在启动，或者本机非常忙。',
    fix: '请稍等片刻再试。不会丢失任何内容。如果你用 Ctrl-Z 挂起了某条命令，请用 fg 恢复它：挂起的命令可能阻塞引擎。'
  }),
  'engine-full': (p: { deletable?: readonly string[] }) => ({
    message: '引擎的存储池已满，或者你在班级中的快照数量已达上限。',
    fix: p.deletable?.length
      ? workspace.toDelete(p.deletable)
      : '请删除不再需要的快照（quorate snapshot list，quorate snapshot delete 名称），然后重试。'
  }),
  'engine-refused': (p: { detail: string }) => ({
    message: `引擎拒绝了请求：${p.detail.replace(/\.?\s*$/, '。')}`,
    fix: '请重试一次；如果仍被拒绝，请运行：quorate doctor'
  }),
  'engine-stray-snapshot': (p: { name: string; folder: string }) => ({
    message: `引擎无法删除 ${p.name}：一次失败的快照在存储池中留下了数据。`,
    fix: `请在引擎所在的机器上运行下面的命令，然后重试：sudo sh -c 'btrfs subvolume delete ${p.folder}/*'`
  }),
  'controller-state-unknown': (p: { node: string }) => ({
    message: `引擎无法确定 ${p.node} 是否在运行：监视它的进程没有应答。它可能仍在运行。`,
    fix: '机器繁忙时会暂时出现这种情况：请稍等片刻，用 quorate status 查看，再重试一次。'
  }),
  'machine-not-ours': (p: { name: string }) => ({
    message: `存在一台名为 ${p.name} 的机器，但它不是由本实验环境创建的。`,
    fix: '没有做任何改动。请删除或重命名那台机器，或者重建实验环境：quorate destroy，然后 quorate up。'
  }),
  ...vagrant.errors
} as const
