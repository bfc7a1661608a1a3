#!/usr/bin/perl
# Prints the transport_url of each file as an Erlang list of bytes, so that no character of it is taken for code.
# Usage: transport-urls.pl FILE...
use strict;

sub read_url {
  open my $file, "<", shift or return "";
  my ($url, $is_continued, $is_default) = ("");
  while (<$file>) {
    last if $. > 5000;
    tr/\r\n//d;
    if (s/^[ \t]+//) { $url .= $_ if $is_continued; next }
    $is_default = /^\[DEFAULT\][ \t]*$/ if /^\[/;
    $url = $_ if $is_continued = $is_default && s/^transport_url[ \t]*[=:][ \t]*//;
  }
  return $url =~ s/[ \t]+$//r =~ s/^(["'])(.*)\1$/$2/r;
}

print join ",", map { "[" . join(",", 0, -f $_ ? unpack("C2000", read_url($_) . "/") : (), 0) . "]" } @ARGV;
