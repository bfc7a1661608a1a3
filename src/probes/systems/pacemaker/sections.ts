import { maskCib } from '../../../base/secrets/formats.ts'
import { addressesSection } from '../../debian/addresses.ts'
import { packageSection } from '../../debian/packages.ts'
import { statesSection, unlessStopped } from '../../debian/processes.ts'
import { unitSection } from '../../debian/systemd.ts'
import { keepLines, type ProbeSection } from '../../probe.ts'
import { joinWords, script } from '../../shell.ts'
import { harmlessNames } from './configuration.ts'
import { journalSection } from './journal.ts'

export const configurationFile = '/var/lib/pacemaker/cib/cib.xml'
export const defaultsFile = '/etc/default/pacemaker'

/** These daemons answer `crm_mon` and `cibadmin`. */
const ifAnswering = unlessStopped('pacemakerd', 'pacemaker-based', 'pacemaker-fence')

/** Keeps the main elements of crm_mon's output for people, without attributes that are false or say little. */
const essence = (output: string): string =>
  keepLines(
    /<(?:current_dc|cluster_options|node name="[^"]*" id="[^"]*" online|resource id|failure|fence_event|error)/
  )(output)
    .replace(
      / [\w-]+="false"| (?:id|type|health|feature_set|cached|call|queued|exec|interval|client|version|expected_up)="[^"]*"/g,
      (whole) => (/^ id="(?!\d)/.test(whole) ? whole : '')
    )
    .replace(/^ +/gm, '')

export const pacemakerSections = {
  package: packageSection('pacemaker'),
  unit: unitSection('pacemaker'),
  processes: statesSection('pacemaker'),
  cluster: { ...ifAnswering, command: 'timeout 2 crm_mon --output-as=xml 2>/dev/null', excerpt: essence },
  configuration: {
    ...ifAnswering,
    command: 'timeout 2 cibadmin -Q --scope configuration 2>/dev/null',
    mask: maskCib(harmlessNames),
    excerpt: (output) =>
      [/<(?:primitive|rsc_)/, /<nvpair/]
        .map((sign) => keepLines(sign)(output))
        .join('\n')
        .trim()
  },
  addresses: addressesSection,
  defaults: { explains: true, command: `grep -s '^ *PCMK_node_start_state=' ${defaultsFile} | tail -n 1` },
  verification: {
    explains: true,
    // The whole cluster has one configuration, and verifying it takes as long as all other sections together.
    ...ifAnswering,
    before: joinWords(`${ifAnswering.before}\n`, script('systems/pacemaker/is-coordinator.sh')),
    command: 'timeout 3 crm_verify -L -V',
    after: 'echo "verified $code"',
    excerpt: keepLines(/ error: /)
  },
  journal: journalSection
} satisfies Record<string, ProbeSection>
