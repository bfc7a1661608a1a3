import { finding } from './finding.ts'

export const hostFindings = {
  'wsl.version': finding(
    () => ({ message: '这是 WSL 2。' }),
    () => ({
      message: '这是 WSL 1，它没有 Linux 内核，不能运行容器。',
      fix: '请在 PowerShell 中运行 wsl --update，再运行 wsl --set-version 名称 2。名称可用 wsl --list 查看。'
    })
  ),
  'wsl.systemd': finding(
    () => ({ message: '这个 WSL 发行版中运行着 systemd。' }),
    () => ({
      message: '这个 WSL 发行版中没有运行 systemd，所以引擎不会随它一起启动。',
      fix: '请在 /etc/wsl.conf 中写入 [boot] 和 systemd=true 两行，然后在 PowerShell 中运行：wsl --shutdown'
    })
  ),
  'wsl.memory': finding(
    ({ detail }) => ({ message: `WSL 有 ${detail} 内存。` }),
    ({ detail }) => ({
      message: `WSL 只有 ${detail} 内存，默认是整台电脑的一半。从 keystone 开始的实验需要 6 GB。`,
      fix: '请在 Windows 用户文件夹的 .wslconfig 文件中写入 [wsl2] 和 memory=6GB 两行。然后运行 quorate down，再在 PowerShell 中运行：wsl --shutdown'
    })
  ),
  'wsl.stops': finding(
    () => ({ message: '控制节点运行期间，Quorate 会让 WSL 保持运行。' }),
    () => ({
      message: '最后一个窗口关闭后不久，WSL 就会停止。对控制节点来说，这就是断电。',
      fix: '关闭最后一个窗口之前，请运行 quorate down。也可以从 Windows 启动 Quorate，那样它会让 WSL 保持运行。'
    })
  ),
  'lima.memory': finding(
    ({ detail }) => ({ message: `虚拟机有 ${detail} 内存。` }),
    ({ detail }) => ({
      message: `虚拟机只有 ${detail} 内存。从 keystone 开始的实验需要 6 GB。`,
      fix: '请先运行 quorate vm stop，再运行：limactl edit --memory 6 quorate'
    })
  ),
  'lab.peers': finding(
    () => ({ message: '控制节点之间在两个网络上都能用 TCP 和 UDP 互通。' }),
    ({ detail }) => ({
      message: `控制节点之间无法互通：controller1 得不到 ${detail} 的应答。`,
      fix: '如果不是你在实验中造成的，那就是本机的防火墙丢弃了它们的数据包。下列规则对所有实验环境都有效，重启后也不会失效。使用 ufw 时：sudo ufw route allow in on qr+ out on qr+。使用 firewalld 时：sudo firewall-cmd --permanent --zone=trusted --add-interface=qr+，然后 sudo firewall-cmd --reload。使用 Docker 时：运行 sudo systemctl edit docker，写入 [Service] 和 ExecStartPost=iptables -I FORWARD -i qr+ -o qr+ -j ACCEPT 两行，再重启 Docker。在 WSL 中，所有发行版共用一个网络：请把规则写进装有 Docker 或 ufw 的那个发行版。'
    })
  ),
  'lab.port': finding(
    ({ detail }) => ({ message: `实验主机可以使用端口 ${detail}。` }),
    ({ detail }) => ({
      message: `另一个程序占用了实验主机需要的端口：${detail}。需要该端口的检查不会有结论。`,
      fix: '请给那个程序换一个端口，或让它只监听一个地址而不是所有地址。端口一空出来，Quorate 就会使用它。这条命令可以显示该程序：sudo ss -lntup'
    })
  ),
  'lab.engine-port': finding(
    () => ({ message: '引擎的 API 没有占用虚拟 BMC 的端口 8443。' }),
    ({ detail }) => ({
      message: '引擎的 API 占用了虚拟 BMC 需要的端口 8443，因此隔离（fencing）无法工作。',
      fix: `请给 API 换一个端口，并把新端口告诉它的客户端：${detail} config set core.https_address=:8444`
    })
  ),
  'lab.local-network': finding(
    () => ({ message: '这台 Mac 可以连到控制节点。' }),
    ({ detail }) => ({
      message: `这台 Mac 连不上 controller1（${detail}），而故障演习和故障测试需要这个连接。`,
      fix: '如果这不是你在实验中造成的，多半是终端没有 macOS 的“本地网络”（Local Network）权限。请打开 系统设置 → 隐私与安全性 → 本地网络，为运行 Quorate 的程序（例如 iTerm 或 Visual Studio Code）打开开关。然后重新启动该程序，并运行：quorate doctor'
    })
  ),
  'lab.host': finding(
    () => ({ message: '控制节点可以连到实验主机的服务。' }),
    ({ detail }) => ({
      message: '防火墙使控制节点无法 ping 通本机，或者连不上本机的虚拟 BMC 或时间源。',
      fix: `请允许网段 ${detail} ping 本机，并访问 TCP 端口 8443、8911 至 8913 和 UDP 端口 1123。使用 ufw 时：sudo ufw allow from ${detail}。使用 firewalld 时：sudo firewall-cmd --permanent --zone=trusted --add-source=${detail}，然后 sudo firewall-cmd --reload。在 Windows 上，先打开 wf.msc，删除阻止 Node.js 的入站规则（它们优先于其他所有规则），再以管理员身份运行：netsh advfirewall firewall add rule name=Quorate dir=in action=allow remoteip=${detail}`
    })
  )
} as const
