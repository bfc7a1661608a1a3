#!/usr/bin/perl
# Prints the files that a learner has written at the path of another distribution, where the service does not look. The lines are
# like those of read-setup.pl.
# Usage: read-misplaced.pl 'UNIT READ-PATTERN... : OTHER-PATTERN...'...
use strict;

sub settings { open my $file, "<", shift or return; sysread $file, my $text, 200_000; $text =~ /^[ \t]*([^#;\s].*)/mg }

for (@ARGV) {
  my ($unit, $patterns, $others) = /^(\S+) (.*) : (.*)$/;
  my @read = grep { -f } glob $patterns or next;
  my @ofUnit = grep { -f } glob "/etc/default/$unit /etc/systemd/system/$unit.service{,.d/*.conf} /etc/my.cnf /etc/mysql/my.cnf";
  for my $path (grep { -f && settings($_) } glob $others) {
    # A file is in use if another one names it or its folder. If it is a link to a file that is read, or is older than one, the
    # learner has found the right place.
    my $name = $path =~ s{(?<=\.d)/.*}{}r;
    next if grep { index($_, $name) >= 0 } map { settings($_) } @read, @ofUnit;
    next if grep { (stat)[9] > (stat $path)[9] || (stat)[1] == (stat $path)[1] } @read;
    print join(" ", "misplaced", map { unpack "H*", $_ } $path, $unit, $patterns), "\n";
  }
}
