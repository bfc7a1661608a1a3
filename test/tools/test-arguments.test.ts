import { describe, expect, it } from 'vitest'
import { readTestArguments } from './test-arguments.ts'

const read = (typed: readonly string[], environment = {}) => readTestArguments(typed, ['unit', 'smoke'], environment)

describe('the arguments of npm test', () => {
  it('allow no installation by default', () => {
    expect(read([], { CI: 'false' })).toEqual({
      extra: ['--project=unit', '--project=smoke', '--project=isolated'],
      mayInstall: false,
      needsEngine: true,
      needsBrowser: false
    })
  })

  it.each([
    [['--yes'], {}],
    [[], { npm_config_yes: 'true' }],
    [[], { CI: 'true' }]
  ])('allow it with %j and %j, and Vitest gets no option that it does not know', (typed, environment) => {
    expect(read(typed, environment)).toMatchObject({
      mayInstall: true,
      extra: ['--project=unit', '--project=smoke', '--project=isolated']
    })
  })

  it.each([
    [['--project', 'unit'], false],
    [['a.test.ts', '--project=unit'], false],
    [['--project', 'unit', '--project=e2e'], true]
  ])('%j replace the projects; an engine is needed: %s', (typed, needsEngine) => {
    expect(read(typed)).toMatchObject({ extra: ['--project=isolated', ...typed], needsEngine })
  })
})
