import * as fc from 'fast-check'

// A property test without a seed of its own would fail only now and then, in a change that has nothing to do with it.
fc.configureGlobal({ seed: 1 })
