import { unwatchFile, watchFile } from 'node:fs'
import { useEffect } from 'react'
import type { Home } from '../../lab/store/home.ts'

/** Calls back when the journal has grown. A command in another terminal may have changed the points. */
export const useJournalChanges = ({ journal }: Home, onChange: () => void): void =>
  useEffect(() => {
    watchFile(journal, { interval: 2000, persistent: false }, onChange)
    return () => unwatchFile(journal, onChange)
  }, [journal, onChange])
