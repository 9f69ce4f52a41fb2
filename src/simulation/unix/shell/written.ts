import type { Arithmetic, Parameter, Redirection, ScriptNode, SimpleCommandNode, WordNode, WordPart } from './syntax';

/** Reconstructs a word's source text from its parsed parts, as closely as possible. */
export function wordText({ parts }: WordNode): string {
  return parts.map((part) => partText(part)).join('');
}

/**
 * Finds the script's exact spelling of a `wordText` result, because the parser doesn't distinguish `${A}` from `$A`.
 */
export function asInScript(text: string, script = ''): string {
  const parts = text.split(/\$(\w+)/);
  const pattern = parts.map((part, at) => (at % 2 ? `\\$(?:${part}|\\{${part}\\})` : RegExp.escape(part))).join('');
  return new RegExp(pattern).exec(script)?.[0] ?? text;
}

function partText(part: WordPart): string {
  switch (part.type) {
    case 'Literal':
      return part.value;
    case 'Glob':
      return part.pattern;
    case 'SingleQuoted':
      return `'${part.value}'`;
    case 'Escaped':
      return `\\${part.value}`;
    case 'DoubleQuoted':
      return `"${part.parts.map((inner) => partText(inner)).join('')}"`;
    case 'TildeExpansion':
      return `~${part.user ?? ''}`;
    case 'ParameterExpansion':
      return part.operation
        ? `\${${operationText(part.parameter, part.operation)}}`
        : /^(\w+|[@*#?$!-])$/.test(part.parameter)
          ? `$${part.parameter}`
          : `\${${part.parameter}}`;
    case 'CommandSubstitution':
      return `$(${scriptText(part.body)})`;
    case 'ProcessSubstitution':
      return `${part.direction === 'input' ? '<' : '>'}(${scriptText(part.body)})`;
    case 'ArithmeticExpansion':
      return `$((${calculation(part.expression)}))`;
    case 'BraceExpansion':
      return asWritten(part).map(partText).join('');
  }
}

const scriptText = ({ statements }: ScriptNode): string =>
  statements.map(({ sourceText }) => sourceText?.trim() ?? '').join('; ');

const calculation = ({ originalText, expression }: Arithmetic): string =>
  originalText ?? ('value' in expression ? String(expression.value) : '');

/** Reconstructs the text between `${` and `}`, such as `name:-word` or `name##pattern`. */
function operationText(name: string, operation: NonNullable<Parameter['operation']>): string {
  const word = (one: WordNode | null): string => (one ? wordText(one) : '');
  const twice = (sign: string, all: boolean): string => (all ? sign + sign : sign);
  switch (operation.type) {
    case 'DefaultValue':
    case 'AssignDefault':
    case 'ErrorIfUnset':
    case 'UseAlternative': {
      const sign = { DefaultValue: '-', AssignDefault: '=', ErrorIfUnset: '?', UseAlternative: '+' }[operation.type];
      return `${name}${operation.checkEmpty ? ':' : ''}${sign}${word(operation.word)}`;
    }
    case 'Length':
      return `#${name}`;
    case 'Substring':
      return `${name}:${calculation(operation.offset)}${operation.length ? `:${calculation(operation.length)}` : ''}`;
    case 'PatternRemoval':
      return `${name}${twice(operation.side === 'prefix' ? '#' : '%', operation.greedy)}${word(operation.pattern)}`;
    case 'PatternReplacement':
      return `${name}${twice('/', operation.all)}${word(operation.pattern)}${operation.replacement ? `/${word(operation.replacement)}` : ''}`;
    case 'CaseModification':
      return `${name}${twice(operation.direction === 'upper' ? '^' : ',', operation.all)}${word(operation.pattern)}`;
    case 'Transform':
      return `${name}@${operation.operator}`;
    case 'Indirection':
      return `!${operation.innerOp ? operationText(name, operation.innerOp) : name}`;
    case 'ArrayKeys':
      return `!${operation.array}[${operation.star ? '*' : '@'}]`;
    case 'VarNamePrefix':
      return `!${operation.prefix}${operation.star ? '*' : '@'}`;
    default:
      return name;
  }
}

/** Turns a brace expansion back into literal text, as shells other than bash treat it. */
export function asWritten(part: WordPart): WordPart[] {
  if (part.type !== 'BraceExpansion') return [part];
  const literal = (value: string): WordPart => ({ type: 'Literal', value });
  const items = part.items.flatMap((item, index): WordPart[] => {
    const comma = index > 0 ? [literal(',')] : [];
    if (item.type === 'Word') return [...comma, ...item.word.parts.flatMap(asWritten)];
    const step = item.step === undefined ? '' : `..${item.step}`;
    return [...comma, literal(`${item.startStr ?? item.start}..${item.endStr ?? item.end}${step}`)];
  });
  return [literal('{'), ...items, literal('}')];
}

function redirectionText({ fd, operator, target }: Redirection): string {
  if (target.type === 'HereDoc') return `${fd ?? ''}${operator}${target.delimiter}`;
  const close = /&$/.test(operator) ? '' : ' ';
  return `${fd ?? ''}${operator}${close}${wordText(target)}`;
}

/** Formats a command as bash does for BASH_COMMAND. */
export function commandText({ assignments, name, args, redirections }: SimpleCommandNode): string {
  return [
    ...assignments.map((one) => `${one.name}${one.append ? '+' : ''}=${one.value ? wordText(one.value) : ''}`),
    ...(name ? [wordText(name)] : []),
    ...args.map(wordText),
    ...redirections.map(redirectionText),
  ].join(' ');
}
