import * as z from 'zod'
import { maskCib } from '../../../base/secrets/formats.ts'
import type { ProbeContext } from '../../context.ts'
import { addressesSection, readAddresses } from '../../debian/addresses.ts'
import { defineProbe, markLost, notUnderstood, readIfRun, type SectionOutput, splitLines } from '../../probe.ts'
import { script } from '../../shell.ts'
import {
  findVrrpInstance,
  keepalivedFileSection,
  keepalivedJournal,
  listDisabledScripts,
  readKeepalivedFile
} from '../keepalived/keepalived.ts'
import { harmlessNames } from '../pacemaker/configuration.ts'
import { answerWords, readAnswer } from './answer.ts'
import { colocationWords, readVipResource } from './resource.ts'
import { en } from './vip.en.ts'
import { zhCN } from './vip.zh-CN.ts'

const networkWords = ['management', 'cluster', 'loopback', 'elsewhere', 'nowhere'] as const

/** These programs can be configured to hold the VIP. */
const ownerWords = ['pacemaker', 'keepalived'] as const

const maxConfigurationBytes = 300_000

const configuration = '/var/lib/pacemaker/cib/cib.xml'

export const vip = defineProbe({
  id: 'vip',
  words: { en, 'zh-CN': zhCN },
  files: ['/etc/haproxy/haproxy.cfg', '/etc/keepalived/keepalived.conf', '/var/lib/pacemaker/cib/cib.xml'],
  errorOutput: [
    { fact: 'loginError', explains: ['answers'] },
    { fact: 'remarks', explains: ['holds', 'answers', 'followsHaproxy'] }
  ],
  options: [
    { names: ['bind', 'mode', 'tcp-request', 'default-server', 'server'], block: /:3306\b/, explains: ['answers'] }
  ],
  sections: {
    addresses: addressesSection,
    answer: {
      before: ({ topology }) => script('systems/vip/is-on-network.sh', topology.vip),
      command: ({ topology }) => script('systems/vip/greet-database.sh', topology.vip),
      waits: true,
      // The excerpt omits the binary parts, as `cat -v` writes them.
      excerpt: (output) => output.replace(/\nend \d+\s*$/, '').replace(/(?:M-\^.|M-.|\^.)+/g, ' ')
    },
    resource: {
      // Every member of the cluster has this file, whether Pacemaker is running or not.
      before: `read -r up _ </proc/uptime; echo "up $up"; date '+now %s'
[ -f ${configuration} ] || exit 0; stat -c 'changed %Y' ${configuration}`,
      command: `head -c ${maxConfigurationBytes} ${configuration}`,
      limit: { file: configuration, bytes: maxConfigurationBytes },
      mask: maskCib(harmlessNames),
      excerpt: (output) => shownResource(output)
    },
    keepalived: {
      ...keepalivedFileSection,
      before: '[ -f /etc/keepalived/keepalived.conf ] || exit 0; systemctl is-active keepalived; true',
      after: `printf '\\njournal\\n'; ${keepalivedJournal}`
    },
    remarks: {
      explains: true,
      command: `[ ! -f ${configuration} ] || timeout 2 crm_mon -1 --exclude=all --include=failures; [ ! -e /etc/keepalived/keepalived.conf ] || timeout 2 keepalived --config-test 2>&1 | head -c 8000`
    }
  },
  facts: {
    addresses: {
      holds: z.boolean(),
      network: z.enum(networkWords)
    },
    answer: {
      /** A database at port 3306 of the VIP greets this controller, and refuses a login only for the unknown user. */
      answers: z.boolean(),
      answer: z.enum(answerWords),
      /** The database says in these words why it rejects every client. */
      loginError: z.string().optional()
    },
    resource: {
      /** These programs are configured to hold the VIP: Pacemaker by a resource, or a running keepalived. */
      owners: z.array(z.enum(ownerWords)),
      /** Pacemaker's resource for HAProxy is a clone, which runs on every controller. */
      balancerCloned: z.boolean(),
      colocation: z.enum(colocationWords),
      /** The VIP is only placed where HAProxy runs, and moves away if HAProxy fails. */
      followsHaproxy: z.boolean()
    },
    keepalived: {
      /** keepalived tracks these scripts and processes, if it holds the VIP. */
      tracked: z.array(z.string())
    },
    remarks: {
      /** The list has Pacemaker's failures of the VIP's resource here, and the errors in keepalived's file. */
      remarks: z.array(z.string()).optional()
    }
  },
  absenceShownBy: 'resource',
  parse: (sections, context) => {
    const addresses = readAddresses(sections.addresses)
    const answer = readAnswer(sections.answer)
    const pacemaker = readPacemaker(sections.resource, context)
    const keepalived = readOwner(sections.keepalived, context)
    if (!addresses || !pacemaker || !keepalived) return notUnderstood

    const { management, cluster } = context.topology.nodes[context.node]
    const own = addresses.filter(({ address }) => address === context.topology.vip)
    const resource = pacemaker.resource
    const held = resource !== undefined && resource.ids.length > 0
    if (own.length === 0 && !held && !keepalived.owns) return { kind: 'absent' }
    const findNic = (wanted: string) => addresses.find(({ address }) => address === wanted)?.nic
    const networkOf = (nic: string): (typeof networkWords)[number] => {
      if (nic === findNic(management)) return 'management'
      if (nic === findNic(cluster)) return 'cluster'
      return nic === 'lo' ? 'loopback' : 'elsewhere'
    }
    return {
      kind: 'known',
      ...markLost(!answer && ['answer']),
      changedSecondsAgo: Math.max(0, pacemaker.changedSecondsAgo),
      facts: {
        holds: own.length > 0,
        network: own[0] === undefined ? 'nowhere' : networkOf(own[0].nic),
        ...(answer ?? { answers: false, answer: 'other' as const }),
        owners: [...(held ? (['pacemaker'] as const) : []), ...(keepalived.owns ? (['keepalived'] as const) : [])],
        balancerCloned: resource?.balancerCloned ?? false,
        colocation: resource?.colocation ?? 'none',
        tracked: [...keepalived.tracked],
        remarks: readIfRun(
          sections.remarks,
          (section) => readRemarks(section, context.node, resource?.ids ?? []),
          undefined
        ),
        followsHaproxy: held ? resource.colocation === 'together' : keepalived.tracked.length > 0
      }
    }
  }
})

/** Reads the resources for the VIP, and the seconds since the last change of the CIB or the last boot. */
const readPacemaker = ({ output }: SectionOutput, { topology }: ProbeContext) => {
  const { up, now, changed, text } =
    /^up (?<up>\d{1,10})(?:\.\d+)?\nnow (?<now>\d{1,12})\n(?:changed (?<changed>\d{1,12})\n(?<text>[\s\S]*))?$/.exec(
      output
    )?.groups ?? {}
  if (up === undefined || now === undefined) return undefined
  if (changed === undefined || text === undefined) {
    return { resource: undefined, changedSecondsAgo: Number(up) }
  }
  const resource = readVipResource(text, topology.vip)
  return resource && { resource, changedSecondsAgo: Math.min(Number(up), Number(now) - Number(changed)) }
}

/** Reads whether a running keepalived is configured to hold the VIP, and the scripts that it tracks. */
const readOwner = ({ output, exitCode }: SectionOutput, { topology }: ProbeContext) => {
  if (output.trim() === '') return exitCode === 0 ? { owns: false, tracked: [] } : undefined
  const [told = '', journal = ''] = output.split(/^journal$/m)
  const [activeState = '', ...rest] = splitLines(told)
  const written = readKeepalivedFile({ output: rest.join('\n'), exitCode })
  const instance = findVrrpInstance(written?.instances ?? [], topology.vip)
  const owns = activeState === 'active' && (instance?.addresses.includes(topology.vip) ?? false)
  const disabled = listDisabledScripts(journal.trimStart())
  return { owns, tracked: owns ? (instance?.tracked ?? []).filter((name) => !disabled.includes(name)) : [] }
}

const maxRemarks = 5

const readRemarks = ({ output }: SectionOutput, node: string, resources: readonly string[]): string[] =>
  splitLines(output)
    .filter((line) => {
      const failed = /^\s*\* (?<resource>[\w-]+?)(?:_\w+_\d+)? .*\bon (?<where>\S+) /.exec(line)?.groups
      return failed === undefined
        ? /keepalived\.conf: Line \d+\)/.test(line)
        : failed['where'] === node && resources.includes(failed['resource'] ?? '')
    })
    .slice(0, maxRemarks)
    .map((line) => line.trim().replace(/^\* /, '').slice(0, 300))

/** Keeps the elements of the CIB that concern the VIP and HAProxy. */
const shownResource = (output: string): string =>
  splitLines(output)
    .filter((line) =>
      /IPaddr|haproxy|name="(?:ip|nic|cidr_netmask)"|<(?:clone|group|rsc_(?:colocation|order))\b/.test(line)
    )
    .map((line) => line.trim())
    .join('\n')
