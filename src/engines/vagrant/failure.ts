import { hideLogins } from '../../base/downloads.ts'
import { environmentError, QuorateError } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { findVagrantError, type VagrantError, type VagrantMessage } from './machine-readable.ts'

/** These errors for the user stand for failures of Vagrant, a provider or libvirt. */
type FailureCode =
  | 'vagrant-no-provider'
  | 'vagrant-virtualisation'
  | 'vagrant-kvm-loaded'
  | 'vagrant-encoding'
  | 'vagrant-range'
  | 'vagrant-box'
  | 'vagrant-locked'
  | 'vagrant-version'
  | 'vagrant-name-taken'
  | 'vagrant-disk-full'
  | 'vagrant-libvirt-down'
  | 'vagrant-plugin'
  | 'vagrant-too-old'
  | 'vagrant-module'
  | 'box-processor'

/** Ruby has these errors for a path with letters that the code page of Windows writes in another way. */
export const isEncodingFailure = /Encoding::\w+Error|incompatible character encodings/

/** A sign recognises a failure by the class of Vagrant's error or by its text. The first match counts. */
const signs: readonly (readonly [FailureCode, 'type' | 'text', RegExp])[] = [
  ['vagrant-disk-full', 'text', /no space left on device|ENOSPC|VERR_DISK_FULL|failure writing output to destination/i],
  ['vagrant-encoding', 'text', isEncodingFailure],
  ['vagrant-encoding', 'type', isEncodingFailure],
  ['vagrant-kvm-loaded', 'text', /VERR_VMX_IN_VMX_ROOT_MODE|VERR_SVM_IN_USE/],
  // Vagrant has one class for all these reasons, and takes Debian's warning about the module for a broken installation.
  ['vagrant-module', 'text', /VirtualBox is complaining that the (?:kernel module|installation is incomplete)/],
  ['vagrant-too-old', 'text', /version of VirtualBox installed\s+that is not supported/],
  ['box-processor', 'text', /VBOX_E_PLATFORM_ARCH_NOT_SUPPORTED/],
  ['vagrant-range', 'text', /not within the\s+allowed ranges|networks\.conf/i],
  [
    'vagrant-virtualisation',
    'text',
    /VERR_(?:VMX|SVM)_|VT-x is|AMD-V is|could not access KVM|failed to initialize kvm/i
  ],
  ['vagrant-libvirt-down', 'text', /failed to connect socket|cannot connect to .*libvirt/i],
  ['vagrant-name-taken', 'text', /already exists with uuid|already exists\. Please|is already in use/i],
  // Vagrant has no class for errors at its start.
  ['vagrant-version', 'text', /version to satisfy the following version requirements/i],
  ['vagrant-plugin', 'text', /plugins failed to initialize/i],
  ['vagrant-locked', 'type', /::(?:MachineLocked|MachineActionLockedError|EnvironmentLockedError)$/],
  ['vagrant-version', 'type', /::(?:VagrantVersionBad|ProviderIncompatible|VirtualBoxInvalidVersion)$/],
  ['vagrant-no-provider', 'type', /::(?:NoDefaultProvider|ProviderNotFound|ProviderNotUsable|VirtualBoxNotDetected)$/],
  ['vagrant-plugin', 'type', /::Plugin\w+$/],
  ['vagrant-box', 'type', /::(?:Box\w+|Downloader\w+)$/],
  ['vagrant-name-taken', 'type', /::(?:DomainNameExists|VMNameExists|NetworkNameAndAddressMismatch)$/]
]

/** Turns the text of a failure into one paragraph of limited length. */
export const formatDetail = (text: string): string => {
  const line = hideLogins(stripControl(text)).replace(/\s+/g, ' ').trim()
  return line.length > 400 ? `${line.slice(0, 400)}…` : line
}

export const explainFailure = (error: VagrantError): QuorateError => {
  const sign = signs.find(([, of, pattern]) => pattern.test(error[of]))
  // A long piece of advice stands before the name, which would be cut off.
  const ownName = error.type.endsWith('::BoxAddNameMismatch') ? /Actual name: \S+/.exec(error.text)?.[0] : undefined
  const detail = formatDetail(ownName ?? (error.text || error.type))
  return environmentError(sign?.[0] ?? 'vagrant-failed', { detail }, new Error(detail))
}

/** Returns the doctor's finding for an error that says why Vagrant cannot use an installed VirtualBox. */
export const findObstacle = (error: unknown): 'vagrant.module' | 'vagrant.too-old' | undefined => {
  const code = error instanceof QuorateError ? error.code : undefined
  return code === 'vagrant-module' ? 'vagrant.module' : code === 'vagrant-too-old' ? 'vagrant.too-old' : undefined
}

/** Vagrant reports only that a script in a machine has failed. The reason is in the script's output. */
const isScriptFailure = /SSH command responded with a non-zero exit status/

/** Returns the last lines of output from a machine, without the machine's name before them. */
const lastWords = (messages: readonly VagrantMessage[]): string =>
  messages
    .flatMap(({ type, data }) => (type === 'ui' && data[0] === 'detail' && data[1] ? [data[1]] : []))
    .slice(-3)
    .map((text) => text.replace(/^\s*[\w-]+:\s+/, ''))
    .join(' ')

/** Makes the error for the user from the messages of a failed call. @returns undefined if they name no error */
export const findFailure = (messages: readonly VagrantMessage[]): QuorateError | undefined => {
  const error = findVagrantError(messages)
  if (error === undefined) return undefined
  if (!isScriptFailure.test(error.text)) return explainFailure(error)
  const words = lastWords(messages)
  const known = explainFailure({ type: '', text: words })
  return known.code === 'vagrant-failed' ? environmentError('vagrant-setup', { detail: formatDetail(words) }) : known
}
