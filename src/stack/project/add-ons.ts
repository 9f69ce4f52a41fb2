// Finds the files that add services to the stack beside them, as `compose.backup.yml` may to `compose.yml`.
import { versionOf } from '../compose/load';
import { folderOf } from '../compose/paths';
import type { Candidate } from './candidates';
import { onBase } from './candidates';
import { startsAsUsual } from './names';

/** Captures the host in `http://db` and `db:5432`. */
const hostInAddress = /(?:\/\/|@)([\w-]+)(?![\w.-])|(?<![\w./-])([\w-]+):\d{2,5}\b/g;

/**
 * Maps each stack to itself with its add-ons, and leaves those out. An add-on joins no network and calls a service of
 * the other file, so it could never work as a stack of its own.
 */
export function withAddOns(candidates: readonly Candidate[]): Map<Candidate, Candidate> {
  const joined = new Map(candidates.map((candidate) => [candidate, candidate]));
  const guessed = candidates.filter(({ deployed, files }) => !deployed && startsAsUsual(files[0]));

  for (const siblings of Map.groupBy(guessed, ({ path }) => folderOf(path)).values()) {
    for (const addOn of siblings) {
      const hosts = joined.get(addOn) === addOn ? hostsCalledBy(addOn) : [];
      const [base, another] = siblings.filter((other) => hosts.some((host) => hasService(other, host)));
      const whole = base && joined.get(base);
      if (!whole || another || !fitsInto(addOn, whole)) continue;

      joined.set(base, { ...onBase(addOn, whole), path: whole.path });
      joined.delete(addOn);
    }
  }
  return joined;
}

const hasService = ({ loaded }: Candidate, name: string): boolean => Object.hasOwn(loaded.config.services, name);

function hostsCalledBy(candidate: Candidate): string[] {
  const services = Object.values(candidate.loaded.config.services);
  if (services.some(({ networks = {} }) => Object.keys(networks).length > 0)) return [];

  const texts = services.flatMap(({ command = [], environment = {} }) => [...command, ...Object.values(environment)]);
  const hosts = [...texts.join(' ').matchAll(hostInAddress)].flatMap(([, inUrl, withPort]) => inUrl ?? withPort ?? []);
  return hosts.filter((host) => !hasService(candidate, host));
}

/** Docker merges only files of one version, and would merge two services with one name. */
function fitsInto(addOn: Candidate, base: Candidate): boolean {
  const versions = new Set([...addOn.loaded.sources, ...base.loaded.sources].map(({ raw }) => versionOf(raw)));
  return versions.size === 1 && !Object.keys(addOn.loaded.config.services).some((name) => hasService(base, name));
}
