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
  let tests: ((setting: string) => boolean)[] | undefined;
  return (name, value = '') => {
    tests ??= text.trim().split(/\s+/).map(testOf);
    const setting = `${name.toLowerCase()}=${value}`;
    return tests.some((test) => test(setting));
  };
}

/** Compiles an entry only when a setting starts like it, because compiling all lists would slow down a small plan. */
function testOf(entry: string): (setting: string) => boolean {
  const [start = ''] = entry.toLowerCase().split(/[*{=]/, 1);
  let pattern: RegExp | undefined;

  return (setting) => {
    if (!setting.startsWith(start)) return false;

    pattern ??= new RegExp(`^${patternOf(entry)}$`, 'is');
    return pattern.test(setting);
  };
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
