import { buildTopology, defaultPrefix } from '../../base/topology.ts'
import { type Locale, type LocalizedText, locales } from '../../i18n/messages.ts'
import type { SourceLocation } from '../../i18n/subjects/course-problem.ts'
import { expectationsOfChecks, isExperiment, listCourseLanguages } from '../course.ts'
import { evaluateFormula, listFormulaVariables, NotAFormula, parseFormula } from '../formula.ts'
import type { ParsedCourse, ParsedExperiments, ParsedLab } from '../load/parse.ts'
import { describeUnknown, type ReportProblem } from '../load/report-problem.ts'
import { locateValues, type Path, type Places } from '../load/yaml.ts'
import type { ExperimentStep } from '../schema/check.ts'
import type { VariableDefinition } from '../schema/course.ts'
import {
  drawValues,
  findPlaceholders,
  isNumeric,
  listBuiltInVariables,
  parseWholePlaceholder,
  type Values
} from '../variables.ts'

/** These seeds draw sample values, with which each formula must give a number. */
const sampleSeeds = ['first', 'second', 'third']

/** The vocabulary has the variables that texts may name. */
interface Vocabulary {
  /** A translated course is written in both languages. */
  readonly isTranslated: boolean
  readonly variables: readonly string[]
  readonly definitions: Readonly<Record<string, VariableDefinition>>
  readonly samples: readonly Values[]
}

/** Checks the variables and translations of texts, and the formulas of questions. */
export const lintTexts = (parsed: ParsedCourse, report: ReportProblem): void => {
  const topology = buildTopology(defaultPrefix)
  const definitions = parsed.file?.content.variables ?? {}
  const builtIn = listBuiltInVariables(topology)
  const vocabulary: Vocabulary = {
    isTranslated: listCourseLanguages(parsed.file?.content).length > 1,
    variables: [...builtIn, ...Object.keys(definitions)],
    definitions,
    samples: sampleSeeds.map((seed) => drawValues(definitions, seed, topology))
  }
  if (parsed.file !== undefined) {
    const places = locateValues(parsed.file.source)
    for (const name of Object.keys(definitions).filter((one) => builtIn.includes(one))) {
      report(places.ofKey(['variables', name]), { code: 'duplicate', of: 'variable', id: name })
    }
    const passwords = Object.keys(definitions).filter((name) => definitions[name]?.kind === 'password')
    for (const [name, one] of Object.entries(definitions)) {
      if (one.kind === 'mysql-hash' && !passwords.includes(one.of)) {
        report(places.of(['variables', name, 'of']), describeUnknown('variable', one.of, passwords))
      }
    }
  }
  for (const lab of parsed.labs) lintLabTexts(lab, vocabulary, report)
  if (parsed.experiments !== undefined) lintSharedTexts(parsed.experiments, vocabulary, report)
  for (const { definitions: all, source } of parsed.diagnoses) {
    const places = locateValues(source)
    for (const [index, diagnosis] of all.entries()) {
      // Names with a dot are facts, which `check/lint.ts` checks.
      const check = (text: string, path: Path): void =>
        lintPlaceholders(
          text,
          [...vocabulary.variables, 'node'],
          places.of(path),
          report,
          (name) => !name.includes('.')
        )
      for (const locale of locales) check(diagnosis.message[locale], [index, 'message', locale])
      if (diagnosis.look !== undefined) check(diagnosis.look, [index, 'look'])
      if (vocabulary.isTranslated)
        lintTranslation(diagnosis.message, (locale) => places.of([index, 'message', locale]), report)
      lintExpectation(diagnosis.when, vocabulary, places, [index, 'when'], report)
    }
  }
}

/** Reports variables in a text that are not defined. */
export const lintPlaceholders = (
  text: string,
  known: readonly string[],
  place: SourceLocation,
  report: ReportProblem,
  concerns: (name: string) => boolean = () => true
): void => {
  for (const name of findPlaceholders(text).filter(concerns)) {
    if (!known.includes(name)) report(place, describeUnknown('variable', name, known))
  }
}

/** Checks that a text is translated, and uses the same variables in both languages. */
const lintTranslation = (
  text: LocalizedText,
  placeOf: (locale: Locale) => SourceLocation,
  report: ReportProblem
): void => {
  const words = text.en.match(/[A-Za-z]{2,}/g) ?? []
  // Short equal texts may be names or commands.
  if (text.en === text['zh-CN'] && words.length > 4) report(placeOf('zh-CN'), { code: 'same-text' })
  for (const locale of locales) {
    const [other] = locales.filter((one) => one !== locale)
    const others = findPlaceholders(text[other ?? locale])
    for (const name of findPlaceholders(text[locale])) {
      if (!others.includes(name)) report(placeOf(locale), { code: 'one-language-variable', name, locale })
    }
  }
}

const lintText = (
  text: LocalizedText,
  path: Path,
  vocabulary: Vocabulary,
  places: Places,
  report: ReportProblem
): void => {
  const placeOf = (locale: Locale): SourceLocation => places.of([...path, locale])
  if (vocabulary.isTranslated) lintTranslation(text, placeOf, report)
  for (const locale of locales) lintPlaceholders(text[locale], vocabulary.variables, placeOf(locale), report)
}

const lintSteps = (
  steps: readonly ExperimentStep[],
  path: Path,
  vocabulary: Vocabulary,
  places: Places,
  report: ReportProblem
): void => {
  for (const [at, step] of steps.entries()) {
    lintText(step.says, [...path, at, 'says'], vocabulary, places, report)
    const written = { ...step, client: JSON.stringify(step.client, undefined, 1) }
    for (const key of ['run', 'undo', 'client'] as const)
      lintPlaceholders(written[key] ?? '', vocabulary.variables, places.of([...path, at, key]), report)
  }
}

const lintSharedTexts = (
  { content, source }: ParsedExperiments,
  vocabulary: Vocabulary,
  report: ReportProblem
): void => {
  const places = locateValues(source)
  const texts = (text: LocalizedText | undefined, ...path: Path): void =>
    text && lintText(text, path, vocabulary, places, report)
  const steps = (all: readonly ExperimentStep[], ...path: Path): void =>
    lintSteps(all, path, vocabulary, places, report)
  for (const [at, promise] of content.promises.entries()) {
    texts(promise.title, 'promises', at, 'title')
    for (const key of ['healthy', 'before', 'during', 'after'] as const) steps(promise[key], 'promises', at, key)
  }
  for (const [at, fault] of content.faults.entries()) {
    for (const key of ['during', 'after'] as const) texts(fault[key], 'faults', at, key)
    texts(fault.menu?.title, 'faults', at, 'menu', 'title')
    steps(fault.menu?.inject ?? [], 'faults', at, 'menu', 'inject')
    for (const key of ['inject', 'repair'] as const) steps(fault[key], 'faults', at, key)
  }
  for (const [at, sequence] of content.sequences.entries()) steps(sequence.steps, 'sequences', at, 'steps')
}

const lintLabTexts = ({ lab, source }: ParsedLab, vocabulary: Vocabulary, report: ReportProblem): void => {
  const places = locateValues(source)
  const check = (text: LocalizedText, ...path: Path): void => lintText(text, path, vocabulary, places, report)
  check(lab.title, 'title')
  check(lab.summary, 'summary')
  for (const [index, task] of lab.tasks.entries()) {
    check(task.title, 'tasks', index, 'title')
    for (const [rung, hint] of task.hints.entries()) check(hint, 'tasks', index, 'hints', rung)
  }
  for (const [index, one] of lab.checks.entries()) {
    check(one.title, 'checks', index, 'title')
    check(one.why, 'checks', index, 'why')
    if ('finds' in one && one.finds !== undefined) check(one.finds, 'checks', index, 'finds')
    if (isExperiment(one)) {
      const own = one.experiment.filter(({ isShared }) => !isShared)
      lintSteps(own, ['checks', index, 'experiment'], vocabulary, places, report)
    } else {
      for (const key of expectationsOfChecks) {
        lintExpectation(one[key] ?? {}, vocabulary, places, ['checks', index, key], report)
      }
    }
  }
  lintPlaceholders(lab.defects?.seed ?? '', vocabulary.variables, places.of(['defects', 'seed']), report)
  for (const [index, { undo }] of lab.mistakes.entries()) {
    lintPlaceholders(undo || '', vocabulary.variables, places.of(['mistakes', index, 'undo']), report)
  }
  for (const [index, entry] of (lab.repairs ?? []).entries()) {
    if (typeof entry === 'string') continue
    check(entry.complaint, 'repairs', index, 'complaint')
    lintPlaceholders(entry.command, vocabulary.variables, places.of(['repairs', index, 'command']), report)
  }
  for (const [index, question] of lab.quiz.entries()) {
    check(question.question, 'quiz', index, 'question')
    if (question.kind === 'choice') {
      for (const [at, choice] of question.choices.entries()) {
        check(choice.text, 'quiz', index, 'choices', at, 'text')
        check(choice.explain, 'quiz', index, 'choices', at, 'explain')
      }
      continue
    }
    check(question.explain, 'quiz', index, 'explain')
    lintAnswer(question.answer, vocabulary, places.of(['quiz', index, 'answer']), report)
    for (const [at, { answer, explain }] of question.misconceptions.entries()) {
      check(explain, 'quiz', index, 'misconceptions', at, 'explain')
      lintAnswer(answer, vocabulary, places.of(['quiz', index, 'misconceptions', at, 'answer']), report)
    }
  }
  for (const [index, route] of lab.routes.entries()) check(route.title, 'routes', index, 'title')
  for (const [index, { title, run, args }] of (lab.live ?? []).entries()) {
    check(title, 'live', index, 'title')
    lintExpectation({ run, args }, vocabulary, places, ['live', index], report)
  }
}

/** Checks the texts inside the matchers of an expectation. */
const lintExpectation = (
  expectation: Readonly<Record<string, unknown>>,
  vocabulary: Vocabulary,
  places: Places,
  path: Path,
  report: ReportProblem
): void => {
  const visit = (value: unknown, at: Path): void => {
    if (typeof value === 'string') lintPlaceholders(value, vocabulary.variables, places.of(at), report)
    else if (Array.isArray(value)) for (const [index, item] of value.entries()) visit(item, [...at, index])
    else if (typeof value === 'object' && value !== null) {
      for (const [key, item] of Object.entries(value)) {
        visit(item, [...at, key])
        if (key === 'gte' || key === 'lte') lintBound(item, vocabulary, places.of([...at, key]), report)
      }
    }
  }
  visit(expectation, path)
}

const lintBound = (bound: unknown, { definitions }: Vocabulary, place: SourceLocation, report: ReportProblem): void => {
  const name = typeof bound === 'string' ? parseWholePlaceholder(bound) : undefined
  if (name !== undefined && !isNumeric(definitions[name])) report(place, { code: 'not-a-number', name })
}

/** Checks that the answer of a question is a number for every learner. */
const lintAnswer = (
  answer: number | string,
  vocabulary: Vocabulary,
  place: SourceLocation,
  report: ReportProblem
): void => {
  if (typeof answer === 'number') return
  try {
    const formula = parseFormula(answer)
    const unknown = listFormulaVariables(formula).filter((name) => !vocabulary.variables.includes(name))
    for (const name of unknown) report(place, describeUnknown('variable', name, vocabulary.variables))
    const isNumber = vocabulary.samples.every((values) => Number.isFinite(evaluateFormula(formula, values)))
    if (unknown.length === 0 && !isNumber) report(place, { code: 'formula-value', formula: answer.slice(0, 80) })
  } catch (error) {
    if (!(error instanceof NotAFormula)) throw error
    report(place, { code: 'formula', formula: answer.slice(0, 80) })
  }
}
