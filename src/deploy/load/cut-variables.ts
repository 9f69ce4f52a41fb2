// Finds the values that a file of variables builds from a variable that is unset or empty, as in `PASSWORD=ab$cd`.
import { attempt } from '../../api/errors';
import { withoutEmpty } from '../../stack/compose/template';

type Variables = Readonly<Record<string, string>>;

/** No real variable can hold this character. */
const gap = '\0';

/** `expand` returns all variables for the given ones, and reports each reference that has no value and no default. */
export function findCutVariables(
  given: Variables,
  expand: (given: Variables, onUnset: (name: string) => void) => Variables,
): string[] {
  const lacking = new Set<string>();
  attempt(() => expand(withoutEmpty(given), (name) => lacking.add(name)));
  if (lacking.size === 0) return [];

  const marked = expand({ ...given, ...Object.fromEntries([...lacking].map((name) => [name, gap])) }, () => {});
  return Object.keys(marked).filter((name) => !lacking.has(name) && marked[name]?.includes(gap));
}
