// A lab can be homework and part of several exams. So outside its workspace, an item of an exam has the exam in its id.

/** Returns `midterm.galera-running` for `galera.running`, and `midterm.patch-night` for `drills.patch-night`. */
export const addExamToId = (exam: string, id: string): string =>
  `${exam}.${id.replace(/^drills\./, '').replace('.', '-')}`

/** Reverses `addExamToId`, given the ids of the exam's labs and drills. The result is undefined for other work. */
export const removeExamFromId = (
  exam: string,
  { labs, drills = [] }: { readonly labs: readonly string[]; readonly drills?: readonly string[] | undefined },
  id: string
): string | undefined => {
  if (!id.startsWith(`${exam}.`)) return undefined
  const name = id.slice(exam.length + 1)
  const [lab] = labs
    .filter((own) => name.startsWith(`${own}-`))
    .toSorted((first, second) => second.length - first.length)
  return lab === undefined || drills.includes(name) ? `drills.${name}` : `${lab}.${name.slice(lab.length + 1)}`
}
