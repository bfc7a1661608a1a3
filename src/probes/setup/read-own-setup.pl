#!/usr/bin/perl
# Prints the packet filter and the learner's own units, in lines like those of read-setup.pl.
# The second text has a line for each unit, override and cron job in /etc: its path, its settings, and the local scripts that it
# names. Tabs separate the three. Links are left out, because they lead to the units of packages.
use strict;

sub lines {
  open my $file, "<", $_[0] or return;
  read $file, my $text, 8000;
  grep { !/^\s*(?:[#;]|$)/ } split /\r?\n/, $text =~ tr/\t/ /r;
}

my $units = "";
for my $path (grep { -f && !-l } map { glob } qw(/etc/systemd/system/* /etc/systemd/system/*.d/* /etc/cron.d/*)) {
  my $settings = join ";", grep { !/^(?:\[|(?:Description|Type|WantedBy)=)/ } lines $path;
  my @scripts = grep { -f && -T } $settings =~ m{(?:/usr/local|/opt|/root)/[\w./-]+}g;
  $units .= join("\t", $path, substr($settings, 0, 1000), substr(join(" ", map { lines $_ } @scripts), 0, 2000)) . "\n";
}
print "own-units ", unpack("H*", substr $units, 0, 100_000), "\n";
my $rules = qx(nft list ruleset);
print "firewall ", unpack("H*", substr $rules, 0, 100_000), "\n" if $? == 0;
