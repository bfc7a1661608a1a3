/** These texts say why a user who is not root cannot build the controller image, and how to allow the build. */
const buildObstacles: Readonly<Record<string, { why: string; how: string }>> = {
  apparmor: {
    why: 'AppArmor forbids user namespaces to other users',
    how: 'allow them until this machine starts again: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0'
  },
  'no-ids': {
    why: 'you have no subordinate user and group ids',
    how: 'run: sudo usermod --add-subuids 100000-165535 --add-subgids 100000-165535 "$USER" (choose other numbers if /etc/subuid has these for somebody else).'
  },
  'old-unshare': {
    why: '`unshare` of this machine is older than util-linux 2.38',
    how: 'run that command as root.'
  }
}

const kernel = {
  why: 'this machine forbids user namespaces to other users',
  how: 'raise user.max_user_namespaces with sysctl.'
}

export const buildObstacle = (name: string): { message: string; fix: string } => {
  const { why, how } = buildObstacles[name] ?? kernel
  return {
    message: `Only root can build the controller image here: ${why}.`,
    fix: `Run: quorate doctor --fix, which builds it as root. For a class or a box, which you have to build yourself, ${how}`
  }
}
