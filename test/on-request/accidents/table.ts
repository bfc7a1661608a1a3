// Accidents on controller2, after the lab `memcached` is solved.

export interface Accident {
  readonly name: string
  readonly script: string
  /** It shows only after the next boot. */
  readonly reboots?: true
  /** The explanation that `up` gives. Without one, it has to work and warn of nothing. */
  readonly up?: RegExp
  readonly isUpRefused?: true
  /** The explanation that `check` gives. Without one, the lab has to pass. */
  readonly check?: RegExp
  /** A text on the screen of the lab. */
  readonly ui?: RegExp
  /** The text in the pane of the shell. Without one, there has to be a prompt. */
  readonly shell?: RegExp
}

const noAddress = {
  isUpRefused: true,
  check: /address missing: 10\.\d+\.0\.12/,
  ui: /no (?:management )?IP|cut/
} as const

/** For damage that leaves the lab working. */
const named = (text: RegExp) => ({ up: text, ui: text })

const hangingUnit = String.raw`[Service]\nType=oneshot\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target`

export const accidents: readonly Accident[] = [
  {
    name: 'a link that is down',
    script: 'ip link set eth0 down',
    ...noAddress,
    up: /Waiting for controller2: no address/
  },
  {
    name: 'a flushed address',
    script: 'ip address flush eth1',
    isUpRefused: true,
    up: /address missing: 10\.\d+\.1\.12/,
    ui: /no clust/
  },
  {
    name: 'deleted network files',
    script: 'rm /etc/systemd/network/*',
    reboots: true,
    ...noAddress,
    up: /Compare \/etc\/systemd\/network/
  },
  {
    name: 'a firewall that drops everything',
    script: `nft 'add table inet own; add chain inet own in { type filter hook input priority 0; policy drop; }'`,
    check: /firewall|packet filter|nft/i,
    ui: /hangs|✖/
  },
  { name: 'another host name', script: 'hostnamectl set-hostname mybox', ...named(/host name is mybox/) },
  {
    name: 'an overwritten hosts file',
    script: 'echo 127.0.0.1 localhost >/etc/hosts',
    ...named(/hosts lacks/),
    check: /cannot be resolved/
  },
  { name: 'a deleted machine id', script: 'rm /etc/machine-id' },
  {
    name: 'a missing disk in fstab',
    script: 'echo /dev/sdz1 /data ext4 defaults 0 2 >>/etc/fstab',
    reboots: true,
    isUpRefused: true,
    ...named(/fstab cannot mount/),
    check: /fstab cannot mount/
  },
  {
    name: 'a mistyped option in fstab',
    script: 'echo tmpfs /mnt tmpfs defautls 0 0 >>/etc/fstab',
    reboots: true,
    isUpRefused: true,
    up: /rescue mode.*fstab cannot mount \/mnt/s,
    check: /fstab cannot mount/,
    ui: /fstab cannot mount/
  },
  { name: 'chmod -R 777 /etc/ssh', script: 'chmod -R 777 /etc/ssh', ...named(/ssh keys are open/) },
  {
    name: 'chmod 700 /etc',
    script: 'chmod 700 /etc',
    reboots: true,
    isUpRefused: true,
    ...named(/cannot read \/etc/),
    check: /chmod 755 \/etc/
  },
  { name: 'chmod 755 /tmp', script: 'chmod 755 /tmp', ...named(/tmp is missing/) },
  {
    name: 'exit in .bashrc',
    script: 'echo exit >>/root/.bashrc',
    ...named(/\.bashrc:\d+ ends/),
    shell: /Remove that line/
  },
  { name: 'a failing exec in .profile', script: 'echo exec zsh >>/root/.profile', shell: /has ended at once/ },
  {
    name: 'a login shell that is not installed',
    script: 'usermod --shell /bin/zsh root',
    ...named(/login shell is/),
    shell: /usermod/
  },
  {
    name: 'apt remove iproute2 perl',
    script: 'apt-get remove -y iproute2 perl',
    ...named(/packages removed: iproute2/),
    check: /packages base/
  },
  {
    name: 'a removed systemd-sysv',
    script: 'dpkg --force-all --remove systemd-sysv',
    ...named(/packages removed: systemd/)
  },
  {
    name: 'a deleted init',
    script: 'rm /sbin/init',
    reboots: true,
    isUpRefused: true,
    up: /controller2 does not start/,
    check: /controller2/,
    ui: /off/,
    shell: /is switched off/
  },
  { name: 'deleted sources of apt', script: 'rm /etc/apt/sources.list.d/*', ...named(/apt has lost/) },
  {
    name: 'a deleted database of dpkg',
    script: 'rm -r /var/lib/dpkg',
    ...named(/dpkg has lost/)
  },
  {
    name: 'a masked network service',
    script: 'systemctl mask systemd-networkd',
    reboots: true,
    ...noAddress,
    up: /systemctl unmask systemd-networkd/
  },
  { name: 'a masked service of the lab', script: 'systemctl mask --now memcached', check: /masked/, ui: /stopped/ },
  {
    name: 'a boot into the rescue mode',
    script: 'systemctl set-default rescue.target',
    reboots: true,
    isUpRefused: true,
    ...named(/boots into rescue/),
    check: /set-default multi-user/
  },
  {
    name: 'a unit that never finishes its start',
    script: `printf '${hangingUnit}' >/etc/systemd/system/own.service; systemctl enable own`,
    reboots: true,
    isUpRefused: true,
    up: /Waiting for controller2: still starting own\.service/
  }
]
