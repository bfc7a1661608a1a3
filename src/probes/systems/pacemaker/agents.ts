// This probe finds what a controller lacks to take a resource over. Pacemaker tells only after a failed start there.

import * as z from 'zod'
import { defineProbe, notUnderstood, splitLines } from '../../probe.ts'
import { script } from '../../shell.ts'
import { en } from './agents.en.ts'
import { zhCN } from './agents.zh-CN.ts'
import { configurationFile } from './sections.ts'

export const agents = defineProbe({
  id: 'agents',
  words: { en, 'zh-CN': zhCN },
  sections: { missing: { command: script('systems/pacemaker/find-missing.sh', configurationFile) } },
  facts: {
    missing: {
      /** These units of resources do not exist here, are masked, or have a setting that systemd refuses. */
      missingUnits: z.array(z.string()),
      /** An entry looks like `ocf:heartbeat:IPaddr2`. */
      missingResourceAgents: z.array(z.string()),
      /** An entry looks like `fence_redfish`. */
      missingFenceAgents: z.array(z.string())
    }
  },
  absenceShownBy: 'missing',
  parse: ({ missing: { output, exitCode } }) => {
    if (exitCode !== 0) return notUnderstood
    const lines = splitLines(output).map((line) => line.split(' '))
    const listMissing = (wanted: string): string[] => [
      ...new Set(lines.flatMap(([kind, name]) => (kind === wanted && name !== undefined ? name : [])))
    ]
    return {
      kind: 'known',
      facts: {
        missingUnits: listMissing('unit'),
        missingResourceAgents: listMissing('agent'),
        missingFenceAgents: listMissing('fence-agent')
      }
    }
  }
})
