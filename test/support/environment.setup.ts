// `unstubEnvs` acts before each test. The next file of a worker would still load with the variables of the last test.

import { afterAll, vi } from 'vitest'

afterAll(() => void vi.unstubAllEnvs())
