import { lazy, type ReactElement, Suspense } from 'react'
import { Loading } from '../frame/Loading.tsx'
import { useUi } from '../frame/ui.ts'
import type { DrillsScreenProps } from './DrillsScreen.tsx'

const DrillsScreen = lazy(async () => ({ default: (await import('./DrillsScreen.tsx')).DrillsScreen }))

/** Loads the screens of drills when they are first opened, so that they do not delay the UI's first frame. */
export const DrillsGate = ({
  shells,
  ...props
}: Omit<DrillsScreenProps, 'shells'> & { readonly shells: DrillsScreenProps['shells'] | undefined }):
  | ReactElement
  | false => {
  const { drill: words } = useUi().language.messages
  const loading = props.isVisible && <Loading scope="drills" title={words.title} text={words.ui.loading} />
  return shells === undefined ? (
    loading
  ) : (
    <Suspense fallback={loading}>
      <DrillsScreen {...props} shells={shells} />
    </Suspense>
  )
}
