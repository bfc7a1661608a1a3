import type { Damage, Wait } from '../subjects/controllers.ts'

type Words = (subjects: string, node: string) => string

/** These texts are short, because the live view shows them. */
const found: Record<Damage['kind'], Words> = {
  dpkg: (file) => `dpkg has lost ${file}`,
  packages: (names) => `packages removed: ${names}`,
  'apt-source': (folder) => `apt has lost its source ${folder}`,
  target: (target) => `boots into ${target}`,
  masked: (units) => `masked: ${units}`,
  fstab: (places) => `/etc/fstab cannot mount ${places}`,
  closed: (paths) => `services cannot read ${paths}`,
  address: (addresses) => `address missing: ${addresses}`,
  'host-name': (name) => `host name is ${name}`,
  hosts: (names) => `/etc/hosts lacks ${names}`,
  keys: (paths) => `ssh keys are open to others: ${paths}`,
  writable: (paths) => `everybody can write to ${paths}`,
  tmp: (folder) => `${folder} is missing or has wrong rights`,
  'login-shell': (shell) => `root's login shell is ${shell}`,
  'start-up': (places) => `${places} ends each shell`
}

const repairs: Record<Damage['kind'], Words> = {
  dpkg: () => 'That is the list of installed packages. Only a rollback brings it back.',
  packages: (names) => `Fetch them with \`quorate packages base\`. Then run there: apt install ${names}`,
  'apt-source': () => 'Copy /etc/apt/sources.list.d/quorate.sources from another controller, and run: apt update',
  target: () => 'Run there: systemctl set-default multi-user.target; reboot',
  masked: (units) => `Run there: systemctl unmask ${units}; reboot`,
  fstab: () => 'Correct or remove that line, and reboot. To see its error, run there: mount -a',
  closed: (paths) => `Run there: chmod 755 ${paths}`,
  address: () =>
    'Compare /etc/systemd/network with another controller. Then run there: systemctl restart systemd-networkd',
  'host-name': (_, node) => `The clusters know it by its name. Run there: hostnamectl set-hostname ${node}`,
  hosts: () => 'Copy the missing lines from another controller.',
  keys: (paths) => `ssh refuses such keys. Run there: chmod 600 ${paths}`,
  writable: (paths) => `Run there: chmod go-w ${paths}`,
  tmp: (folder) => `Run there: install -d -m 1777 ${folder}`,
  'login-shell': (_, node) => `Run: quorate exec ${node} -- usermod --shell /bin/bash root`,
  'start-up': (places, node) =>
    `Remove that line: quorate exec ${node} -- sed -i ${places.replace(/^(\S+):(\d+).*/, '$2d $1')}`
}

const waits: Record<Wait['on'], (names: string) => string> = {
  answer: () => 'no answer',
  power: () => 'still off',
  rescue: () => 'its boot has ended in the rescue mode',
  boot: (units) => (units === '' ? 'still booting' : `still starting ${units}`),
  address: (addresses) => `no address ${addresses}`,
  services: (services) => services
}

const listWaits = (all: readonly Wait[]): string =>
  all.map(({ node, on, names }) => `${node}: ${waits[on](names.join(', '))}`).join('; ')

const describe = ({ node, kind, subjects }: Damage) => ({
  message: `${node}: ${found[kind](subjects.join(' '), node)}.`,
  fix: repairs[kind](subjects.join(' '), node)
})

const listDamage = (all: readonly Damage[]): string =>
  all
    .map(describe)
    .map(({ message, fix }) => `${message}\n  ${fix}\n`)
    .join('')

const rollBack =
  'Roll back: quorate reset, or quorate snapshot restore NAME. If this machine has had an upgrade: quorate doctor'
const wayBack = 'To roll back instead: quorate reset, or quorate snapshot restore NAME'

/** These texts report damage to the base system of a controller, and long waits. */
export const accidents = {
  event: ({ node, kind, subjects }: Damage) => `${found[kind](subjects.join(' '), node)} (press u)`,
  damage: (all: readonly Damage[]) => `${listDamage(all)}${wayBack}`,
  waiting: (all: readonly Wait[]) => `Waiting for ${listWaits(all)}`,
  off: (node: string) => `${node} is switched off. Enter starts it.`,
  start: (node: string) => `${node} is switched off. Start it?`,
  hungUp: 'The shell was ended from outside, for example by a shutdown. Enter opens it again.',
  baseComplete: 'No running controller lacks a package of the base system.',
  baseFetched: (p: { node: string; names: string }) =>
    `The packages are on ${p.node}. Run there: apt install ${p.names}`
} as const

export const accidentErrors = {
  'controller-off': (p: { node: string }) => ({
    message: `${p.node} is switched off.`,
    fix: 'To start it: quorate up'
  }),
  'controllers-not-up': (p: { waits: readonly Wait[]; units: readonly string[]; damage: readonly Damage[] }) => ({
    message: `Not all controllers came up. ${listWaits(p.waits)}.${p.units.length > 0 ? ` Failed or late units: ${p.units.join('; ')}.` : ''}`,
    fix: p.waits.every(({ on }) => on === 'power' || on === 'answer')
      ? rollBack
      : `Look inside: quorate shell ${p.waits[0]?.node}\n${listDamage(p.damage)}${wayBack}`
  }),
  'controller-not-started': (p: { nodes: readonly string[]; detail: string }) => ({
    message: `${p.nodes.join(', ')} ${p.nodes.length === 1 ? 'does' : 'do'} not start. A file that the boot needs may be damaged. The engine says: ${p.detail.trim()}.`,
    fix: rollBack
  }),
  'desk-no-packages': (_: object) => ({
    message: 'A class has no network, so removed packages cannot be fetched.',
    fix: wayBack
  }),
  'shell-ends': (p: { node: string; damage: readonly Damage[] }) =>
    p.damage[0]
      ? describe(p.damage[0])
      : {
          message: `The shell on ${p.node} has ended at once. The usual cause is a line in /root/.bashrc, /root/.profile or /etc/profile.`,
          fix: `To see its last commands: quorate exec ${p.node} -- bash -lixc true. ${wayBack}`
        }
} as const
