/** An open-book exam of an old course gets these dates. By these dates, its old submissions find the exam. */
export const alwaysOpen = { opens: '2000-01-01T00:00:00+00:00', closes: '2099-12-31T23:59:59+00:00' } as const
