import { quote } from '../../ask/shell.ts'
import { unlessStopped } from '../../debian/processes.ts'
import { linesLike, type ProbeSection } from '../../probe.ts'
import { harmlessNames } from './configuration.ts'

/** Pacemaker writes each change of the configuration to this file at once. */
export const configurationFile = '/var/lib/pacemaker/cib/cib.xml'

/**
 * A Perl expression for the tags of `$cib`, a line each. A CIB has passwords in plain text: only values that are known to be
 * no passwords leave the controller.
 */
const withoutSecrets = String.raw`join "", map { (/ name="(?:${harmlessNames})"/ ? $_ : s/ value="[^"]*"/ value="(not shown)"/r) . "\n" }
  grep { /^<[^!<>][^<>]*>$/ } split /\n/, $cib =~ tr/\n/ /r =~ s/> *</>\n</gr`

/** The time of the file's last change, and its configuration, if it is old enough to have all changes of that second. */
const savedConfiguration = String.raw`-f "${configurationFile}" && time - (stat _)[9] > 10 or return 1;
my ($written, $cib) = beginning("${configurationFile}", 300000) =~ m,cib-last-written="([^"\n]*)".*?(<configuration.*?</configuration>),s
  or return 1;
0, "$written\n" . ${withoutSecrets}`

/**
 * Prints the configuration of the cluster: from the file if that has the last change that `$crm_status` of the section
 * before tells of, or else from the cluster, unless a signal has stopped one of `processes`.
 */
export const configurationSection = (processes: readonly string[]): ProbeSection => ({
  command: () => 'crm configure show',
  needs: { perl: { saved_cib: savedConfiguration } },
  script: () => `${unlessStopped(...processes)}newline='
'
if result_of saved_cib; then
  case $crm_status in *"<last_change time=\\"\${result%%"$newline"*}\\""*) printf %s "\${result#*"$newline"}"; exit 0 ;; esac
fi
cib=$(cibadmin -Q --scope configuration 2>/dev/null) || exit $?
printf %s "$cib" | perl -e ${quote(`my $cib = join "", <STDIN>; print ${withoutSecrets}`)}`,
  excerpt: (output) =>
    [/<(?:primitive|rsc_)/, /<nvpair/]
      .map((sign) => linesLike(sign)(output))
      .filter((part) => part !== '')
      .join('\n')
})
