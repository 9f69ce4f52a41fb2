// The notation for the lists of settings that a proxy imitates, or that can't affect a route.

/** Matches a time with a unit that is long enough for a request: 100 ms or more. */
const ampleTime = String.raw`[1-9][\d.]*[smhd](?:\d\w*)?|[1-9]\d{2,}ms`;
const goBoolean = 'true|false|[01tf]';

/**
 * Compiles a list of settings into a test. White space separates the entries. In a name, `*` stands for any text, and
 * `{a,b}` for one of its parts. An entry `name=pattern` covers only the values that match the regular expression, in
 * which `TIME` stands for an ample time and `BOOL` for one of Go's booleans.
 */
export function settingList(text: string): (name: string, value?: string) => boolean {
  const entries = text.trim().split(/\s+/).map(patternOf);
  const pattern = new RegExp(`^(?:${entries.join('|')})$`, 'is');
  return (name, value = '') => pattern.test(`${name}=${value}`);
}

function patternOf(entry: string): string {
  const [name = '', values = '.*'] = entry.split(/=(.*)/);
  const names = name
    .replaceAll('.', '\\.')
    .replaceAll('*', '[^=]*')
    .replaceAll('{', '(?:')
    .replaceAll('}', ')')
    .replaceAll(',', '|');
  return `${names}=(?:${values.replace('TIME', ampleTime).replace('BOOL', goBoolean)})`;
}
