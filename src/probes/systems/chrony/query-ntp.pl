#!/usr/bin/perl
# Sends one NTP request to each server, all at the same time. `chronyd -Q` would need several seconds, and its package.
# Prints two lines for each: a comment for people; then address, port, 0 (answered), 1 (refused) or 124 (no answer), and the
# time of arrival with the packet in hexadecimal digits, or a dash.
# Usage: query-ntp.pl timeout=SECONDS ADDRESS:PORT...
use strict;
use Socket qw(AF_INET SOCK_DGRAM inet_aton pack_sockaddr_in);

# Asks the kernel when the last datagram arrived. The kernel notes that time from the first such call on.
my $SIOCGSTAMP = 0x8906;
sub arrival {
  my $time = "\0" x 16;
  return ioctl(shift, $SIOCGSTAMP, $time) ? sprintf "%d.%06d", unpack "l! l!", $time : undef;
}

my ($left) = shift =~ /([\d.]+)/;
my (%waiting, %result);
for my $server (@ARGV) {
  my ($address, $port) = split /:/, $server;
  socket my $socket, AF_INET, SOCK_DGRAM, 0 or die "socket: $!\n";
  arrival($socket);
  # Version 4, mode 3 (client), everything else 0: RFC 5905.
  $waiting{$server} = $socket
    if connect($socket, pack_sockaddr_in($port, inet_aton($address))) && syswrite $socket, pack "C x47", 0x23;
}

while (%waiting) {
  my $ready = "";
  vec($ready, fileno $_, 1) = 1 for values %waiting;
  (my $count, $left) = select $ready, undef, undef, $left;
  last if $count <= 0;
  for my $server (grep { vec $ready, fileno $waiting{$_}, 1 } keys %waiting) {
    my $socket = delete $waiting{$server};
    if (defined sysread $socket, my $packet, 48) {
      my (undef, $stratum) = unpack "C C", $packet;
      $result{$server} = ["answers with stratum $stratum", "0 " . arrival($socket) . " " . unpack "H*", $packet];
    } elsif ($! =~ /refused/) {
      $result{$server} = ["$!", "1 -"];
    }
  }
}

for my $server (@ARGV) {
  my ($words, $data) = @{$result{$server} // ["no answer", "124 -"]};
  print "# $server: $words\n", $server =~ tr/:/ /r, " $data\n";
}
