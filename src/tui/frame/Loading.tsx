import type { ReactElement } from 'react'
import { Frame } from './Frame.tsx'
import type { KeyScope } from './keys.ts'
import { drawNotice } from './notice.ts'
import { useUi } from './ui.ts'
import { useHeldKeys } from './useKeys.ts'

interface LoadingProps {
  readonly scope: KeyScope
  readonly title: string
  readonly text: string
}

/** Shows until the code of a screen is loaded. Keys that are pressed meanwhile wait for that screen. */
export const Loading = ({ scope, title, text }: LoadingProps): ReactElement => {
  const { size, paint } = useUi()
  useHeldKeys(true)
  return (
    <Frame scope={scope} title={title} foot={[]} notice={drawNotice({ text, tone: 'quiet' }, size.columns, paint)} />
  )
}
