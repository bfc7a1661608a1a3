import { inPerl, type Needs } from '../../ask/needs.ts'
import { file, maxFileBytes } from './configuration.ts'

/**
 * Perl code that puts the files and folders that the running HAProxy was started with (`-f`) into `@named`, or the usual file
 * if it does not run. Paths may only have characters that are safe in a shell.
 */
const findNamed = String.raw`my ($process) = processes_named("haproxy");
my @words = $process ? split /\x00/, beginning("/proc/$process/cmdline", 65536) : ();
my @named = grep { m,^[A-Za-z0-9_./-]+\z, } map { $words[$_] eq "-f" ? $words[$_ + 1] : () } 0 .. $#words;
@named = "${file}" if !@named;`

/** The usual file for `text_of`, and `result_of haproxy_files`: the paths that HAProxy reads, with blanks between them. */
export const namedFilesNeeds: Needs = {
  files: { [file]: maxFileBytes + 1 },
  processes: ['haproxy'],
  perl: { haproxy_files: `${findNamed}\n0, "@named"` }
}

/**
 * Prints the time of the usual file's last change, and the files as HAProxy reads them: of a folder, those that end in `.cfg`.
 * Passwords do not leave the controller. Exits with 1 without the usual file, and with 2 if that is no regular file.
 */
export const printNamedFiles = inPerl(
  'haproxy_configuration',
  String.raw`-e "${file}" or return 1;
-f _ or return 2;
my $changed = (stat _)[9];
${findNamed}
my $text = "@named" eq "${file}" ? beginning("${file}", ${maxFileBytes + 1})
  : join "", map { beginning($_, ${maxFileBytes}) . "\n" } grep { -f } map { -d $_ ? grep { /\.cfg$/ } entries($_) : $_ } @named;
0, join "", "changed $changed\n", map {
  s/^([^\S\n]*stats[^\S\n]+auth[^\S\n]+[^:\s]*:).*/$1***/r =~ s/(password[^\S\n]+).*/$1***/r
} split /^/, $text`,
  { processes: ['haproxy'] }
)
