import { type FailedSelfTest, switchOffCommand } from '../../en/engines/self-test.ts'
import { orInVm } from '../vm.ts'

const parts = {
  boot: '它没有完成启动',
  journal: '它的日志不能工作',
  network: '它没有获得网络地址',
  sandbox: '带沙箱的服务无法启动或停止',
  filter: '它的包过滤不能工作',
  frames: '它无法过滤 ARP 或整个以太网帧'
} as const

const load = (module: string): string =>
  `内核缺少模块 ${module}。请运行：sudo modprobe ${module}（如果刚升级过内核，请先重启本机）。然后重新运行同一条命令。`

const switchOff = `原因是 AppArmor 的一个开关。它禁止所有用户的程序自行切换 AppArmor 配置，因此关闭它会降低整台机器的防护。如果你可以接受，请在那台机器上运行 \`${switchOffCommand}\`，然后重新运行同一条命令。`

export const apparmorSwitch = (p: { server?: string }): { message: string; fix: string } => ({
  message: `${p.server === undefined ? '本机' : `服务器 ${p.server} `}的 AppArmor 禁止容器内的进程互相发送信号，因此容器里的 systemd 会卡住。`,
  fix: p.server === undefined ? `${switchOff}在此之前请先停止控制节点：quorate down` : switchOff
})

export const switchedOnLater = {
  message:
    'AppArmor 对切换配置的限制已打开，而模板自检时没有发现它的影响。如果它是后来随系统升级打开的，控制节点会在启动时卡住。',
  fix: `只要控制节点能启动就无需处理。否则：${switchOff}`
}

const mends = {
  apparmor: orInVm(switchOff),
  nf_tables: load('nf_tables'),
  kernel: orInVm(
    '内核缺少 nftables 的 arp 和 netdev 两个协议族。在 WSL 中，请在 PowerShell 里运行 wsl --update；在其他系统上，请用发行版的标准内核启动。然后重新运行同一条命令。'
  ),
  veth: load('veth'),
  wait: '没有单元失败，可能只是本机负载太高。请重新运行同一条命令。',
  unknown: orInVm('请报告这个问题，并附上这条命令的输出：quorate doctor --report')
} as const

export const templateNotWorking = ({
  failures,
  units,
  denials,
  mend
}: FailedSelfTest): { message: string; fix: string } => ({
  message: [
    '控制节点模板在本机上不能正常工作。',
    failures.map(({ part, detail }) => `${parts[part]}${detail && `（${detail}）`}。`).join(''),
    ...(units.length > 0 ? [`单元：${units.join('、')}。`] : []),
    ...(denials?.length ? [`AppArmor 拒绝了：${denials.join('；')}。`] : []),
    ...(denials ? [] : ['在引擎所在的机器上，root 可以用 `dmesg | grep DENIED` 查看 AppArmor 拒绝了什么。'])
  ].join(''),
  fix: mends[mend] ?? mends.unknown
})
