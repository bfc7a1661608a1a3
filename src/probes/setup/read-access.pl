#!/usr/bin/perl
# Prints the data folders that the user of a service cannot write, and the keys that it cannot read. The lines are like those
# of read-setup.pl.
# Usage: read-access.pl 'UNIT USER PATTERN...'...   A pattern that ends in / names folders.
use strict;

sub show { print join(" ", shift, map { unpack "H*", $_ } @_), "\n" }
sub run { open my $output, "-|", @_ or return ""; local $/; <$output> // "" }

# Only the first is printed, because a wrong owner is usually that of a whole folder.
my $test = 'for path; do case $path in */) [ -w "$path" ];; *) [ -r "$path" ];; esac || { printf %s "$path"; exit; }; done';
for (@ARGV) {
  my ($name, $user, @patterns) = split " ";
  my @paths = grep { -e && !m{/lost\+found/$} } map { glob } @patterns;
  my $group = (getpwnam $user)[3];
  next if !@paths || !defined $group;
  my $path = run("setpriv", "--reuid", $user, "--regid", $group, "--init-groups", "sh", "-c", $test, "sh", @paths) or next;
  my $word = $path =~ s{/$}{} ? "unwritable" : "unreadable";
  show($word, $path, $name, run("namei", "--long", $path));
}
