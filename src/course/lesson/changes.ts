// This module tells whether commands change a controller or only read. An unknown program counts as reading.

import { listInvocations } from '../lint/commands.ts'
import { parseScript, type SimpleCommand } from '../lint/shell.ts'

const onController = [
  /^(?:cp|mv|rm|ln|mkdir|touch|tee|install|chmod|chown|chgrp|scp|rsync|nano|vim?|editor)\b/,
  /^(?:useradd|usermod|groupadd|chpasswd|update-ca-certificates|galera_new_cluster|corosync-keygen)\b/,
  /^(?:sed|perl) (?:.* )?(?:-\w*i|--in-place)/,
  /^(?:apt|apt-get) (?:.* )?(?:install|reinstall|remove|purge)\b/,
  /^systemctl (?:.* )?(?:start|stop|restart|reload|enable|disable|mask|unmask|edit|daemon-reload)\b/,
  /^sysctl .*(?:-p|--system|=)/,
  /^nft (?!(?:-\S+ )*list)/,
  /^rabbitmq(?:ctl|-plugins) (?:.* )?(?:join|stop|start|reset|enable|disable)/
]

/** These commands have the same effect on any controller. */
const inCluster = [
  /^crm (?:-\S+ )*(?:conf\w* (?!show|verify|get|help)|(?:resource|node) (?!status|show|list|locate|help))/,
  /^pcs (?!.*\b(?:status|config|show|list|describe|help)\b)\w+ \w/,
  /^crm_resource .*--(?:move|clear|ban|cleanup|set-parameter)\b/,
  /^corosync-cfgtool -R/,
  /^rabbitmq(?:ctl|-queues) (?:.* )?(?:add|set|delete|clear|change|forget|grow|shrink)/,
  /^(?:mariadb|mysql) .*(?<!show )\b(?:create|alter|drop|grant|revoke|set global)\b/is,
  /^(?:openstack|etcdctl) .*\b(?:create|set|unset|add|delete|remove)\b/,
  /^\w+-manage .*(?:sync|setup|bootstrap|rotate)/,
  /^ovn-[ns]bctl .*\b(?:set|add|del)\b/
]

const isChange = (command: SimpleCommand, patterns: readonly RegExp[] = [...onController, ...inCluster]): boolean =>
  command.writes.some((file) => !file.startsWith('/dev/')) ||
  listInvocations({ commands: [command], functions: [] }).some(
    ({ words }) => !words.includes('--help') && patterns.some((pattern) => pattern.test(words.join(' ')))
  )

export const changesSomething = (script: string): boolean =>
  parseScript(script).commands.some((command) => isChange(command))

/** Tells whether it matters on which controller a script runs. */
export const changesController = (script: string): boolean =>
  parseScript(script).commands.some((command) => isChange(command, onController))

/** The last command matters because it gives the script its exit code. */
export const endsWithChange = (script: string): boolean =>
  parseScript(script)
    .commands.slice(-1)
    .some((command) => isChange(command))
