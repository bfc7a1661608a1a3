/** The UI ends with this in place of an exit code. Its command then begins or ends the exam, and opens it again. */
export const toExam = -1
