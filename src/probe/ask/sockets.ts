/** Perl functions that read the sockets of the machine from the kernel, and print them like `ss`. */
export const socketReader = String.raw`
sub NETLINK () { 16 } sub SOCK_RAW () { 3 } sub SOCK_DIAG () { 4 } sub BY_FAMILY () { 20 } sub DUMP () { 0x301 }
sub NLMSG_ERROR () { 2 } sub NLMSG_DONE () { 3 } sub AF_INET6 () { 10 }
sub TCP () { 6 } sub UDP () { 17 } sub ESTABLISHED () { 1 << 1 } sub CLOSE () { 1 << 7 } sub LISTEN () { 1 << 10 }

# The sockets of a protocol in some states, from the netlink interface that ss uses; undefined if that fails.
sub sockets_of {
  my ($protocol, $states) = @_;
  my @found;
  for my $family (AF_INET, AF_INET6) {
    socket(my $link, NETLINK, SOCK_RAW, SOCK_DIAG) or return;
    syswrite $link, pack "LSSLL CCCxL x48", 72, BY_FAMILY, DUMP, 1, 0, $family, $protocol, 0, $states or return;
    my $type = 0;
    while ($type != NLMSG_DONE && sysread $link, my $heard, 65536) {
      while (length $heard) {
        (my $length, $type) = unpack "LS", $heard;
        return if $type == NLMSG_ERROR;
        last if $type == NLMSG_DONE;
        my ($port, $other, $local, $peer, $card, $received, $sent, $user, $inode, $more) =
          unpack "x20 nn a16a16 L x12 LLLL a*", substr $heard, 0, $length;
        my $six = $family == AF_INET6;
        my $only = $six && $more =~ /\x05\0\x0b\0\x01/;
        push @found, {
          received => $received, sent => $sent, user => $user, inode => $inode, ports => [$port, $other],
          local => address($local, $six, $only) . ($card ? "%" . card($card) : ""), port => $port || "*",
          peer => address($peer, $six, $only), other => $other || "*"
        };
        substr $heard, 0, ($length + 3) & ~3, "";
      }
    }
  }
  return \@found;
}

sub card {
  my $number = shift;
  my ($found) = grep { beginning($_, 20) == $number } map { "$_/ifindex" } entries("/sys/class/net");
  return $found =~ m,([^/]+)/ifindex$, ? $1 : "if$number";
}

# Formats an address like ss.
sub address {
  my ($bytes, $six, $only) = @_;
  return join ".", unpack "C4", $bytes if !$six;
  return $only ? "[::]" : "*" if $bytes !~ /[^\0]/;
  return "[::ffff:" . join(".", unpack "x12 C4", $bytes) . "]" if $bytes =~ /^\0{10}\xff\xff/;
  my $text = join ":", map { sprintf "%x", $_ } unpack "n8", $bytes;
  my ($zeros) = sort { length $b <=> length $a } $text =~ /(?:^|(?<=:))0(?::0)+(?=:|$)/g;
  $text =~ s/(?:^|:)$zeros(?::|$)/::/ if defined $zeros;
  return "[$text]";
}

sub widest { my $field = shift; my ($most) = sort { $b <=> $a } map { length $_->{$field} } @_; return $most }

# Formats sockets like ss, in columns. The field first is the beginning of the line.
sub lines_of {
  my @widths = map { widest($_, @_) } "first", "local", "port", "peer", "other";
  return join "", map {
    sprintf("%-*s%-6d %-6d %*s:%-*s %*s:%-*s %s", $widths[0], $_->{first}, $_->{received}, $_->{sent}, $widths[1], $_->{local},
      $widths[2], $_->{port}, $widths[3], $_->{peer}, $widths[4], $_->{other}, $_->{users}) =~ s/ *$/\n/r
  } @_;
}

# Notes these processes as holders of the sockets that they have open.
my %is_searched;
sub note_holders {
  my ($holders, @processes) = @_;
  for my $process (grep { !$is_searched{$_}++ } @processes) {
    opendir my $folder, "/proc/$process/fd" or next;
    for (readdir $folder) {
      my ($inode) = (readlink("/proc/$process/fd/$_") // next) =~ /^socket:\[(\d+)/ or next;
      push @{$holders->{$inode} // next}, [$process, $_];
    }
  }
}

# The output of ss -Hltunp. Searching all processes for their sockets is most of its cost, so programs are only certain to be
# named for the wanted processes and for the ports.
sub listening {
  my ($processes, $wanted, @ports) = @_;
  my $udp = sockets_of(UDP, CLOSE);
  my $tcp = $udp && sockets_of(TCP, LISTEN) or return said_by("ss", "-Hltunp");
  $_->{first} = "udp UNCONN " for @$udp;
  $_->{first} = "tcp LISTEN " for @$tcp;
  my %holders = map { $_->{inode} => [] } @$udp, @$tcp;
  my %is_port = map { $_ => 1 } @ports;
  my $unheld = sub { grep { $is_port{$_->{port}} && !@{$holders{$_->{inode}}} } @$udp, @$tcp };
  note_holders(\%holders, @$wanted);
  # Root often hands its sockets to another user; other users keep theirs.
  my %is_owner = map { $_->{user} => 1 } $unheld->();
  note_holders(\%holders, grep { $is_owner{0} || $is_owner{(stat "/proc/$_")[4]} } keys %$processes) if %is_owner;
  note_holders(\%holders, keys %$processes) if $unheld->();
  for (@$udp, @$tcp) {
    my $users = join ",", map { sprintf '("%s",pid=%d,fd=%d)', $processes->{$_->[0]} =~ /\((.*)\)/s, @$_ }
      sort { $b->[0] <=> $a->[0] || $b->[1] <=> $a->[1] } @{$holders{$_->{inode}}};
    $_->{users} = $users && "users:($users)";
  }
  return lines_of(@$udp, @$tcp), 0;
}

my $established;
sub established { $established //= sockets_of(TCP, ESTABLISHED) }

# The output of ss -Htn state established, for connections from or to some ports.
sub connections {
  my %ports = map { $_ => 1 } @_;
  my $all = established() or return "", 1;
  return lines_of(grep { $ports{$_->{ports}[0]} || $ports{$_->{ports}[1]} } @$all), 0;
}
`
