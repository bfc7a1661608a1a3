/**
 * Perl functions that read files, processes and packages of the machine. One process reads them all, because starting
 * another program costs more than everything here. They use no modules: see `asker.ts`.
 */
export const machineReader = (programSeconds: number): string => String.raw`
sub AF_UNIX () { 1 } sub AF_INET () { 2 } sub SOCK_STREAM () { 1 } sub SOCK_DGRAM () { 2 } sub SOCK_NONBLOCK () { 04000 }

# Reads the beginning of a file; undefined if there is no such file.
sub beginning {
  my ($path, $bytes) = @_;
  my $text = "";
  open my $file, "<", $path or return;
  while (my $count = sysread $file, $text, $bytes - length $text, length $text) { last if length $text >= $bytes }
  return $text;
}

# The lines at the beginning of a file, without their ends.
sub first_lines {
  my ($path, $count) = @_;
  my @lines = split /^/, beginning($path, 4e6);
  $#lines = $count - 1 if @lines > $count;
  chomp @lines;
  return @lines;
}

# The paths in a folder. Perl's glob would load a module, which takes longer than compiling all of this program.
sub entries {
  my $path = shift;
  opendir my $folder, $path or return;
  return map { "$path/$_" } sort grep { !/^\./ } readdir $folder;
}

# Some hexadecimal digits of a salted hash: enough to compare secrets without showing them. crypt takes up to 511 bytes.
sub fingerprint {
  my ($secret, $digits) = @_;
  my ($hash) = crypt(substr($secret =~ tr/\0//dr, 0, 511), '$5$rounds=1000$quorate$') =~ /([^\$]{43})$/ or die "crypt failed\n";
  return unpack "H$digits", $hash;
}

# Converts shell patterns to one regular expression.
sub either { join "|", map { s/\\\*/[^ ,|:\n]*/gr } map { quotemeta } @_ }

# The line of /proc/<id>/stat of every process, by its id.
sub all_processes {
  opendir my $folder, "/proc" or return;
  my %found;
  for (grep { /^\d+$/ } readdir $folder) { $found{$_} = beginning("/proc/$_/stat", 1024) // next }
  return \%found;
}

# Runs a program for a limited time; returns its output and exit code.
sub said_by {
  my @command = @_;
  my $process = open(my $pipe, "-|") // return "", 127;
  if (!$process) {
    open STDERR, ">&", STDOUT;
    $SIG{PIPE} = "DEFAULT";
    alarm ${programSeconds};
    exec @command or exit 127;
  }
  my $said = join "", readline $pipe;
  close $pipe;
  return $said, $? & 127 ? 124 : $? >> 8;
}

# Returns the output and exit code of dpkg-query. Its file is not up to date while dpkg is running: then dpkg-query runs.
sub packages {
  my @names = @_;
  opendir my $updates, "/var/lib/dpkg/updates";
  return said_by("dpkg-query", "-W", "-f", "\${db:Status-Status} \${Package} \${Version}\\n", @names)
    if grep { /^\d/ } readdir $updates;
  my $status = beginning("/var/lib/dpkg/status", 1e7) // return "", 2;
  my ($found, @lines) = either(@names);
  while ($status =~ /^Package: ($found)\n((?:.+\n)*)/mg) {
    my ($name, $about) = ($1, $2);
    my ($state) = $about =~ /^Status: \S+ \S+ (\S+)$/m;
    my ($version) = $about =~ /^Version: (\S+)$/m;
    push @lines, "$state $name $version\n";
  }
  my $unknown = "";
  for my $name (@names) {
    my $one = either($name);
    next if grep { /^\S+ (?:$one) / } @lines;
    # dpkg-query also lists packages that are only mentioned by others.
    my %named = map { $_ => 1 } $status =~ /(?<=[ ,|])($one)(?=[ ,|:\n])/g;
    push @lines, map { "not-installed $_ \n" } keys %named;
    $unknown .= "dpkg-query: no packages found matching $name\n" if !%named;
  }
  return $unknown . join("", sort { (split / /, $a)[1] cmp (split / /, $b)[1] } @lines), $unknown eq "" ? 0 : 1;
}
`
