import { getMessage } from '../../base/errors.ts'
import { buildTopology, defaultPrefix } from '../../base/topology.ts'
import { expectationsOfChecks, isExperiment } from '../../course/course.ts'
import { lintContent } from '../../course/lint/lint.ts'
import { lintPlaceholders } from '../../course/lint/lint-texts.ts'
import { isInherited } from '../../course/load/built-in.ts'
import { findSizeProblem } from '../../course/load/files.ts'
import { type ParsedCourse, parseCourse } from '../../course/load/parse.ts'
import { prepareProblemsForDisplay } from '../../course/load/problem.ts'
import { describeUnknown, type ReportProblem } from '../../course/load/report-problem.ts'
import { readSources, requireCourse } from '../../course/load/sources.ts'
import { locateValues, type Path, type Places } from '../../course/load/yaml.ts'
import { listCourseFiles } from '../../course/parts-of-folder.ts'
import type { CourseFile } from '../../course/schema/course.ts'
import type { Expectation, Literal, WrittenMatcher } from '../../course/schema/matcher.ts'
import {
  findPlaceholders,
  getTopologyVariables,
  isNumeric,
  listBuiltInVariables,
  parseWholePlaceholder
} from '../../course/variables.ts'
import { locales } from '../../i18n/messages.ts'
import type { Problem, ProblemDetail, SourceLocation } from '../../i18n/subjects/course-problem.ts'
import { describeFact, describeProbe, type FactType, facts, findGeneralProbe } from '../../probes/registry.ts'
import { lintAnswers } from './lint-answers.ts'

/**
 * Finds the mistakes in a course that show without controllers, ordered by file and line.
 * @throws call error `course-absent` if the folder holds no course
 */
export const lintCourse = async (folder: string): Promise<readonly Problem[]> => {
  const sources = await readSources(folder)
  requireCourse(sources)
  // A lesson or a script that is not read would look like a missing file.
  const oversized = listCourseFiles(folder).flatMap((file) => findSizeProblem(file) ?? [])
  if (oversized.length > 0) return prepareProblemsForDisplay(oversized)
  const parsed = parseCourse(sources)
  // Without course.yaml every lab would look unused, and every variable unknown.
  if (parsed.file === undefined) return prepareProblemsForDisplay(parsed.problems)
  const { content: file } = parsed.file
  // Inherited diagnoses also name labs that this course has not chosen.
  const isOwn = ({ place, code }: Problem): boolean => code === 'exam-gap' || !isInherited({ file }, place.file)
  return prepareProblemsForDisplay([
    ...parsed.problems,
    ...[...(await lintContent(parsed)), ...lintFacts(parsed)].filter(isOwn)
  ])
}

/** Checks and diagnoses may only name facts that exist, and matchers that fit their types. */
const lintFacts = (parsed: ParsedCourse): readonly Problem[] => {
  const problems: Problem[] = []
  const report: ReportProblem = (place, detail) => problems.push({ ...detail, place })
  const variables = parsed.file?.content.variables ?? {}
  for (const { lab, source } of parsed.labs) {
    const places = locateValues(source)
    for (const [index, check] of lab.checks.entries()) {
      for (const problem of lintAnswers(check)) report(places.of(['checks', index, 'id']), problem)
      if (isExperiment(check)) continue
      for (const key of expectationsOfChecks) {
        lintExpectation(check[key] ?? {}, variables, places, ['checks', index, key], report)
      }
    }
  }
  for (const { definitions, source } of parsed.diagnoses) {
    const places = locateValues(source)
    for (const [index, { when, explains, message, look, run = '' }] of definitions.entries()) {
      lintExpectation(when, variables, places, [index, 'when'], report)
      lintPlaceholders(run, listVariables(variables), places.of([index, 'run']), report)
      for (const [at, fact] of explains.entries()) {
        if (!describeFact(fact)) report(places.of([index, 'explains', at]), describeUnknownFact(fact))
      }
      for (const locale of locales) lintMentions(message[locale], places.of([index, 'message', locale]), report)
      if (look !== undefined) lintMentions(look, places.of([index, 'look']), report)
    }
  }
  return problems
}

const listVariables = (variables: CourseFile['variables']): readonly string[] => [
  ...listBuiltInVariables(buildTopology(defaultPrefix)),
  ...Object.keys(variables)
]

const describeUnknownFact = (fact: string): ProblemDetail => {
  const general = findGeneralProbe(fact)
  const known = general === undefined ? [...facts.keys()] : describeProbe(general).map(({ key }) => key)
  return describeUnknown('fact', fact, known)
}

const lintMentions = (text: string, place: SourceLocation, report: ReportProblem): void => {
  for (const name of findPlaceholders(text)) {
    if (name.includes('.') && !describeFact(name)) report(place, describeUnknownFact(name))
  }
}

const lintExpectation = (
  expectation: Expectation,
  variables: CourseFile['variables'],
  places: Places,
  path: Path,
  report: ReportProblem
): void => {
  for (const [fact, matcher] of Object.entries(expectation)) {
    const description = describeFact(fact)
    lintPlaceholders(fact, listVariables(variables), places.ofKey([...path, fact]), report)
    if (description === undefined) report(places.ofKey([...path, fact]), describeUnknownFact(fact))
    else lintMatcher(fact, matcher, description.type, variables, places.of([...path, fact]), report)
  }
}

const lintMatcher = (
  fact: string,
  matcher: WrittenMatcher,
  type: FactType,
  variables: CourseFile['variables'],
  place: SourceLocation,
  report: ReportProblem
): void => {
  const cannotApply = (name: string): void =>
    report(place, { code: 'fact-type', fact, matcher: name, type: typeText(type) })
  const literal = (value: Literal, of: FactType): void => {
    const kind = kindOf(value, variables)
    if (of.kind === 'list') cannotApply(String(value))
    else if (of.kind === 'word' && kind === 'text') {
      const text = String(value)
      if (findPlaceholders(text).length > 0 || of.words.includes(text)) return
      report(place, { code: 'fact-value', fact, found: text, values: of.words })
    } else if (kind !== of.kind) cannotApply(String(value))
  }
  if (typeof matcher !== 'object') literal(matcher, type)
  else if (isList(matcher)) {
    if (type.kind !== 'list') cannotApply('[…]')
    else for (const item of matcher) literal(item, type.of)
  } else if ('gte' in matcher || 'lte' in matcher) {
    if (type.kind !== 'number') cannotApply('gte' in matcher ? 'gte' : 'lte')
  } else if ('oneOf' in matcher) {
    for (const item of matcher.oneOf) literal(item, type)
  } else if ('matches' in matcher) {
    if (type.kind !== 'text' && type.kind !== 'word') cannotApply('matches')
    lintPattern(matcher.matches, place, report)
  } else if ('includes' in matcher) {
    if (type.kind === 'list') literal(matcher.includes, type.of)
    else if (type.kind !== 'text') cannotApply('includes')
  } else if ('not' in matcher) {
    lintMatcher(fact, matcher.not, type, variables, place, report)
  }
}

const isList = (matcher: WrittenMatcher): matcher is readonly Literal[] => Array.isArray(matcher)

/** Every course has these variables. Their types do not depend on the prefix. */
const commonVariables = getTopologyVariables(buildTopology(defaultPrefix))

/** Returns the type that a literal has after a learner's values are filled in. */
const kindOf = (value: Literal, variables: CourseFile['variables']): 'text' | 'number' | 'boolean' => {
  if (typeof value === 'number') return 'number'
  if (typeof value === 'boolean') return 'boolean'
  const name = parseWholePlaceholder(value) ?? ''
  const isNumber = isNumeric(variables[name]) || typeof commonVariables[name] === 'number'
  return isNumber ? 'number' : 'text'
}

/** Writes a type as in TypeScript, which needs no translation. */
const typeText = (type: FactType): string => {
  if (type.kind === 'list') return `[${typeText(type.of)}]`
  return type.kind === 'word' ? type.words.join(' | ') : type.kind
}

const lintPattern = (pattern: string, place: SourceLocation, report: ReportProblem): void => {
  try {
    new RegExp(pattern.replace(/\{\{.*?\}\}/g, 'x'), 'u')
  } catch (error) {
    const reason = getMessage(error)
    report(place, { code: 'pattern', pattern: pattern.slice(0, 80), reason })
  }
}
