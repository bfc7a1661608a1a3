#!/usr/bin/perl
# Runs commands at the same time, and prints the output of those that succeed. The lines are like those of read-setup.pl.
# Usage: read-state.pl SECONDS [WORD COMMAND]...
use strict;

my $seconds = shift;
my @running;
while (my ($word, $command) = splice @ARGV, 0, 2) {
  open my $output, "-|", "timeout", "-k", 1, $seconds, "sh", "-c", $command or next;
  push @running, [$word, $output];
}
for (@running) {
  my ($word, $output) = @$_;
  my $text = do { local $/; <$output> };
  print "$word ", unpack("H*", substr $text, 0, 100_000), "\n" if close $output;
}
