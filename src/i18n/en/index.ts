import { accidentErrors, accidents } from './accidents.ts'
import { backup, backupErrors } from './backup.ts'
import { challenge, challengeErrors } from './challenge.ts'
import { check, checkErrors } from './check.ts'
import { classErrors, classes } from './class.ts'
import { cli, cliErrors } from './cli.ts'
import { course, courseErrors } from './course.ts'
import { doctor, doctorErrors } from './doctor.ts'
import { drill, drillErrors } from './drill.ts'
import { engine, engineErrors } from './engine.ts'
import { exam, examErrors } from './exam.ts'
import { faults, faultsErrors } from './faults.ts'
import { grade, gradeErrors } from './grade.ts'
import { handIn } from './hand-in.ts'
import { help } from './help.ts'
import { homework, homeworkErrors } from './homework.ts'
import { lab, labErrors } from './lab.ts'
import { lessonRun } from './lesson-run.ts'
import { live } from './live.ts'
import { picture } from './picture.ts'
import { lessonParts, predictions, predictionsErrors } from './predictions.ts'
import { quorumModel } from './quorum-model.ts'
import { recordings, recordingsErrors } from './recordings.ts'
import { remarks, remarksErrors } from './remarks.ts'
import { rollback, rollbackErrors } from './rollback.ts'
import { site, siteErrors } from './site.ts'
import { today } from './today.ts'
import { tui } from './tui.ts'
import { vm, vmErrors } from './vm.ts'
import { web, webErrors } from './web.ts'
import { workspace, workspaceErrors } from './workspace.ts'

/** The English catalogue defines the shape of every other catalogue. */
export const en = {
  accidents,
  backup,
  challenge,
  check,
  class: classes,
  cli,
  course,
  doctor,
  drill,
  engine: {
    ...engine,
    steps: { ...engine.steps, ...lab.steps, ...drill.steps, ...faults.steps, ...classes.steps, ...challenge.steps }
  },
  exam,
  faults,
  grade,
  handIn,
  help,
  homework,
  lab,
  live,
  picture,
  predictions,
  lessonParts,
  quorumModel,
  recordings,
  lessonRun,
  remarks,
  rollback,
  site,
  today,
  tui,
  vm,
  web,
  workspace,
  errors: {
    ...accidentErrors,
    ...backupErrors,
    ...challengeErrors,
    ...checkErrors,
    ...classErrors,
    ...cliErrors,
    ...courseErrors,
    ...doctorErrors,
    ...drillErrors,
    ...engineErrors,
    ...examErrors,
    ...faultsErrors,
    ...gradeErrors,
    ...homeworkErrors,
    ...labErrors,
    ...predictionsErrors,
    ...recordingsErrors,
    ...remarksErrors,
    ...rollbackErrors,
    ...siteErrors,
    ...vmErrors,
    ...webErrors,
    ...workspaceErrors
  }
} as const
