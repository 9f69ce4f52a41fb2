// Finds the blanks that an example file leaves for its reader, in the places where they can't be meant literally.
import type { Node } from '../yaml/nodes';
import type { Path, YamlValue } from '../yaml/values';
import { isList, isMap } from '../yaml/values';

/** Matches a blank such as `<your-domain>`. */
const angleBlank = /<[a-z][\w .-]{1,60}>/gi;
/** Matches a variable, which stays as it is, or captures a blank such as `DOCKERHUB_USERNAME`. */
const capitalBlank = /\$\{[^}]*\}|\$\w+|(?<![\w.-])([A-Z][A-Z\d]*(?:_[A-Z\d]+)+)(?![\w-])/g;
const variable = /\$\{[^}]*\}/g;
const imageTag = /:[^/]*$/;
const routeLabel = /^traefik\.[^=]*\.(?:port=|rule=Host\([^)]*<)/;

/** The keys that lead from a service to the values that may have blanks. */
const keysOnTheWay: readonly Path[number][] = ['image', 'ports', 'labels', 'deploy'];
const mayHaveBlanks = ([section = 'services', , key = 'image']: Path): boolean =>
  section === 'services' && keysOnTheWay.includes(key);

const capitalsIn = (text: string): string[] => [...text.matchAll(capitalBlank)].flatMap(([, blank]) => blank ?? []);

/** Returns the blanks in a value that Docker refuses, or with which Traefik can't serve a route. */
function findBlanks(text: string, path: Path): string[] {
  const keys = path.slice(2);
  const angles = text.match(angleBlank) ?? [];
  if (keys[0] === 'ports') return [...angles, ...capitalsIn(text)];

  // Capitals are valid in a tag, so they are a blank there only beside another one.
  if (keys[0] === 'image') {
    const isRefused = angles.length > 0 || capitalsIn(text.replace(variable, '').replace(imageTag, '')).length > 0;
    return isRefused ? [...angles, ...capitalsIn(text)] : [];
  }

  const label = typeof keys.at(-1) === 'number' ? text : `${keys.at(-1)}=${text}`;
  return keys.at(-2) === 'constraints' || (keys.at(-2) === 'labels' && routeLabel.test(label)) ? angles : [];
}

export function hasBlanks(value: YamlValue | undefined, path: Path = []): boolean {
  if (value === undefined || !mayHaveBlanks(path)) return false;
  if (isList(value)) return value.some((item, index) => hasBlanks(item, [...path, index]));
  if (isMap(value)) return Object.entries(value).some(([key, part]) => hasBlanks(part, [...path, key]));

  return typeof value === 'string' && findBlanks(value, path).length > 0;
}

export function replaceBlanks(node: Node, toText: (blank: string) => string, path: Path = []): Node {
  if (node.kind === 'alias' || !mayHaveBlanks(path)) return node;
  if (node.kind === 'list')
    return { ...node, items: node.items.map((item, index) => replaceBlanks(item, toText, [...path, index])) };

  if (node.kind === 'mapping') {
    const entries = node.entries.map(({ key, value }) => ({
      key,
      value: value && key.kind === 'scalar' ? replaceBlanks(value, toText, [...path, key.text]) : value,
    }));
    return { ...node, entries };
  }

  const blanks = findBlanks(node.text, path);
  const fill = (found: string) => (blanks.includes(found) ? toText(found) : found);
  return { ...node, text: node.text.replace(angleBlank, fill).replace(capitalBlank, fill) };
}
