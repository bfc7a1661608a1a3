import type { Damage, Wait } from '../subjects/controllers.ts'

type Words = (subjects: string, node: string) => string

const found: Record<Damage['kind'], Words> = {
  dpkg: (file) => `dpkg 丢失了 ${file}`,
  packages: (names) => `软件包被卸载：${names}`,
  'apt-source': (folder) => `apt 缺少软件源 ${folder}`,
  target: (target) => `默认启动到 ${target}`,
  masked: (units) => `单元被屏蔽：${units}`,
  fstab: (places) => `/etc/fstab 无法挂载 ${places}`,
  closed: (paths) => `服务无法读取 ${paths}`,
  address: (addresses) => `缺少地址 ${addresses}`,
  'host-name': (name) => `主机名是 ${name}`,
  hosts: (names) => `/etc/hosts 缺少 ${names}`,
  keys: (paths) => `其他用户可以访问 ssh 私钥 ${paths}`,
  writable: (paths) => `所有用户都可以写入 ${paths}`,
  tmp: (folder) => `${folder} 不存在或权限不对`,
  'login-shell': (shell) => `root 的登录 shell 是 ${shell}`,
  'start-up': (places) => `${places} 会让每个 shell 退出`
}

const repairs: Record<Damage['kind'], Words> = {
  dpkg: () => '这是已安装软件包的清单，只有回滚才能找回。',
  packages: (names) => `请用 \`quorate packages base\` 下载它们，然后在该节点上运行：apt install ${names}`,
  'apt-source': () => '请从另一个控制节点复制 /etc/apt/sources.list.d/quorate.sources，然后运行：apt update',
  target: () => '请在该节点上运行：systemctl set-default multi-user.target; reboot',
  masked: (units) => `请在该节点上运行：systemctl unmask ${units}; reboot`,
  fstab: () => '请改正或删除那一行，然后重启。要查看它的错误，请在该节点上运行：mount -a',
  closed: (paths) => `请在该节点上运行：chmod 755 ${paths}`,
  address: () =>
    '请对照另一个控制节点检查 /etc/systemd/network，然后在该节点上运行：systemctl restart systemd-networkd',
  'host-name': (_, node) => `集群靠主机名识别节点。请在该节点上运行：hostnamectl set-hostname ${node}`,
  hosts: () => '请从另一个控制节点复制缺少的行。',
  keys: (paths) => `ssh 会拒绝使用这样的私钥。请在该节点上运行：chmod 600 ${paths}`,
  writable: (paths) => `请在该节点上运行：chmod go-w ${paths}`,
  tmp: (folder) => `请在该节点上运行：install -d -m 1777 ${folder}`,
  'login-shell': (_, node) => `请运行：quorate exec ${node} -- usermod --shell /bin/bash root`,
  'start-up': (places, node) =>
    `请删除那一行：quorate exec ${node} -- sed -i ${places.replace(/^(\S+):(\d+).*/, '$2d $1')}`
}

const waits: Record<Wait['on'], (names: string) => string> = {
  answer: () => '没有回应',
  power: () => '仍未开机',
  rescue: () => '启动后进入了救援模式',
  boot: (units) => (units === '' ? '仍在启动' : `仍在启动 ${units}`),
  address: (addresses) => `没有地址 ${addresses}`,
  services: (services) => services
}

const listWaits = (all: readonly Wait[]): string =>
  all.map(({ node, on, names }) => `${node}：${waits[on](names.join('、'))}`).join('；')

const describe = ({ node, kind, subjects }: Damage) => ({
  message: `${node}：${found[kind](subjects.join(' '), node)}。`,
  fix: repairs[kind](subjects.join(' '), node)
})

const listDamage = (all: readonly Damage[]): string =>
  all
    .map(describe)
    .map(({ message, fix }) => `${message}\n  ${fix}\n`)
    .join('')

const rollBack = '请回滚：quorate reset，或 quorate snapshot restore 名称。如果本机刚升级过系统：quorate doctor'
const wayBack = '也可以回滚：quorate reset，或 quorate snapshot restore 名称'

export const accidents = {
  event: ({ node, kind, subjects }: Damage) => `${found[kind](subjects.join(' '), node)}（按 u）`,
  damage: (all: readonly Damage[]) => `${listDamage(all)}${wayBack}`,
  waiting: (all: readonly Wait[]) => `正在等待 ${listWaits(all)}`,
  off: (node: string) => `${node} 已关机。按 Enter 启动它。`,
  start: (node: string) => `${node} 已关机。要启动它吗？`,
  hungUp: 'shell 被外部原因结束，例如关机。按 Enter 重新打开。',
  baseComplete: '正在运行的控制节点都不缺少基础系统的软件包。',
  baseFetched: (p: { node: string; names: string }) =>
    `软件包已复制到 ${p.node}。请在该节点上运行：apt install ${p.names}`
} as const

export const accidentErrors = {
  'controller-off': (p: { node: string }) => ({ message: `${p.node} 已关机。`, fix: '要启动它：quorate up' }),
  'controllers-not-up': (p: { waits: readonly Wait[]; units: readonly string[]; damage: readonly Damage[] }) => ({
    message: `有控制节点没有就绪。${listWaits(p.waits)}。${p.units.length > 0 ? `失败或未就绪的单元：${p.units.join('；')}。` : ''}`,
    fix: p.waits.every(({ on }) => on === 'power' || on === 'answer')
      ? rollBack
      : `请进去看看：quorate shell ${p.waits[0]?.node}\n${listDamage(p.damage)}${wayBack}`
  }),
  'controller-not-started': (p: { nodes: readonly string[]; detail: string }) => ({
    message: `${p.nodes.join('、')} 无法启动。启动所需的文件可能已损坏。引擎的说明：${p.detail.trim()}。`,
    fix: rollBack
  }),
  'desk-no-packages': (_: object) => ({ message: '班级中没有网络，无法下载被卸载的软件包。', fix: wayBack }),
  'shell-ends': (p: { node: string; damage: readonly Damage[] }) =>
    p.damage[0]
      ? describe(p.damage[0])
      : {
          message: `${p.node} 上的 shell 一打开就退出了。原因通常是 /root/.bashrc、/root/.profile 或 /etc/profile 中的某一行。`,
          fix: `要查看它最后执行的命令：quorate exec ${p.node} -- bash -lixc true。${wayBack}`
        }
} as const
