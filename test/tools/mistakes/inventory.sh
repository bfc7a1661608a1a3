#!/bin/bash
# Prints each place of a controller with its state, as "PLACE STATE". $1 has the lines of files that do not count.
set -u
find /etc /usr/local /var/lib/rabbitmq/.erlang.cookie -type f -size -200k \
  ! -name '*shadow*' ! -name ld.so.cache ! -name '*-' -printf '%p %m %u\n' 2>/dev/null |
  IGNORED=$1 perl -MDigest::MD5=md5_hex -ane '
    BEGIN { %ignored = map { ("$_\n", 1) } split /\n/, $ENV{IGNORED} }
    open my $file, "<", $F[0] or next;
    print "$F[0] ", md5_hex(grep { !$ignored{$_} } <$file>), " $F[1] $F[2]\n"'
systemctl list-unit-files --type=service --state=enabled,masked --no-legend | awk '{ print $1, $2 }'
systemctl list-units --type=service --state=running,failed --no-legend --plain |
  awk '$1 !~ /^(ssh|user@|systemd-|dbus)/ { print $1, $4 }'
echo "firewall $(nft --stateless list ruleset | md5sum)"
ip -brief link | awk '{ print "network", $2 }'
