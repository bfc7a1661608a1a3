import { finding } from './finding.ts'

/** These findings about the lab host concern no single engine. */
export const hostFindings = {
  'wsl.version': finding(
    () => ({ message: 'This is WSL 2.' }),
    () => ({
      message: 'This is WSL 1, which has no Linux kernel and cannot run containers.',
      fix: 'In PowerShell: wsl --update, then wsl --set-version NAME 2. The command wsl --list shows the name.'
    })
  ),
  'wsl.systemd': finding(
    () => ({ message: 'systemd runs in this distribution of WSL.' }),
    () => ({
      message: 'systemd does not run in this distribution of WSL, so the engine does not start with it.',
      fix: 'Write the lines [boot] and systemd=true into /etc/wsl.conf. Then, in PowerShell: wsl --shutdown'
    })
  ),
  'wsl.memory': finding(
    ({ detail }) => ({ message: `WSL has ${detail} of memory.` }),
    ({ detail }) => ({
      message: `WSL has ${detail} of memory, by default half of what the computer has. The labs from keystone on need 6 GB.`,
      fix: 'Write the lines [wsl2] and memory=6GB into the file .wslconfig in your Windows user folder. Then: quorate down, and in PowerShell: wsl --shutdown'
    })
  ),
  'wsl.stops': finding(
    () => ({ message: 'Quorate keeps WSL running while the controllers run.' }),
    () => ({
      message: 'WSL stops soon after its last window closes. For the controllers, that is a power cut.',
      fix: 'Run quorate down before you close the last window. Or start Quorate from Windows, where it keeps WSL running.'
    })
  ),
  'lima.memory': finding(
    ({ detail }) => ({ message: `The virtual machine has ${detail} of memory.` }),
    ({ detail }) => ({
      message: `The virtual machine has ${detail} of memory. The labs from keystone on need 6 GB.`,
      fix: 'Run: quorate vm stop, then: limactl edit --memory 6 quorate'
    })
  ),
  'lab.peers': finding(
    () => ({ message: 'The controllers reach one another with TCP and UDP, on both networks.' }),
    ({ detail }) => ({
      message: `The controllers do not reach one another: controller1 gets no answer from ${detail}.`,
      fix: 'If you did not cause that in a lab, the firewall of this machine drops their packets. These rules hold for all controllers, also after a restart. With ufw: sudo ufw route allow in on qr+ out on qr+. With firewalld: sudo firewall-cmd --permanent --zone=trusted --add-interface=qr+, then sudo firewall-cmd --reload. With Docker: run sudo systemctl edit docker, enter the lines [Service] and ExecStartPost=iptables -I FORWARD -i qr+ -o qr+ -j ACCEPT, and restart Docker. In WSL, all distributions share one network: put the rule into the distribution that has Docker or ufw.'
    })
  ),
  'lab.port': finding(
    ({ detail }) => ({ message: `The lab host has its port ${detail}.` }),
    ({ detail }) => ({
      message: `Another program listens on a port that the lab host needs: ${detail}. Checks that need this port get no verdict.`,
      fix: 'Give that program another port, or let it listen on one address instead of all. Quorate takes the port as soon as it is free. This command shows the program: sudo ss -lntup'
    })
  ),
  'lab.engine-port': finding(
    () => ({ message: 'The API of the engine leaves the port 8443 to the virtual BMC.' }),
    ({ detail }) => ({
      message: 'The API of the engine listens on the port 8443, which the virtual BMC needs. So fencing cannot work.',
      fix: `Move the API, and tell its clients the new port: ${detail} config set core.https_address=:8444`
    })
  ),
  'lab.local-network': finding(
    () => ({ message: 'This Mac reaches the controllers.' }),
    ({ detail }) => ({
      message: `This Mac does not reach controller1 at ${detail}. Drills and experiments need that connection.`,
      fix: 'If you did not cause that in a lab, your terminal probably lacks the permission "Local Network" of macOS. Open System Settings, Privacy & Security, Local Network, and switch on the program in which you run Quorate, such as iTerm or Visual Studio Code. Then restart that program, and run: quorate doctor'
    })
  ),
  'lab.host': finding(
    () => ({ message: 'The controllers reach the services of the lab host.' }),
    ({ detail }) => ({
      message:
        'A firewall keeps the controllers from pinging this machine, or from reaching its virtual BMC or its time source.',
      fix: `Let the network ${detail} ping this machine, and reach the TCP ports 8443 and 8911 to 8913 and the UDP port 1123. With ufw: sudo ufw allow from ${detail}. With firewalld: sudo firewall-cmd --permanent --zone=trusted --add-source=${detail}, then sudo firewall-cmd --reload. On Windows, open wf.msc and delete the inbound rules that block Node.js, because they win over all others. Then run as administrator: netsh advfirewall firewall add rule name=Quorate dir=in action=allow remoteip=${detail}`
    })
  )
} as const
