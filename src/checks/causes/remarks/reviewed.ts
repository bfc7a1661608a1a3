// This module selects the part of a controller's setup that gets a second look when a lab has passed.

import type { CourseLab } from '../../../course/course.ts'
import { probeIds } from '../../../probes/registry.ts'
import { buildSetupScript, listPatterns, type RawSetup } from '../../../probes/setup/setup.ts'
import { buildCommandsScript, getStateCommands, listStates } from '../../../probes/setup/state.ts'
import { getSentText, script } from '../../../probes/shell.ts'
import { dropsPackets, matchesPattern, readDescription } from '../description.ts'
import { comparedStates, listSettings, type Setting } from '../settings.ts'
import { listComparedProbes } from '../subject.ts'

/** The review covers the shell patterns of a lab's files, and the names of the states that its services store. */
export interface Reviewed {
  readonly files: readonly string[]
  readonly states: readonly string[]
}

export const listReviewedPlaces = (labs: readonly CourseLab[]): Reviewed => {
  // The files of `site` are results of exercises.
  const own = probeIds.filter((id) => id !== 'site' && labs.some((lab) => listComparedProbes(lab).includes(id)))
  return {
    files: [...new Set([...listPatterns(own), ...labs.flatMap(({ files = [] }) => files)])],
    states: listStates(own).filter((name) => comparedStates.includes(name))
  }
}

export const hasPlace = ({ files, states }: Reviewed, place: string): boolean =>
  place === 'firewall' || states.includes(place) || matchesPattern(files, place)

/** @param seconds the time limit for each service */
export const buildReviewScript = ({ files, states }: Reviewed, seconds: number): string =>
  buildSetupScript(files, 'files') +
  `${getSentText(script('setup/read-own-setup.pl'))} 2>/dev/null </dev/null\n` +
  (states.length === 0 ? '' : buildCommandsScript(getStateCommands(states), seconds))

/** A description has the owner and mode as the first line of each file. */
export const isMode = ({ text }: Setting): boolean => /^\(\d{3,4} \S+\)$/.test(text)

/** Pacemaker's tools leave these defaults when they undo a change, and crmsh adds `interleave` to each new clone. */
const leftovers =
  /^(?:interleave=true|target-role=Started|standby=(?:off|false)|is-managed=true|maintenance(?:-mode)?=false)$/

/** Lists the settings, the owner and mode of each file with settings, and the rules that drop packets. */
export const listReviewedSettings = (raw: RawSetup, withoutSecrets: (text: string) => string): readonly Setting[] => {
  // The services have accepted the line ends of Windows, and each line of such a file would be a remark.
  const plain = raw.map((texts) => texts.map((text) => text.replaceAll('\r\n', '\n')))
  const settings = listSettings(plain, withoutSecrets).filter(({ text }) => !leftovers.test(text))
  const asSetting = (place: string, text: string): Setting => ({ place, scope: place, section: '', heading: '', text })
  const { firewall = [] } = readDescription(
    raw.filter(([word]) => word === 'firewall'),
    String
  )
  const files = new Set(settings.map(({ place }) => place))
  return [
    ...settings,
    ...raw.flatMap(([word, path = '', mode]) =>
      word === 'file' && files.has(path) ? asSetting(path, `(${mode})`) : []
    ),
    ...firewall.filter(dropsPackets).map((rule) => asSetting('firewall', rule))
  ]
}
