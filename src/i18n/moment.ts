/** Formats `2027-03-08T23:59:59+01:00` as `2027-03-08 23:59 UTC+01:00`. */
export const plainMoment = (moment: string): string => moment.replace(/T(\d\d:\d\d)[\d:.]*(?:Z|\+00:00)?/, ' $1 UTC')
