/** These headings name the groups of commands. */
export const help = {
  learning: 'Learning:',
  handingIn: 'Grades, exams and your instructor:',
  controllers: 'The controllers:',
  teaching: 'Teaching and writing labs:',
  computer: 'This computer:',
  classSetup: 'Setting up:',
  classLesson: 'In a lesson:',
  classGrades: 'Grades and exams:',
  classEnd: 'Repairing and removing:'
} as const
