// The notation for the lists of settings that a proxy imitates, or that can't affect a route.
import { isInSpan } from './releases';

/** Matches a time with a unit that is long enough for a request: 100 ms or more. */
const ampleTime = String.raw`[1-9][\d.]*[smhd](?:\d+(?:ms|[smh]))*|[1-9]\d{2,}ms`;
const goBoolean = 'true|false|[01tf]';

/** Tests a setting. Without a version, it assumes the newest release. */
export type SettingTest = (name: string, value?: string, version?: string) => boolean;

/**
 * Compiles a list of settings into a test. White space separates the entries. In a name, `*` stands for any text, and
 * `{a,b}` for one of its parts. `name@2.4` is known from that version on. `name=pattern` covers only the values that
 * match the regular expression, in which `TIME` stands for an ample time and `BOOL` for one of Go's booleans.
 */
export function settingList(text: string, { ignoresCase = true } = {}): SettingTest {
  let tests: ReturnType<typeof testOf>[] | undefined;
  return (name, value = '', version = undefined) => {
    tests ??= text
      .trim()
      .split(/\s+/)
      .map((entry) => testOf(entry, ignoresCase));
    const setting = `${ignoresCase ? name.toLowerCase() : name}=${value}`;
    return tests.some((test) => test(setting, version));
  };
}

/** Works like `settingList`, for a proxy that tells upper from lower case. */
export const exactSettingList = (text: string): SettingTest => settingList(text, { ignoresCase: false });

/** Compiles an entry only when a setting starts like it, because compiling all lists would slow down a small plan. */
function testOf(entry: string, ignoresCase: boolean) {
  const [head = '', values = '.*'] = entry.split(/=(.*)/);
  const [name = '', from = ''] = head.split('@');
  const [start = ''] = (ignoresCase ? name.toLowerCase() : name).split(/[*{]/, 1);
  let pattern: RegExp | undefined;

  return (setting: string, version: string | undefined): boolean => {
    if (!setting.startsWith(start) || (version && !isInSpan(version, { from, before: '' }))) return false;

    pattern ??= new RegExp(`^${patternOf(name, values)}$`, ignoresCase ? 'is' : 's');
    return pattern.test(setting);
  };
}

function patternOf(name: string, values: string): string {
  const names = name
    .replaceAll('.', '\\.')
    .replaceAll('*', '[^=]*')
    .replaceAll('{', '(?:')
    .replaceAll('}', ')')
    .replaceAll(',', '|');
  return `${names}=(?:${values.replaceAll('TIME', `(?:${ampleTime})`).replaceAll('BOOL', goBoolean)})`;
}
