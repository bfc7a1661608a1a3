export const help = {
  learning: '学习：',
  handingIn: '成绩、考试和联系教师：',
  controllers: '控制节点：',
  teaching: '教学和编写实验：',
  computer: '本机：',
  classSetup: '准备：',
  classLesson: '课堂上：',
  classGrades: '成绩和考试：',
  classEnd: '修复和删除：'
} as const
