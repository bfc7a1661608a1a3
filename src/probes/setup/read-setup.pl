#!/usr/bin/perl
# Prints configuration files, and with --all also the firewall, the units, the ports and the packages. Each line has a word
# and texts in hexadecimal digits.
# Usage: read-setup.pl [--all] PATTERN...
use strict;

# On a busy machine the time may end early.
$| = 1;
sub show { print join(" ", shift, map { unpack "H*", $_ } @_), "\n" }

my $all = $ARGV[0] eq "--all" && shift;
my ($files, $bytes) = (60, 32768);
for my $path (map { glob } @ARGV) {
  my @about = stat $path or next;
  next if !-f _ || $files-- <= 0;
  my $text = "";
  if (open my $file, "<", $path) { sysread $file, $text, $bytes }
  my $owner = join ":", scalar getpwuid($about[4]) // $about[4], scalar getgrgid($about[5]) // $about[5];
  show("file", $path, sprintf("%03o %s", $about[2] & 07777, $owner), $text);
}
exit if !$all;
show("firewall", scalar qx(nft list ruleset 2>/dev/null));
show("units", scalar qx(systemctl list-unit-files --plain --no-legend --no-pager --state=enabled,masked 2>/dev/null));
show("sockets", scalar qx(ss -Hltnp 2>/dev/null));
show("packages", scalar qx(dpkg-query -W -f '\${db:Status-Status} \${Package} \${Version}\\n' 2>/dev/null));
