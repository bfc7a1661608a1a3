import { asker } from './asker.ts'
import { machineReader } from './machine.ts'
import { socketReader } from './sockets.ts'
import { unitReader } from './units.ts'

/**
 * The main part of the Perl program that runs a script on a controller. It collects the data that the sections need,
 * passes them to a shell as variables and functions, and runs the sections in that shell. It also limits time and output,
 * because starting programs and forking is most of the processor time of a probe run.
 *
 * Arguments: seconds, bytes, the text of the sections, and the needs of the sections. Each need is a kind, the number of its
 * words, and the words; `needs.ts` writes them.
 */
const main = (programSeconds: number): string => String.raw`
# Quotes a text for the shell.
sub word { my $text = shift; $text =~ tr/\0//d; $text =~ s/\x27/\x27\\\x27\x27/g; return "\x27$text\x27" }

# Defines a shell function that sets variables depending on its first argument. A row has the argument, the exit code and
# the values.
sub lookup {
  my ($name, $otherwise, $variables, @rows) = @_;
  my $set = sub { join " ", map { "$variables->[$_]=" . word($_[$_] // "") } 0 .. $#$variables };
  my @cases = map { my ($key, $code, @values) = @$_; word($key) . ") " . $set->(@values) . "; return $code ;;\n" } @rows;
  return "$name() { case \$1 in\n" . join("", @cases) . "*) " . $set->() . "; return $otherwise ;;\nesac; }\n";
}

$SIG{PIPE} = "IGNORE";
my ($seconds, $bytes, $sections) = splice @ARGV, 0, 3;
my %needs;
while (@ARGV) {
  my ($kind, $count) = splice @ARGV, 0, 2;
  push @{$needs{$kind}}, [splice @ARGV, 0, $count];
}
# Sections are functions, because a fork costs more than most of them. The alias makes exit end only the section.
my $known = "unset IFS; alias exit=return\n";
sub knows { while (my ($name, $value) = splice @_, 0, 2) { $known .= "$name=" . word($value =~ s/\n+\z//r) . "\n" } }

my $processes = $needs{processes} || $needs{sockets} ? all_processes() : {};
my ($packages, $packages_code) = $needs{packages} ? packages(@{$needs{packages}[0]}) : ("", 0);
knows(packages => $packages, packages_code => $packages_code);

my $wanted = either(map { @$_ } @{$needs{processes}});
my @wanted = grep { $processes->{$_} =~ /^\d+ \((?:$wanted)\) /s } sort keys %$processes;
my @halted = map { $processes->{$_} =~ /\((.*)\) [Tt]/s } @wanted;
knows(processes => join("", @$processes{@wanted}), halted => join " ", "", @halted, "");
sub processes_named { my $name = shift; grep { $processes->{$_} =~ /^\d+ \(\Q$name\E\) /s } @wanted }
$known .= lookup("command_line", 1, ["words"], map { [$_, 0, beginning("/proc/$_/cmdline", 65536) =~ tr/\0\n/\n /r] } @wanted);

# The systems that have a package or a process on this controller; all systems if dpkg fails.
my %there = map {
  my ($system, $names, $programs) = @$_;
  my ($package, $program) = map { either(split / /) } $names, $programs;
  my @installed = grep { !/^(?:not-installed|config-files) / } $packages =~ /^[a-z-]+ (?:$package) .*/mg;
  $packages_code > 1 || @installed || grep({ $processes->{$_} =~ /^\d+ \((?:$program)\) /s } @wanted) ? ($system => 1) : ();
} @{$needs{system}};
knows(there => join " ", "", sort(keys %there), "");
# An empty name stands for a section that runs whichever systems there are.
sub is_any_there { grep { $_ eq "" || $there{$_} } @_ }

if ($needs{sockets}) {
  my ($text, $code) = listening($processes, \@wanted, @{$needs{sockets}[0]});
  knows(sockets => $text, sockets_code => $code);
}
my ($connections, $connections_code) = $needs{connections} ? connections(@{$needs{connections}[0]}) : ("", 0);
knows(connections => $connections, connections_code => $connections_code);

if ($needs{unit}) {
  my $has = sub { my $path = shift; grep { -e "$_/$path" } qw(/etc/systemd/system /lib/systemd/system /run/systemd/system) };
  my (@units, @if_in_memory);
  for (@{$needs{unit}}) {
    my ($name, $when, @systems) = @$_;
    next if !is_any_there(@systems) || $when ne "always" && !$has->($name);
    push @{$when eq "in-use" && !$has->("sockets.target.wants/$name") ? \@if_in_memory : \@units}, $name;
  }
  my ($code, $blocks) = show_units($needs{properties}[0], \@units, \@if_in_memory);
  $known .= lookup("unit", 0, ["block"], map { [$_, $code, $blocks->{$_}] } @units, @if_in_memory) . "units_code=$code\n";
}

if ($needs{addresses}) {
  my ($text, $code) = said_by(qw(ip -4 -oneline address show));
  knows(addresses => $text, addresses_code => $code);
}

$known .= lookup("text_of", 1, ["text"], map {
  my ($path, $most) = @$_;
  !-e $path ? () : [$path, -f _ ? (0, beginning($path, $most)) : 2];
} @{$needs{file}}) if $needs{file};

# A condition has the system that must be present, and the addresses that must not be connected.
sub is_to_be_asked {
  my ($system, $strangers) = split m,/,, shift;
  return 0 if $system && !$there{$system};
  return !$strangers || !$connections_code && !grep { $connections =~ /(?<![\d.])\Q$_\E(?![\d.])/ } split /,/, $strangers;
}
if ($needs{ask}) {
  my @asks = ask_all(grep { grep { is_to_be_asked($_) } split / /, $_->[6], -1 } @{$needs{ask}});
  $known .= lookup("answer", 127, ["connected", "answer"], map { [@$_{qw(to code connected)}, shown($_)] } @asks);
}

sub evaluated { my @result = eval shift; return $@ ? (125, $@) : @result }

# In case a file never answers.
alarm $seconds;
$known .= lookup("result_of", 127, ["result"], map {
  my ($name, $code, @systems) = @$_;
  is_any_there(@systems) ? [$name, evaluated($code)] : ();
} @{$needs{perl}}) if $needs{perl};
alarm 0;

# All descendants of a process.
sub below {
  my $process = shift;
  return map { $_, below($_) } split / /, beginning("/proc/$process/task/$process/children", 4096);
}

# Runs the sections. Each program may run for this long, except timeout, which has its own limit.
my $program_seconds = ${programSeconds};
pipe my $output, my $input;
pipe my $answers, my $for_shell;
my $shell = fork // die;
if (!$shell) {
  setpgrp;
  $SIG{PIPE} = "DEFAULT";
  open STDIN, "<&", $answers;
  open STDOUT, ">&", $input;
  open STDERR, ">&", $input;
  exec "sh", "-c", ". /dev/stdin; exec </dev/null\n$sections" or exit 127;
}
close $input;
close $answers;
# The answers may contain secrets, and all users can read a command line.
alarm 2 + $seconds;
syswrite $for_shell, $known;
close $for_shell;
alarm 0;
my ($said, $left, $pause, %since) = ("", $seconds, 0.5);
while ($left > 0 && length $said < $bytes) {
  my $wait = $left < $pause ? $left : $pause;
  vec(my $readable, fileno $output, 1) = 1;
  my ($found, $rest) = select $readable, undef, undef, $wait;
  $left -= $wait - $rest;
  $pause -= $wait - $rest;
  last if $found && !sysread $output, $said, 65536, length $said;
  next if $pause > 0;
  $pause = 0.5;
  for (split / /, beginning("/proc/$shell/task/$shell/children", 4096)) {
    $since{$_} //= $left;
    kill KILL => $_, below($_) if $since{$_} - $left >= $program_seconds && beginning("/proc/$_/comm", 20) ne "timeout\n";
  }
}
kill KILL => -$shell if $left <= 0 || length $said >= $bytes;
waitpid $shell, 0;
print substr $said, 0, $bytes;
exit($left <= 0 ? 124 : $? & 127 ? 128 + ($? & 127) : $? >> 8);
`

/** The parts of the program that only some kinds of needs use. */
const parts = [
  { kinds: ['ask'], text: asker },
  { kinds: ['sockets', 'connections'], text: socketReader },
  { kinds: ['unit'], text: unitReader }
]

/**
 * The program for some kinds of needs. Perl compiles it for each probe run, so it has no other parts, no comments and no
 * `use strict`, which a test adds.
 */
export const programFor = (kinds: readonly string[], programSeconds = 2): string =>
  [
    machineReader(programSeconds),
    ...parts.filter((part) => part.kinds.some((kind) => kinds.includes(kind))).map(({ text }) => text),
    main(programSeconds)
  ]
    .join('\n')
    .replaceAll(/^\s*(?:#.*\n\s*)*/gm, '')
