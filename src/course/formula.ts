import jsep from 'jsep'

/**
 * A formula describes an answer that depends on a learner's variables, such as `floor(2 * memcachedMemory / 3)`. It may
 * contain numbers, variables, `+ - * /`, parentheses, `floor()` and `ceil()`.
 */
export type Formula =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'negative'; readonly of: Formula }
  | { readonly kind: 'rounded'; readonly how: Rounding; readonly of: Formula }
  | { readonly kind: 'binary'; readonly operator: Operator; readonly left: Formula; readonly right: Formula }

type Rounding = 'floor' | 'ceil'
type Operator = '+' | '-' | '*' | '/'

export class NotAFormula extends Error {
  override readonly name = 'NotAFormula'
}

/** A formula has at most this many characters, so that nested parentheses cannot exhaust the stack. */
const longest = 500

const isOperator = (text: string): text is Operator => Object.hasOwn(apply, text)
const isRounding = (name: unknown): name is Rounding => name === 'floor' || name === 'ceil'

/** The library reads all expressions of JavaScript, and a formula may use only a few of them. */
const toFormula = (expression: jsep.Expression): Formula => {
  const node = expression as jsep.CoreExpression
  if (node.type === 'Literal' && typeof node.value === 'number') return { kind: 'number', value: node.value }
  if (node.type === 'Identifier') return { kind: 'variable', name: node.name }
  if (node.type === 'UnaryExpression' && node.operator === '-')
    return { kind: 'negative', of: toFormula(node.argument) }
  if (node.type === 'BinaryExpression' && isOperator(node.operator))
    return { kind: 'binary', operator: node.operator, left: toFormula(node.left), right: toFormula(node.right) }
  if (node.type === 'CallExpression' && isRounding(node.callee['name'])) {
    const [only, ...others] = node.arguments
    if (only && others.length === 0) return { kind: 'rounded', how: node.callee['name'], of: toFormula(only) }
  }
  throw new NotAFormula(node.type)
}

/** @throws NotAFormula */
export const parseFormula = (text: string): Formula => {
  if (text.length > longest) throw new NotAFormula('too long')
  try {
    // The library takes a wide space for a part of a name.
    return toFormula(jsep(text.replace(/\s/g, ' ')))
  } catch (cause) {
    throw new NotAFormula(text, { cause })
  }
}

export const listFormulaVariables = (formula: Formula): readonly string[] => {
  switch (formula.kind) {
    case 'number':
      return []
    case 'variable':
      return [formula.name]
    case 'negative':
    case 'rounded':
      return listFormulaVariables(formula.of)
    case 'binary':
      return [...listFormulaVariables(formula.left), ...listFormulaVariables(formula.right)]
  }
}

const apply: Readonly<Record<Operator, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right
}

/** The result is not finite after a division by zero, or if a variable is no number. */
export const evaluateFormula = (formula: Formula, values: Readonly<Record<string, string | number>>): number => {
  switch (formula.kind) {
    case 'number':
      return formula.value
    case 'variable': {
      const value = Object.hasOwn(values, formula.name) ? values[formula.name] : undefined
      return typeof value === 'number' ? value : Number.NaN
    }
    case 'negative':
      return -evaluateFormula(formula.of, values)
    case 'rounded':
      return Math[formula.how](evaluateFormula(formula.of, values))
    case 'binary':
      return apply[formula.operator](evaluateFormula(formula.left, values), evaluateFormula(formula.right, values))
  }
}
