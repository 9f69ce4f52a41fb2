// Keeps the example values of several stacks apart, because a clash of two invented values proves nothing.
import { parseTraefikKey } from '../../../formats/proxies/traefik/labels';
import { valueAt } from '../../../stack/checks/stack-view';
import type { LoadedStack } from '../../../stack/compose/load';
import { variablesIn } from '../../../stack/compose/template';
import type { Path } from '../../../stack/yaml/values';
import type { CompleteStack } from '../fitting/complete-stack';
import { traefikKeyStart } from '../fitting/variables';

/** Something that only one service of a swarm can have, and that an example value decides. */
interface Claim {
  readonly variable: string;
  readonly kind: 'port' | 'host' | 'router' | 'folder';
  readonly value: string;
}

const startOfHost = /\bHost\w*\(`$|^caddy(?:_\d+)?=$|=Host:$/;
const startOfSource = /^(?:source=)?$/;
const firstExamplePort = 8_200;

/** Returns other example values for the stacks whose examples give them a port, host, router or folder that is taken. */
export function distinctExamples<Stack extends CompleteStack & { readonly stack: string }>(
  stacks: readonly Stack[],
): Map<Stack, Map<string, string>> {
  const ports = stacks.flatMap(({ loaded }) => publishedPorts(loaded));
  const holders = new Map<string, string>();
  const changed = new Map<Stack, Map<string, string>>();
  let port = firstExamplePort;

  for (const named of stacks) {
    const { stack, env } = named;
    const values = new Map<string, string>();
    for (const { variable, kind, value } of claimsOf(named)) {
      const claimant = `${stack}-${variable}`.toLowerCase().replaceAll('_', '-');
      const holder = holders.get(`${kind} ${value}`) ?? claimant;
      holders.set(`${kind} ${value}`, holder);
      const isTaken = kind === 'port' ? ports.indexOf(value) !== ports.lastIndexOf(value) : holder !== claimant;
      if (!isTaken || values.has(variable)) continue;

      while (ports.includes(String(port))) port++;
      if (kind === 'port') values.set(variable, String(port++));
      else if (kind === 'folder') values.set(variable, `${env[variable]}-${stack}`);
      else
        values.set(
          variable,
          kind === 'host' && !isInLabelKey(named, variable) ? `${claimant}.${env[variable]}` : stack,
        );
    }
    if (values.size > 0) changed.set(named, values);
  }
  return changed;
}

const isInLabelKey = (stack: CompleteStack, name: string): boolean =>
  [...exampleUses(stack)].some(({ variable, before }) => variable === name && traefikKeyStart.test(before));

function publishedPorts({ config }: LoadedStack): string[] {
  const ports = Object.values(config.services).flatMap(({ ports = [] }) => ports);
  return [...new Set(ports.flatMap(({ published }) => published?.toString() ?? []))];
}

export interface ExampleUse {
  readonly variable: string;
  readonly path: Path;
  readonly expanded: string;
  readonly before: string;
  readonly after: string;
}

/** Yields each use of an example value with the text around it. A mapping's entry reads `key=value`, as in a list. */
export function* exampleUses({ loaded, examples }: CompleteStack): Generator<ExampleUse> {
  for (const source of loaded.sources) {
    for (const { path, text } of source.templates) {
      const key = typeof path.at(-1) === 'string' ? `${path.at(-1)}=` : '';
      const expanded = `${key}${valueAt(source.value, path)}`;

      for (const { name: variable, start, end } of variablesIn(text)) {
        if (!examples.variables.includes(variable)) continue;
        yield { variable, path, expanded, before: key + text.slice(0, start), after: text.slice(end) };
      }
    }
  }
}

function endsInRouterName(start: string): boolean {
  const { kind, name = '' } = parseTraefikKey(`${start}*`) ?? {};
  return kind === 'routers' && name.endsWith('*') && !name.includes('=');
}

function* claimsOf(stack: CompleteStack): Generator<Claim> {
  for (const { variable, path, expanded, before } of exampleUses(stack)) {
    const example = stack.env[variable] ?? '';
    if (path[2] === 'ports' && publishedPorts(stack.loaded).includes(example))
      yield { variable, kind: 'port', value: example };
    else if (path[2] === 'volumes' && startOfSource.test(before) && example.startsWith('/'))
      yield { variable, kind: 'folder', value: expanded.slice(before.length).split(':')[0] ?? '' };
    else if (endsInRouterName(before)) yield { variable, kind: 'router', value: `${expanded.split('.')[3]} ${before}` };
    else if (startOfHost.test(before)) yield { variable, kind: 'host', value: example };
  }
}
