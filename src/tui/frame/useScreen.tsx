import type { ReactElement } from 'react'
import { AskInstructor } from './AskInstructor.tsx'
import { Help } from './Help.tsx'
import type { CommandHandlers, KeyScope } from './keys.ts'
import { MessageList } from './MessageList.tsx'
import { Palette } from './Palette.tsx'
import { useUi } from './ui.ts'
import { useCommands } from './useKeys.ts'

/**
 * Gives a screen its keys, and the overlays that list them.
 * @param commands is undefined while the screen takes keys in another way, or does not show
 * @param takeFirst returns whether it took the key, which then is no command
 * @returns the overlay to show instead of the screen, if an overlay is open
 */
export const useScreen = (
  scope: KeyScope,
  commands: CommandHandlers | undefined,
  takeFirst?: (key: string) => boolean
): ReactElement | undefined => {
  const { overlay, keyTarget } = useUi()
  useCommands(scope, overlay === undefined ? commands : undefined, takeFirst)
  if (overlay === undefined || overlay === 'production' || commands === undefined) return undefined
  if (overlay === 'question') return <AskInstructor />
  if (overlay === 'messages') return <MessageList />
  return overlay === 'help' ? (
    <Help scope={scope} />
  ) : (
    <Palette scope={scope} commands={{ ...keyTarget.current.shared, ...commands }} />
  )
}
