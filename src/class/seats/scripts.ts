// These scripts make a desk and a gate from two copies of the controllers' template. Both can be repeated.

// The texts do not come from `loadMessages`, which would write commands as they are typed on the instructor's machine.
import { classes as en } from '../../i18n/en/class.ts'
import { classes as zhCN } from '../../i18n/zh-CN/class.ts'
import { deskHome, deskPackages, examService, inside } from '../names.ts'
import { untilBooted } from '../servers/containers.ts'

export const quorate = `${inside.program}/node ${inside.program}/dist/bin.js`

/** The script reads the settings of the gate from standard input. */
export const gateScript = `(umask 077; cat >${inside.gateSettings}.new)
cat >/etc/systemd/system/quorate-gate.service <<UNIT
[Unit]
Description=Gate between one desk and the engine
StartLimitIntervalSec=0
[Service]
Environment=HOME=/root
ExecStart=${quorate} class gate
Restart=always
[Install]
WantedBy=multi-user.target
UNIT
${untilBooted}
mkdir -p ${inside.gateFolder}; chmod 755 ${inside.gateFolder}
systemctl enable --quiet quorate-gate
if ! cmp -s ${inside.gateSettings}.new ${inside.gateSettings} || ! systemctl is-active --quiet quorate-gate; then
  mv ${inside.gateSettings}.new ${inside.gateSettings}
  systemctl restart quorate-gate
fi
rm -f ${inside.gateSettings}.new; sync`

const welcomeOnOwnDesk = `cat >/etc/profile.d/quorate-desk.sh <<'PROFILE'
export LANG="\${LANG:-C.UTF-8}" PROMPT_COMMAND='history -a' HISTTIMEFORMAT=
if [ -n "\${SSH_TTY:-}" ] && [ -z "\${TMUX:-}" ] && [ -n "\${PS1:-}" ] && [ ! -e ~/.no-tmux ]; then
  sh ${inside.session} ssh && exit
fi
[ ! ${deskHome.messages} -nt ${deskHome.messagesRead} ] || printf '%s\\n' '${en.desk.unread}' '${zhCN.desk.unread}'
PROFILE
cat >/etc/motd <<'TEXT'
${en.desk.welcome}
${zhCN.desk.welcome}
TEXT
cat >/etc/quorate-session-open <<'TEXT'
${en.desk.openElsewhere}
${zhCN.desk.openElsewhere}
TEXT`

/** sshd runs the forced command for every login, also for file transfers and for a login from a controller. */
const lockExamDesk = `cat >/etc/ssh/sshd_config.d/00-exam.conf <<'SETTINGS'
ForceCommand sh ${inside.session} exam
DisableForwarding yes
PermitTunnel no
PermitUserRC no
SETTINGS
cat >/etc/systemd/system/${examService}.service <<'UNIT'
[Unit]
Description=Ends the exam of this desk on time
StartLimitIntervalSec=0
[Service]
Environment=HOME=/root
ExecStart=${inside.command} class keep-time
Restart=always
RestartSec=1
[Install]
WantedBy=multi-user.target
UNIT
: >/etc/motd
cat >/etc/quorate-exam-only <<'TEXT'
${en.desk.examOnly}
${zhCN.desk.examOnly}
TEXT
cat >/etc/quorate-exam-language <<'TEXT'
${en.desk.examLanguage}
${zhCN.desk.examLanguage}
TEXT
cat >/etc/quorate-exam-wait <<'TEXT'
${en.desk.examWait}
${zhCN.desk.examWait}
TEXT
cat >/etc/quorate-session-open <<'TEXT'
${en.desk.examElsewhere}
${zhCN.desk.examElsewhere}
TEXT`

/**
 * The script reads three lines: the learner's password, the learner's public key, and the private key that the desk had
 * before. It prints the desk's private key and its fingerprint.
 */
export const buildDeskScript = (isForExam: boolean): string => `read -r password; read -r public; read -r secret
${isForExam ? lockExamDesk : welcomeOnOwnDesk}
cat >${inside.command} <<'COMMAND'
#!/bin/sh
QUORATE_GATE=${inside.gateSocket} ${isForExam ? 'QUORATE_EXAM_DESK=1 PAGER= ' : ''}exec ${quorate} "$@"
COMMAND
chmod 755 ${inside.command}
if ! command -v tmux >/dev/null; then
  packages=$(mktemp -d); tar --extract --file ${inside.program}/${deskPackages} --directory $packages
  dpkg --install $packages/*.deb >&2; rm -r $packages
fi
key=/etc/ssh/ssh_host_ed25519_key
if [ -n "$secret" ]; then
  (umask 077; printf %s "$secret" | base64 -d >$key.new)
  if ssh-keygen -y -P '' -f $key.new >$key.new.pub; then mv $key.new $key; mv $key.new.pub $key.pub; fi
fi
[ -s $key ] || ssh-keygen -q -t ed25519 -N '' -C desk -f $key
settings=/etc/ssh/sshd_config.d/00-desk.conf
# A connection that is lost ends within a minute. Its screen stays in tmux.
printf '%s\\n' 'PasswordAuthentication yes' 'PermitRootLogin yes' 'ClientAliveInterval 15' >$settings
echo 'AuthorizedKeysFile .ssh/authorized_keys /etc/ssh/roster_keys' >>$settings
# All connections come from the engine's proxy: a penalty for one would lock out the learner. Debian 12 has none.
mkdir -p /run/sshd
! /usr/sbin/sshd -t -o PerSourcePenalties=no 2>/dev/null || echo 'PerSourcePenalties no' >>$settings
${untilBooted}
# A reload fails where systemd holds the socket. Open sessions outlive a restart.
systemctl try-restart ssh
# Last, so that nobody can log in under the settings that sshd had before.
echo "root:$password" | chpasswd
printf '%s\\n' "$public" >/etc/ssh/roster_keys
sync; base64 -w 0 $key; echo; ssh-keygen -l -f $key.pub`

/** This shell text waits until the gate of a desk listens. */
export const untilGateListens = `until socat -u /dev/null UNIX-CONNECT:${inside.gateSocket} 2>/dev/null; do sleep 0.3; done`
