import { useEffect, useMemo, useRef, useState } from 'react'
import type { Messages } from '../../i18n/messages.ts'
import type { UiServices } from '../frame/ui.ts'
import type { ShellDeck } from '../shell/deck.ts'

type LabModule = typeof import('./lab-module.ts')

export interface LoadedLab extends LabModule {
  /** The shells on the controllers stay open when the lab is closed. */
  readonly shells: ShellDeck
}

/** Loads a lab's screen, with Markdown and the terminal emulator, after the first frame, so the UI shows sooner. */
export const useLabModule = (
  { machines, capabilities, recheck }: UiServices,
  messages: Messages
): LoadedLab | undefined => {
  // A change of language must not close the shells.
  const latest = useRef(messages)
  latest.current = messages
  const [module, setModule] = useState<LabModule>()
  useEffect(() => {
    import('./lab-module.ts').then(
      (loaded) => setModule(loaded),
      (error: unknown) =>
        setModule(() => {
          // The error is thrown inside React, so that Ink restores the terminal.
          throw error
        })
    )
  }, [])
  const loaded = useMemo(
    () =>
      module && {
        ...module,
        shells: new module.ShellDeck({
          open: async (node, size, switchesOn) =>
            (await machines.get()).openShell(
              node,
              size,
              module.buildShellVariables(latest.current.tui.code.stopped),
              switchesOn
            ),
          capabilities,
          onCommandEnd: () => recheck.outdate(),
          onSeen: (...seen) => machines.getState()?.commandLog.note(...seen)
        })
      },
    [module, machines, capabilities, recheck]
  )
  useEffect(() => () => loaded?.shells.close(), [loaded])
  return loaded
}
