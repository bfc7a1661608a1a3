#!/bin/bash
# Prepares a controller whose processor is emulated. It can be repeated.
set -euo pipefail

# QEMU translates a library again for each address that it is loaded at, which doubles the time of a short command.
echo 'kernel.randomize_va_space = 0' > /etc/sysctl.d/90-quorate-emulated.conf
sysctl -q -p /etc/sysctl.d/90-quorate-emulated.conf

# Pacemaker gives a fence agent a fixed time of a few seconds for its metadata. An emulated Python needs longer to start,
# and then no fence device ever runs. So the metadata comes from a file, and each other action goes to the real agent.
mkdir -p /usr/libexec/quorate
cd /usr/libexec/quorate

cat > fence-wrapper <<'SH'
#!/bin/sh
# Quorate installs this on emulated controllers, where the agent prints its metadata too late for Pacemaker.
agent=/usr/libexec/quorate/fence_redfish
[ "$*" != '-o metadata' ] || exec cat "$agent.xml"
[ $# = 0 ] || exec "$agent" "$@"
options=$(cat)
case "$options" in *action=metadata*) exec cat "$agent.xml" ;; esac
exec "$agent" <<END
$options
END
SH

cat > wrap-fence-agent <<'SH'
#!/bin/sh
set -e
command=/usr/sbin/fence_redfish
agent=/usr/libexec/quorate/fence_redfish
if [ -L $command ] && [ ! -e $agent ]; then
  rm $command $agent.xml
  dpkg-divert --quiet --local --no-rename --remove $command
elif [ ! -L $command ] && [ -e $command ]; then
  $command -o metadata > $agent.xml
  dpkg-divert --quiet --local --rename --divert $agent $command
  ln -s /usr/libexec/quorate/fence-wrapper $command
fi
SH
chmod +x fence-wrapper wrap-fence-agent

# The learner installs or removes the agent later.
echo 'DPkg::Post-Invoke { "/usr/libexec/quorate/wrap-fence-agent || true"; };' > /etc/apt/apt.conf.d/90quorate-emulated
./wrap-fence-agent
