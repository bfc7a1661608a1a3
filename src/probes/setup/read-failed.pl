#!/usr/bin/perl
# Prints the files that have changed since their unit failed, so that its last error may be out of date. The lines are like those
# of read-setup.pl.
# Usage: read-failed.pl 'UNIT PATTERN...'...
use strict;

my %failed = map { $_ => 1 } qx(systemctl list-units --plain --no-legend --full --state=failed) =~ /^(\S+)\.service /mg;
for (@ARGV) {
  my ($name, @patterns) = split " ";
  next if !$failed{$name};
  chomp(my $time = qx(systemctl show --timestamp=us+utc -P InactiveEnterTimestamp $name.service));
  my @files = grep { -f } map { glob } @patterns, "/etc/default/$name", "/etc/systemd/system/$name.service.d/*.conf";
  next if !@files || !$time;
  open my $newer, "-|", "find", "-L", @files, "-newermt", $time or next;
  print join(" ", "untried", map { unpack "H*", $_ } s/\n//r, $name), "\n" while <$newer>;
}
