import * as z from 'zod'
import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { defineProbe, notUnderstood, type SectionOutput, splitLines } from '../../probe.ts'
import { en } from './site.en.ts'
import { zhCN } from './site.zh-CN.ts'

/** These words say how `/etc/motd` describes the controller. */
const bannerWords = ['right', 'others', 'incomplete', 'absent'] as const

const bannerParts = ['name', 'management', 'cluster'] as const

const measurementWords = ['whole', 'incomplete', 'absent'] as const

/** These words say what the host name `api` resolves to. */
const apiWords = ['vip', 'ambiguous', 'elsewhere', 'unresolved'] as const

const bannerFile = '/etc/motd'
const baselineFile = '/root/baseline.txt'
const afterFile = '/root/after.txt'

/** The times in these files differ on each controller and in each run, so a difference says nothing. */
export const measurementFiles: readonly string[] = [baselineFile, afterFile]

/** This limit is far more than anybody writes into these files by hand. */
const maxBytes = 16_384

const reading = (file: string) => ({ command: `head -c ${maxBytes} ${file}` })

/**
 * This probe reads the operators' notes: the message of the day, measurements of the networks, and the host name of the
 * API. It is separate from `host`, so that the notes explain no other failure. It parses the output of Debian 12:
 * base-files 12.4, iputils-ping 20221126, libc-bin 2.36.
 */
export const site = defineProbe({
  id: 'site',
  words: { en, 'zh-CN': zhCN },
  files: ['/etc/motd', '/root/baseline.txt', '/root/after.txt'],
  sections: {
    banner: reading(bannerFile),
    baseline: reading(baselineFile),
    after: reading(afterFile),
    api: { command: 'getent ahostsv4 api' }
  },
  facts: {
    banner: {
      /** With `right`, `/etc/motd` names this controller and both of its addresses, and no other controller. */
      banner: z.enum(bannerWords),
      /** The banner lacks this name or these addresses of the controller. */
      bannerLacks: z.array(z.enum(bannerParts)),
      /** The banner has the name or an address of these other controllers. */
      bannerOthers: z.array(z.enum(nodeNames))
    },
    baseline: {
      /**
       * With `whole`, `/root/baseline.txt` has the last lines of `ping` for both other controllers on both networks.
       */
      baseline: z.enum(measurementWords),
      /** The file has no reply from these addresses of other controllers. */
      baselineMissing: z.array(z.string())
    },
    after: {
      /** These facts say the same about `/root/after.txt`. */
      after: z.enum(measurementWords),
      afterMissing: z.array(z.string())
    },
    api: {
      /** With `vip`, the name `api` resolves to the VIP only. */
      api: z.enum(apiWords),
      apiAddresses: z.array(z.string())
    }
  },
  absenceShownBy: 'banner',
  parse: (sections, context) => {
    const banner = readBanner(sections.banner, context)
    const baseline = readMeasurements(sections.baseline, context)
    const after = readMeasurements(sections.after, context)
    const api = readApi(sections.api, context)
    if (!banner || !baseline || !after || !api) return notUnderstood
    const words = [banner.word, baseline.word, after.word]
    if (api.word === 'unresolved' && words.every((word) => word === 'absent')) return { kind: 'absent' }
    return {
      kind: 'known',
      facts: {
        banner: banner.word,
        bannerLacks: banner.lacks,
        bannerOthers: banner.others,
        baseline: baseline.word,
        baselineMissing: baseline.missing,
        after: after.word,
        afterMissing: after.missing,
        api: api.word,
        apiAddresses: api.addresses
      }
    }
  }
})

/** Returns the text of a file, an empty text for a missing file, and undefined if the file cannot be read. */
const textOf = ({ output, exitCode }: SectionOutput): string | undefined => {
  if (exitCode === 0) return output
  return /^head: .*: No such file or directory\s*$/.test(output) ? '' : undefined
}

const readBanner = (section: SectionOutput, { node, topology }: ProbeContext) => {
  const text = textOf(section)
  if (text === undefined) return undefined
  const words = text
    .toLowerCase()
    .split(/[^\w.-]+/)
    .map((word) => word.replace(/\.$/, ''))
  const own = (name: NodeName): Readonly<Record<(typeof bannerParts)[number], boolean>> => ({
    name: words.some((word) => word === name || word.startsWith(`${name}.`)),
    management: words.includes(topology.nodes[name].management),
    cluster: words.includes(topology.nodes[name].cluster)
  })
  const said = own(node)
  const lacks = bannerParts.filter((word) => !said[word])
  const others = nodeNames.filter((name) => name !== node && Object.values(own(name)).includes(true))
  const word = bannerWord(lacks.length, others.length)
  return { word, lacks, others }
}

const bannerWord = (lacks: number, others: number): (typeof bannerWords)[number] => {
  if (others > 0) return 'others'
  if (lacks === 0) return 'right'
  return lacks === bannerParts.length ? 'absent' : 'incomplete'
}

const readMeasurements = (section: SectionOutput, { node, topology }: ProbeContext) => {
  const text = textOf(section)
  if (text === undefined) return undefined
  const answered = answeredIn(text)
  const missing = nodeNames
    .filter((name) => name !== node)
    .flatMap((name) => Object.values(topology.nodes[name]))
    .filter((address) => !answered.has(address))
  return { word: measurementWord(text, missing.length), missing }
}

const measurementWord = (text: string, missing: number): (typeof measurementWords)[number] => {
  if (missing === 0) return 'whole'
  return text.trim() === '' ? 'absent' : 'incomplete'
}

/** `ping` names its target in these lines. For a host name, only the first line has the address. */
const measurementLine = /^(?:PING \S{1,253} \((?<begun>[\d.]{7,15})\)|--- (?<ended>[\d.]{7,15}) ping statistics ---$)/

/** Finds the addresses that replied. `ping` prints the line `rtt` only after a reply. */
const answeredIn = (text: string): ReadonlySet<string> => {
  const answered = new Set<string>()
  let asked: string | undefined
  for (const line of splitLines(text)) {
    const { begun, ended } = measurementLine.exec(line)?.groups ?? {}
    asked = begun ?? ended ?? asked
    if (asked !== undefined && /^rtt min\/avg\/max\/mdev = \d+\.\d+\//.test(line)) {
      answered.add(asked)
      asked = undefined
    }
  }
  return answered
}

const nameUnknown = 2

const maxAddresses = 8

const readApi = ({ output, exitCode }: SectionOutput, { topology }: ProbeContext) => {
  const found = [...output.matchAll(/^(?<address>\d{1,3}(?:\.\d{1,3}){3})\s+(?:STREAM|DGRAM|RAW)\b/gm)]
  const addresses = [...new Set(found.map(({ groups }) => groups?.['address'] ?? ''))].slice(0, maxAddresses)
  const isEmpty = output.trim() === ''
  if (exitCode === nameUnknown && isEmpty) return { word: 'unresolved' as const, addresses }
  if (exitCode !== 0 || addresses.length === 0) return undefined
  return { word: apiWord(addresses, topology.vip), addresses }
}

const apiWord = (addresses: readonly string[], vip: string): (typeof apiWords)[number] => {
  if (!addresses.includes(vip)) return 'elsewhere'
  return addresses.length === 1 ? 'vip' : 'ambiguous'
}
