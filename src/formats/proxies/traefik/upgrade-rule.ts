// Rewrites a rule of Traefik 2 for Traefik 3. The rule is the text of a stack file, so it keeps its variables.
import type { MatcherCall } from './rules';
import { parseRule, rulePlaceholder } from './rules';

const piece = new RegExp(String.raw`\$\{[^}]*\}|\$[\w$]+|${rulePlaceholder.source}|[.+*?()]`, 'gi');
/** A stack file needs two signs for one `$`. */
const endOfText = '$$';

/** Returns the regular expression for a host or path. A placeholder without a pattern matches up to `stop`. */
const patternOf = (template: string, stop: string): string =>
  template.replace(piece, (text, own: string | undefined) => {
    if (text.startsWith('$')) return text;
    if (text.length === 1) return `[${text}]`;
    if (own === undefined) return `[^${stop}]+`;
    return own.includes('|') ? `(?:${own})` : own;
  });

const callOf = (name: string, ...values: string[]): string => `${name}(\`${values.join('`, `')}\`)`;

function upgradeValue(name: string, value: string): string {
  const isTemplate = rulePlaceholder.test(value);
  switch (name.toLowerCase()) {
    case 'hostheader':
      return callOf('Host', value);
    case 'host':
      return isTemplate ? upgradeValue('HostRegexp', value) : callOf(name, value);
    case 'hostregexp':
    case 'hostsniregexp':
      return callOf(name, `^${patternOf(value, '.')}${endOfText}`);
    case 'path':
      return isTemplate ? callOf('PathRegexp', `^${patternOf(value, '/')}${endOfText}`) : callOf(name, value);
    case 'pathprefix':
      return isTemplate ? callOf('PathRegexp', `^${patternOf(value, '/')}`) : callOf(name, value);
    default:
      return callOf(name, value);
  }
}

function upgradeParameter(pair: string): string {
  const [key = '', value = ''] = pair.split(/=(.*)/s);
  if (rulePlaceholder.test(value)) return callOf('QueryRegexp', key, `^${patternOf(value, '&')}${endOfText}`);
  return value ? callOf('Query', key, value) : callOf('QueryRegexp', key, '.*');
}

/** Returns the calls that replace one call, with their operator, or undefined if the call needs no change. */
function upgradeCall({ name, values }: MatcherCall): readonly [calls: string[], operator: string] | undefined {
  const matcher = name.toLowerCase();
  if (matcher.startsWith('headers')) {
    const newName = matcher === 'headers' ? 'Header' : 'HeaderRegexp';
    return [values.flatMap((key, at) => (at % 2 === 0 ? callOf(newName, key, values[at + 1] ?? '') : [])), ' && '];
  }
  if (matcher === 'query' && values.every((value) => value.includes('=')))
    return [values.map(upgradeParameter), ' && '];
  if (/^(?:header|query)/.test(matcher)) return undefined;

  const isOld = values.length > 1 || matcher === 'hostheader' || values.some((value) => rulePlaceholder.test(value));
  return isOld ? [values.map((value) => upgradeValue(name, value)), ' || '] : undefined;
}

/** Returns the rule in the syntax of version 3, or undefined if it can't be parsed or needs no change. */
export function upgradeRule(text: string): string | undefined {
  const rule = parseRule(text);
  if ('step' in rule) return undefined;

  let upgraded = text;
  for (const call of rule.calls.toReversed()) {
    const [calls, operator] = upgradeCall(call) ?? [];
    if (!calls) continue;

    const needsBrackets = calls.length > 1 && !('call' in rule.condition);
    const joined = calls.join(operator);
    upgraded = upgraded.slice(0, call.start) + (needsBrackets ? `(${joined})` : joined) + upgraded.slice(call.end);
  }
  return upgraded === text ? undefined : upgraded;
}
