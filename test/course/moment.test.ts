import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { parseMoment } from '../../src/course/grading/moment.ts'

describe('a date as people type it', () => {
  it.each([
    ['2027-03-01', '2027-03-01T23:59:59+01:00'],
    ['2027/7/1 9:00', '2027-07-01T09:00:00+02:00'],
    ['２０２７-０３-０１ １２:３０', '2027-03-01T12:30:00+01:00'],
    ['2027-03-01 12:30 UTC', '2027-03-01T12:30:00+00:00'],
    ['2027-03-01T12:30:15-0330', '2027-03-01T12:30:15-03:30'],
    ['2027-02-30', undefined],
    ['2027-03-01 25:00', undefined],
    ['01/03/2027', undefined]
  ])('%s is %s in Berlin', (text, moment) => {
    vi.stubEnv('TZ', 'Europe/Berlin')
    onTestFinished(() => void vi.unstubAllEnvs())
    expect(parseMoment(text)).toBe(moment)
  })

  it.each([
    ['2027-03-28 01:30', 'Europe/Berlin', '2027-03-28T01:30:00+01:00'],
    ['2027-03-28 03:30', 'Europe/Berlin', '2027-03-28T03:30:00+02:00'],
    ['2027-03-14 03:30', 'America/New_York', '2027-03-14T03:30:00-04:00'],
    ['2027-03-01', 'Asia/Kolkata', '2027-03-01T00:00:00+05:30'],
    ['2027-03-01', 'UTC', '2027-03-01T00:00:00+00:00']
  ])('%s begins in %s at %s', (text, timeZone, moment) => {
    expect(parseMoment(text, { timeZone, day: 'start' })).toBe(moment)
  })

  it('in the form of ISO 8601 is that second', async () => {
    await fc.assert(
      fc.property(fc.nat(4_000_000_000), (seconds) => {
        expect(Date.parse(parseMoment(new Date(seconds * 1000).toISOString()) ?? '')).toBe(seconds * 1000)
      })
    )
  })
})

it('a day whose midnight summer time skips begins at its first instant, and not on the day before', () => {
  expect(parseMoment('2027-09-05', { timeZone: 'America/Santiago', day: 'start' })).toBe('2027-09-05T01:00:00-03:00')
})

it('a day whose last hour comes twice ends with the second of these hours', () => {
  expect(parseMoment('2027-04-03', { timeZone: 'America/Santiago' })).toBe('2027-04-03T23:59:59-04:00')
})
