/** This part of the UI is loaded after the first frame. */

export { buildShellVariables } from '../../render/terminal/shell-integration.ts'
export { FaultScreen } from '../cluster/FaultScreen.tsx'
export { HomeState } from '../cluster/HomeState.tsx'
export { RepeatScreen } from '../quiz/RepeatScreen.tsx'
export { ShellDeck } from '../shell/deck.ts'
export { ChallengeScreen } from './challenge/ChallengeScreen.tsx'
export { LabScreen } from './LabScreen.tsx'
export { ProductionPage } from './ProductionPage.tsx'
