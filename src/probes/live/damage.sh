#!/bin/sh
# Prints a line "KIND SUBJECT" for each damage to the base system of a controller. The checks of a lab take that system for granted.
# Usage: damage.sh HOST-NAME ADDRESSES CONTROLLERS PACKAGES

for file in /proc/sys/kernel/hostname /etc/hostname; do
  name=
  read -r name <"$file"
  [ "$name" = "$1" ] || { echo "host-name ${name:-localhost}" && break; }
done

# A controller that is booting or shutting down has no addresses, and rightly so.
own=$(hostname -I) && for address in $2; do
  case " $own " in *" $address "*) continue ;; esac
  case $(systemctl is-system-running) in running | degraded | maintenance) echo "address $address" ;; esac
done

names=
while read -r line || [ -n "$line" ]; do names="$names ${line%%#*}"; done </etc/hosts
for name in $3; do
  case "$names " in *[[:space:]]"$name"[[:space:]]*) ;; *) echo "hosts $name" ;; esac
done

# dpkg deletes this file when it removes a package. Asking dpkg itself would cost more than this whole script.
for package in $4; do
  [ -s /var/lib/dpkg/status ] || { echo 'dpkg /var/lib/dpkg/status' && break; }
  [ -e "/var/lib/dpkg/info/$package.md5sums" ] || dpkg-query --status "$package" | grep -q '^Status: .* installed' || echo "packages $package"
done
grep -qrs '^[^#]*file:/srv/packages\( \|$\)' /etc/apt/sources.list.d || echo 'apt-source /srv/packages'

for unit in systemd-networkd.service systemd-journald.service dbus.service dbus.socket ssh.service ssh.socket; do
  [ ! -c "/etc/systemd/system/$unit" ] || echo "masked $unit"
done
if [ -L /etc/systemd/system/default.target ]; then
  target=$(readlink /etc/systemd/system/default.target)
  case $target in *multi-user.target | *graphical.target) ;; *) echo "target ${target##*/}" ;; esac
fi

# findmnt prints a mount point, and below it the errors of that line.
if grep -qs '^[^#]' /etc/fstab; then
  LC_ALL=C findmnt --verify | awk '/^[^ ]/ { place = $1 } /^ +\[E\]/ { print "fstab " place }'
  systemctl show --state=failed --property=Where --value '*.mount' | while read -r place; do
    if [ -n "$place" ] && grep -qwF "$place" /etc/fstab; then echo "fstab $place"; fi
  done
fi

find /etc/ssh/ssh_host_*_key /root/.ssh/id_ed25519 -maxdepth 0 -type f -perm /077 -printf 'keys %p\n'
find / /etc /etc/ssh /root /root/.ssh /usr /var -maxdepth 0 -type d -perm /002 -printf 'writable %p\n'
find / /etc /usr /var -maxdepth 0 ! -perm -005 -printf 'closed %p\n'
find /tmp -maxdepth 0 -perm -1777 | grep -q . || echo 'tmp /tmp'

while IFS=: read -r user _ _ _ _ _ shell; do
  [ "$user" = root ] || continue
  case $shell in */false | */nologin) echo "login-shell $shell" ;; *) [ -x "${shell:-/bin/sh}" ] || echo "login-shell $shell" ;; esac
done </etc/passwd
grep -EHns '^(exit|logout)( +[0-9]+)? *$' /etc/profile /etc/profile.d/*.sh /etc/bash.bashrc /root/.bash_profile /root/.profile /root/.bashrc |
  while IFS=: read -r file number _; do echo "start-up $file:$number"; done
