# Tries TCP and UDP between two controllers: network-trial.pl answer|ask SECONDS PORT ADDRESS...
# The controller with these addresses answers. The other one asks, and prints a line for each protocol and address without an
# answer. Both end as soon as all is answered.
use strict;
use warnings;
use IO::Socket::INET;

my ($role, $seconds, $port, @addresses) = @ARGV;

sub answer {
  my ($protocol, $address) = @_;
  my %options = (Proto => $protocol, LocalAddr => $address, LocalPort => $port);
  return (IO::Socket::INET->new(%options, Listen => 1) or return)->accept if $protocol eq 'tcp';
  my $socket = IO::Socket::INET->new(%options) or return;
  $socket->recv(my $text, 1);
  $socket->send($text);
}

# Repeats the question, because the other side may not listen yet.
sub ask {
  my ($protocol, $address) = @_;
  my $socket;
  while (1) {
    $socket ||= IO::Socket::INET->new(Proto => $protocol, PeerAddr => $address, PeerPort => $port);
    return if $socket && $protocol eq 'tcp';
    $socket->send('?') if $socket;
    select undef, undef, undef, 0.02;
    return if $socket && defined $socket->recv(my $text, 1, MSG_DONTWAIT);
  }
}

my @children;
for my $address (@addresses) {
  for my $protocol ('tcp', 'udp') {
    my $child = fork // die "fork: $!";
    if ($child == 0) {
      alarm $seconds;
      $role eq 'ask' ? ask($protocol, $address) : answer($protocol, $address);
      exit 0;
    }
    push @children, [$child, uc($protocol) . " $address"];
  }
}
for (@children) {
  my ($child, $name) = @$_;
  waitpid $child, 0;
  print "$name\n" if $? != 0 && $role eq 'ask';
}
