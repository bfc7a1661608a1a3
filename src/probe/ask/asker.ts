/**
 * Perl functions that ask several questions over sockets at the same time. They use no modules, not even those of
 * perl-base: loading `Socket` takes several times as long as everything here. The constants are those of Linux on amd64 and
 * arm64.
 *
 * Without modules, Perl's clock has whole seconds only. `select` returns the rest of the waiting time, which is precise even
 * if somebody sets the clock, and the kernel records the time at which a datagram arrived.
 *
 * `asks.ts` writes the questions. Each gets `connected` or an empty text, the answer in `heard`, and a `code`: 0 if the other
 * end closed the connection or sent enough; 1 for an error, with its message as the answer; 3 if the file names no socket;
 * 4 if the path is not a socket; 124 for a time-out.
 */
export const asker = String.raw`
sub SOL_SOCKET () { 1 } sub SO_ERROR () { 4 } sub SIOCGSTAMP () { 0x8906 }
sub EAGAIN () { 11 } sub EPIPE () { 32 } sub ECONNRESET () { 104 } sub EINPROGRESS () { 115 }

my @unresolved = (
  "Temporary failure in name resolution", "Name or service not known", "Temporary failure in name resolution",
  "Non-recoverable failure in name resolution", "No address associated with hostname"
);
my %resolvers;

sub ended {
  my ($ask, $code, $words) = @_;
  $ask->{code} = $code;
  $ask->{heard} .= $words;
  delete $ask->{handle};
}

# The addresses of a name with blanks between them, or the error.
sub addresses_of {
  my (undef, undef, undef, undef, @found) = gethostbyname shift;
  return @found ? join " ", map { join ".", unpack "C4", $_ } @found : $unresolved[$?] // $unresolved[0];
}

# Whether the resolver finds a name in /etc/hosts before it asks anybody else.
sub is_in_hosts_file {
  my $host = shift;
  my $number = qr/25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d/;
  my ($order, $hosts) = map { -f $_ ? beginning($_, 65536) : return } "/etc/nsswitch.conf", "/etc/hosts";
  my @orders = $order =~ /^[ \t]*hosts\b(.*)/mg;
  return @orders == 1 && $orders[0] =~ /^:\s*files(?:\s+\w|\s*$)/
    && $hosts =~ /^$number(?:\.$number){3}[ \t](?:[\w. \t-]*[ \t])?\Q$host\E(?:[ \t]|$)/m;
}

# Any other name can be waited for only as long as its resolver likes: that is done by a process which can be left behind.
sub resolver {
  my $host = shift;
  return { said => addresses_of($host) } if is_in_hosts_file($host);
  my $process = open(my $pipe, "-|") // die;
  return { process => $process, pipe => $pipe } if $process;
  alarm 5;
  print addresses_of($host);
  exit;
}

sub resolved {
  my $ask = shift;
  my $resolver = $resolvers{$ask->{host}};
  $resolver->{said} //= readline($resolver->{pipe}) // $unresolved[0];
  return ended($ask, 1, $resolver->{said}) if $resolver->{said} !~ /^[\d. ]+$/;
  reach($ask, map { inet($_, $ask->{port}) } split / /, $resolver->{said});
}

sub inet { my ($address, $port) = @_; pack "S n C4 x8", AF_INET, $port, split /\./, $address }

# The socket that a file names.
sub named {
  my $ask = shift;
  my ($file, $text);
  -f $ask->{host} && open($file, "<", $ask->{host}) && read $file, $text, $ask->{bytes};
  my ($path) = $text =~ /$ask->{pattern}/m or return ended($ask, 3);
  -S $path or return ended($ask, 4);
  reach($ask, pack "S Z108", AF_UNIX, $path);
}

# A name may have several addresses: the first that takes the connection counts, or the last error.
sub reach {
  my ($ask, @addresses) = @_;
  my $address = shift @addresses;
  $ask->{addresses} = \@addresses;
  my $type = $ask->{kind} eq "udp" ? SOCK_DGRAM : SOCK_STREAM;
  socket(my $socket, unpack("S", $address), $type | SOCK_NONBLOCK, 0) or return ended($ask, 1, "$!");
  $ask->{handle} = $socket;
  return if connect($socket, $address) || $! == EINPROGRESS;
  # The queue is full: the server does not accept connections.
  return ended($ask, 124, "no connection") if $! == EAGAIN;
  missed($ask, "$!");
}

sub missed { my ($ask, $why) = @_; @{$ask->{addresses}} ? reach($ask, @{$ask->{addresses}}) : ended($ask, 1, $why) }

sub opened {
  my $ask = shift;
  $! = unpack "i", getsockopt $ask->{handle}, SOL_SOCKET, SO_ERROR;
  # A connection may have been taken and reset since.
  return missed($ask, "$!") if $! && $! != ECONNRESET && $! != EPIPE;
  $ask->{connected} = "connected";
  return ended($ask, 0, "open") if $ask->{bytes} == 0;
  return ended($ask, 1, "$!") if $!;
  # The kernel notes when datagrams come from the first time on that it is asked.
  stamp($ask) if $ask->{kind} eq "udp";
  $ask->{say} eq "" || defined syswrite $ask->{handle}, $ask->{say} or return ended($ask, 1, "$!");
}

sub hear {
  my $ask = shift;
  my $before = length $ask->{heard};
  my $count = sysread $ask->{handle}, $ask->{heard}, $ask->{bytes} - $before, $before;
  if (!defined $count) { return $! == EAGAIN ? () : ended($ask, 1, "$!") }
  if ($ask->{kind} eq "udp") {
    my @came = stamp($ask) or return ended($ask, 1, "$!");
    $ask->{heard} = sprintf "%d.%06d %s", @came, unpack "H*", $ask->{heard};
    return ended($ask, 0);
  }
  ended($ask, 0) if $count == 0 || length $ask->{heard} >= $ask->{bytes};
}

# When the last datagram came: seconds and microseconds.
sub stamp {
  my $ask = shift;
  my $time = "\0" x 16;
  return ioctl($ask->{handle}, SIOCGSTAMP, $time) ? unpack "l! l!", $time : ();
}

# An address of a network of ours that no machine has: the kernel goes on looking for one for three seconds.
sub is_nobodys {
  my $host = shift;
  open my $neighbours, "<", "/proc/net/arp" or return;
  return grep { /^\Q$host\E\s+0x1\s+0x0\s/ } readline $neighbours;
}

sub late {
  my $ask = shift;
  my $missing = $ask->{addresses} ? "connection" : "name resolution";
  ended($ask, 124, $ask->{connected} ? "" : "no $missing within $ask->{seconds} s");
}

# As cat -v: every byte that is no text, or the control characters alone, apart from the ends of lines.
sub shown {
  my $ask = shift;
  my $odd = $ask->{binary} ? qr/[^\t\n -~]/ : qr/[\0-\x08\x0b\x0c\x0e-\x1f\x7f]/;
  return $ask->{heard} =~ s/($odd)/visible(ord $1)/ger;
}

sub visible {
  my $byte = shift;
  my $low = $byte & 127;
  return ($byte > 127 ? "M-" : "") . ($low < 32 || $low == 127 ? "^" . chr($low ^ 64) : chr $low);
}

# Takes the words of each question, and gives them back with their answers.
sub ask_all {
  my @asks = map {
    my %ask = (heard => "", connected => "");
    @ask{qw(to seconds bytes binary say pattern)} = @$_;
    @ask{qw(kind host port)} = split / /, $ask{to};
    $ask{left} = $ask{seconds};
    $ask{unseen} = $ENV{NEIGHBOUR_SECONDS} if $ask{kind} eq "tcp";
    $ask{say} = pack "H*", $ask{say};
    \%ask;
  } @_;
  my ($longest) = sort { $b <=> $a } map { $_->{seconds} } @asks;
  # In case anything but a socket hangs.
  alarm 2 + $longest;

  # The resolvers come first, so that none of them holds a socket open.
  for (grep { $_->{kind} ne "unix" && $_->{host} =~ /[^\d.]/ } @asks) {
    $_->{handle} = ($resolvers{$_->{host}} //= resolver($_->{host}))->{pipe};
  }
  for (grep { !$_->{handle} } @asks) {
    $_->{kind} eq "unix" ? named($_) : $resolvers{$_->{host}} ? resolved($_) : reach($_, inet($_->{host}, $_->{port}));
  }

  while (my @open = grep { !defined $_->{code} } @asks) {
    my ($readable, $writable) = ("", "");
    for (@open) {
      vec($_->{addresses} && !$_->{connected} ? $writable : $readable, fileno $_->{handle}, 1) = 1;
    }
    my ($wait) = sort { $a <=> $b } map { $_->{left}, $_->{unseen} // () } @open;
    my (undef, $rest) = select $readable, $writable, undef, $wait;
    for (@open) {
      $_->{left} -= $wait - $rest;
      if (vec $readable | $writable, fileno $_->{handle}, 1) {
        !$_->{addresses} ? resolved($_) : $_->{connected} ? hear($_) : opened($_);
      }
      next if defined $_->{code};
      if (defined $_->{unseen} && ($_->{unseen} -= $wait - $rest) <= 0) {
        delete $_->{unseen};
        ended($_, 1, "No route to host") if !$_->{connected} && is_nobodys($_->{host});
      }
      late($_) if $_->{left} <= 0 && !defined $_->{code};
    }
  }
  alarm 0;
  kill KILL => $_ for map { $_->{process} // () } values %resolvers;
  return @asks;
}
`
