/**
 * Perl functions that read properties of systemd's units. `systemctl show` fetches some 300 properties of each unit, whichever
 * are asked for. These functions ask for single ones over systemd's own D-Bus socket, which root may use, and print them
 * like `systemctl show`.
 */
export const unitReader = String.raw`
sub METHOD_RETURN () { 2 } sub SIGNAL () { 4 }

# Reads exactly so many bytes, and takes the waiting time from the seconds that are left.
sub read_within {
  my ($socket, $count, $left) = @_;
  my $text = "";
  while (length $text < $count) {
    vec(my $readable, fileno $socket, 1) = 1;
    (my $found, $$left) = select $readable, undef, undef, $$left;
    $found or die "late\n";
    sysread $socket, $text, $count - length $text, length $text or die;
  }
  return $text;
}

# The message of a call whose arguments are strings. Its first byte says little-endian, as amd64 and arm64 are.
my $serial;
sub bus_call {
  my ($path, $interface, $method, @arguments) = @_;
  my $body = pack "(x!4 V/a x)*", @arguments;
  my $fields = pack "(x!8 C C/a x V/a x)3 x!8 C C/a x C/a x",
    1, "o", $path, 2, "s", "org.freedesktop.$interface", 3, "s", $method, 8, "g", "s" x @arguments;
  return pack("a C3 V V V/a x!8", "l", 1, 0, 1, length $body, ++$serial, $fields) . $body;
}

# Sends calls at once, and returns the body of each reply; undefined for an error.
sub bus_replies {
  my ($bus, $left, @calls) = @_;
  my ($request, @replies) = join "", @calls;
  syswrite($bus, $request) == length $request or die;
  while (@replies < @calls) {
    my ($kind, $body, $fields) = unpack "x C x2 V x4 V", read_within($bus, 16, $left);
    $fields = ($fields + 7) & ~7;
    my $rest = read_within($bus, $fields + $body, $left);
    # Signals come between the replies, which come in the order of the calls.
    push @replies, $kind == METHOD_RETURN ? substr $rest, $fields : undef if $kind != SIGNAL;
  }
  return @replies;
}

my %bus_format = (
  b => "x!4 V", i => "x!4 l<", u => "x!4 V", t => "x!8 Q<", s => "x!4 V/a x", g => "C/a x"
);

# Reads one value of a type from a message, and moves the position behind it. Structures and arrays become lists.
sub bus_value {
  my ($type, $message, $at) = @_;
  if ($bus_format{$type}) {
    (my $value, $$at) = unpack "\@$$at $bus_format{$type} .", $message;
    return $value;
  }
  my $end = $type =~ s/^a// ? bus_value("u", $message, $at) : undef;
  $$at = ($$at + 7) & ~7 if $type =~ /^\(/;
  return [map { bus_value($_, $message, $at) } $type =~ /a?[a-z]/g] if !defined $end && $type =~ /^\(/;
  $end = $$at + ($end // die);
  my @items;
  push @items, bus_value($type, $message, $at) while $$at < $end;
  return \@items;
}

sub yes_or_no { $_[0] ? "yes" : "no" }

# The lines of a property. Those of ExecStart lack the times and the result of the last run.
sub property_lines {
  my ($name, $type, $value) = @_;
  my $quoted = sub { $_[0] =~ /[\s"\\\x60\$*?\[\x27()<>|&;!]/ ? '"' . $_[0] =~ s/(["\\\x60\$])/\\$1/gr =~ s/\n/\\n/gr . '"' : $_[0] };
  return map { "$name=" . (/\n/ ? "[unprintable]" : $_) . "\n" }
      $type eq "b" ? yes_or_no($value)
    : $type eq "as" ? join " ", map { $quoted->($_) } @$value
    : $type eq "a(sb)" ? map { "$_->[0] (ignore_errors=" . yes_or_no($_->[1]) . ")" } @$value
    : $type eq "a(ss)" ? map { "$_->[1] ($_->[0])" } @$value
    : ref $value ? map { "{ path=$_->[0] ; argv[]=@{$_->[1]} ; ignore_errors=" . yes_or_no($_->[2]) . " }" } @$value
    : $value;
}

# A block of lines by the name of each unit that systemd has in memory. It would load any other one anew for each property.
# A property is an interface, a dot and a name. Dies if systemd cannot be asked in this way.
sub blocks_from_bus {
  my ($properties, @units) = @_;
  socket(my $bus, AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0) or die;
  $> == 0 && connect $bus, pack "S Z108", AF_UNIX, "/run/systemd/private" or die;
  my $left = 2;
  # systemd overlooks a short call that comes together with these lines.
  syswrite $bus, "\0AUTH EXTERNAL 30\r\nBEGIN\r\n";
  read_within($bus, 37, \$left) =~ /^OK \w+\r\n\z/ or die;
  my @paths = bus_replies($bus, \$left, map { bus_call("/org/freedesktop/systemd1", "systemd1.Manager", "GetUnit", $_) } @units);
  my (@asked, @calls, %blocks);
  for my $unit (@units) {
    my $path = unpack "V/a", shift(@paths) // next;
    my $kind = ucfirst $unit =~ s/.*\.//r;
    for (@$properties) {
      my ($interface, $name) = /^(Unit|$kind)\.(.*)/ or next;
      push @asked, [$unit, $name];
      push @calls, bus_call($path, "DBus.Properties", "Get", "org.freedesktop.systemd1.$interface", $name);
    }
  }
  for (bus_replies($bus, \$left, @calls)) {
    my ($unit, $name, $at) = (@{shift @asked}, 0);
    my $type = bus_value("g", $_ // die, \$at);
    $blocks{$unit} .= join "", property_lines($name, $type, bus_value($type, $_, \$at));
  }
  chomp %blocks;
  return \%blocks;
}

# The exit code of systemctl show, and its block by the name of each unit. A unit of the second list that systemd does not have
# in memory is left out.
sub show_units {
  my ($properties, $units, $if_in_memory) = @_;
  my @all = (@$units, @$if_in_memory) or return 0, {};
  my $blocks = eval { blocks_from_bus($properties, @all) };
  return 124, {} if $@ eq "late\n";
  my @others = $blocks ? grep { !$blocks->{$_} } @$units : @all or return 0, $blocks;
  my ($text, $code) = said_by("systemctl", "show", @others, "--property=" . join ",", map { s/.*\.//r } @$properties);
  @$blocks{@others} = split /\n\n/, $text =~ s/\n\z//r;
  return $code, $blocks;
}
`
