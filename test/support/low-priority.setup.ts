import { getPriority, setPriority } from 'node:os'

// On a new machine, the smoke test takes longest, because it builds the image. So it gets the processors first.
setPriority(Math.max(getPriority(), 10))
