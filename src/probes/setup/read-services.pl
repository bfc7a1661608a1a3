#!/usr/bin/perl
# Prints what is wrong with the services of a controller and with their files. The lines are like those of read-setup.pl.
# Usage: read-services.pl 'PATTERN...' 'UNIT USER PATTERN...'...
use strict;

$| = 1;
sub show { print join(" ", shift, map { unpack "H*", $_ } @_), "\n" }
sub run { open my $output, "-|", @_ or return ""; local $/; <$output> // "" }

my ($patterns, @services) = @ARGV;

# Files in a folder such as conf.d that its pattern leaves out.
for my $pattern (split " ", $patterns) {
  my ($folder) = $pattern =~ m{^(.*\.d)/} or next;
  my %read = map { $_ => 1 } glob $pattern;
  show("ignored", $_, $pattern) for grep { -f && !$read{$_} } glob "$folder/*";
}

# `systemctl show` forgets the time of a reload at the next daemon-reload, so it comes from the journal.
my (%reloaded, %names);
my @reloads = qw(-b -q -n 200 -o export --output-fields=UNIT,JOB_RESULT JOB_TYPE=reload);
for (split /\n\n/, run("journalctl", @reloads)) {
  my %entry = /^(\w+)=(.*)$/mg;
  $reloaded{$entry{UNIT}} = int $entry{__REALTIME_TIMESTAMP} / 1e6 if $entry{JOB_RESULT} eq "done";
  $names{$entry{UNIT}} = 1 if $entry{JOB_RESULT} eq "failed";
}

# Showing all units would take a second.
my @troubled = qw(list-units --plain --no-legend --full --type=service --state=failed,activating);
$names{$_} = 1 for run("systemctl", @troubled) =~ /^(\S+)/mg, map { s/ .*/.service/r } @services;
my %units;
my $properties = "Id,ActiveState,UnitFileState,NRestarts,ReloadResult,ExecMainStartTimestamp";
for (split /\n\n/, run("systemctl", "show", "--timestamp=unix", "-p", $properties, "--", grep { /\.service$/ } keys %names)) {
  my %unit = /^(\w+)=(.*)$/mg;
  next if !$unit{Id};
  $units{$unit{Id} =~ s/\.service$//r} = \%unit;
}

# The files below /etc that a configuration file names, such as keys and certificates.
sub named {
  open my $file, "<", shift or return;
  sysread $file, my $text, 200_000;
  grep { -f } map { m{(?<![\w/])(/etc/[\w./@+-]+)}g } grep { !/^\s*[#;%]/ } split /\n/, $text;
}

for (@services) {
  my ($name, $user, @patterns) = split " ";
  my %seen;
  my @own = grep { -f } map { glob } @patterns;
  my @files = grep { !$seen{$_}++ } @own, map { named($_) } @own;
  # systemd reads these as root, and only for a start.
  my @ofUnit = grep { -f } glob "/etc/default/$name /etc/systemd/system/$name.service.d/*.conf";
  if ($user ne "root" && @files && getpwnam $user) {
    my @asUser = ("setpriv", "--reuid", $user, "--regid", (getpwnam $user)[3], "--init-groups");
    for my $path (split /\n/, run(@asUser, "sh", "-c", 'for file; do [ -r "$file" ] || echo "$file"; done', "sh", @files)) {
      show("unreadable", $path, $name, run("namei", "--long", $path));
    }
  }
  my $unit = $units{$name} or next;
  if ($unit->{ActiveState} eq "inactive" && $unit->{UnitFileState} eq "enabled") {
    show("stopped", $name, run("journalctl", "-b", "-q", "-n", 5, "-o", "cat", "-u", "$name.service"));
  }
  my ($started) = $unit->{ExecMainStartTimestamp} =~ /^@(\d+)/ or next;
  next if $unit->{ActiveState} ne "active";
  my @unloaded = grep { (stat)[9] > $reloaded{"$name.service"} } @files;
  show("newer", $_, $name) for grep { (stat)[9] > $started } @unloaded, @ofUnit;
}

my $most = 6;
for my $name (sort keys %units) {
  my ($state, $restarts, $reload) = @{$units{$name}}{qw(ActiveState NRestarts ReloadResult)};
  my $hasFailed = $state eq "failed" || ($state eq "activating" && $restarts > 0) || ($state eq "active" && $reload ne "success");
  show("journal", $name, run("journalctl", "-b", "-q", "-n", 120, "-o", "cat", "-u", "$name.service")) if $hasFailed && $most-- > 0;
}
