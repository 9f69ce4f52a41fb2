// Reads a stack's name from the other stacks: Docker calls the network `data` of the stack `store` `store_data`.

import { hasUnknownPart } from '../compose/unknown';
import { joinedNetworks } from '../convert/objects';
import type { Candidate } from './candidates';

interface Network {
  readonly candidate: Candidate;
  readonly key: string;
  readonly fullName: string;
  readonly kind: 'external' | 'named' | 'scoped';
}

function listNetworks([candidate, stack]: readonly [Candidate, string]): Network[] {
  const { config } = candidate.loaded;
  return joinedNetworks(config).map((key) => {
    const { external, name } = config.networks[key] ?? {};
    if (external) return { candidate, key, fullName: name ?? key, kind: 'external' };
    return { candidate, key, fullName: name ?? `${stack}_${key}`, kind: name ? 'named' : 'scoped' };
  });
}

const nameCharacters = /[\w-]+/g;
const stackName = /^[a-z0-9][\w-]*$/i;

/** True if a stack's settings name a service that only the other stack has. */
function callsInto(caller: Candidate, { loaded }: Candidate, stack: string): boolean {
  const own = caller.loaded.config.services;
  const texts = Object.values(own).flatMap(({ command = [], environment = {} }) => [
    ...command,
    ...Object.values(environment),
  ]);
  const words = new Set(texts.join(' ').match(nameCharacters));
  return Object.keys(loaded.config.services).some(
    (name) => words.has(`${stack}_${name}`) || (words.has(name) && !own[name]),
  );
}

/** Returns the names under which stacks create a network that another one joins, and that none creates otherwise. */
export function findImpliedNames(names: ReadonlyMap<Candidate, string>): Map<Candidate, string> {
  const networks = [...names].flatMap(listNetworks);
  const external = networks.filter(({ kind }) => kind === 'external');
  const scoped = networks.filter(({ kind }) => kind === 'scoped');
  const wanted = new Set(external.map(({ fullName }) => fullName));
  const created = new Set(networks.flatMap(({ kind, fullName }) => (kind === 'external' ? [] : fullName)));
  const confirmed = new Set(scoped.flatMap(({ fullName, candidate }) => (wanted.has(fullName) ? candidate : [])));

  const implied = new Map<Candidate, string>();
  for (const { candidate: caller, fullName } of external) {
    if (created.has(fullName) || hasUnknownPart(fullName)) continue;

    const joiners = new Set(external.flatMap((other) => (other.fullName === fullName ? other.candidate : [])));
    const [only, another] = scoped
      .filter(
        ({ key, candidate }) => fullName.endsWith(`_${key}`) && !confirmed.has(candidate) && !joiners.has(candidate),
      )
      .map(({ key, candidate }) => ({ candidate, key, name: fullName.slice(0, -key.length - 1) }))
      // The end of a name such as `traefik_default` may fit by chance, so it needs a second sign.
      .filter(
        ({ candidate, key, name }) =>
          name.includes(names.get(candidate) ?? '') ||
          Object.hasOwn(candidate.loaded.config.services, name) ||
          candidate.loaded.config.networks[key]?.attachable ||
          callsInto(caller, candidate, name),
      );
    if (only && !another && stackName.test(only.name)) implied.set(only.candidate, only.name);
  }
  return implied;
}
