// Finds the files that look like parts of a larger stack, which some tool or command puts together.
import { folderOf } from '../compose/paths';
import { hasUnknownPart } from '../compose/unknown';
import { defaultNetwork, networksOf } from '../convert/objects';
import type { Candidate } from './candidates';
import { baseName, isInFolder } from './disk';
import { startsAsUsual, subjectOf } from './names';
import { hasSwarmName } from './stack-file';

/** An object that a file uses without declaring it, or a service without an image. */
interface Gap {
  readonly section: 'services' | 'networks' | 'volumes' | 'secrets' | 'configs';
  readonly name: string;
}

function fills({ loaded: { config } }: Candidate, { section, name }: Gap): boolean {
  if (section !== 'services') return Object.hasOwn(config[section], name);
  return Boolean(config.services[name]?.image || config.services[name]?.build);
}

export function findGaps(candidate: Candidate): Gap[] {
  const used = Object.entries(candidate.loaded.config.services).flatMap(([name, service]): Gap[] => {
    const sources = (section: Gap['section'], uses: readonly { readonly source?: string }[] = []) =>
      uses.flatMap(({ source }) => (source ? { section, name: source } : []));
    const networks = networksOf(service).filter((key) => key !== defaultNetwork);

    return [
      { section: 'services', name },
      ...networks.map((key): Gap => ({ section: 'networks', name: key })),
      ...sources(
        'volumes',
        service.volumes?.filter(({ type }) => type === 'volume'),
      ),
      ...sources('secrets', service.secrets),
      ...sources('configs', service.configs),
    ];
  });
  return used.filter((gap) => !hasUnknownPart(gap.name) && !fills(candidate, gap));
}

const serviceNames = ({ loaded }: Candidate): string[] => Object.keys(loaded.config.services);

/** Many stacks have a `web` or a volume `data`, so another file completes one only if their paths are related. */
function mayComplete(other: Candidate, part: Candidate): boolean {
  if (part.files.includes(other.path)) return false;

  const isAround = isInFolder(folderOf(other.path), part.path);
  if (serviceNames(other).length === 0) return isAround;

  // Two complete files with the same services are versions of one stack.
  const images = serviceNames(part).map((name): Gap => ({ section: 'services', name }));
  if (images.every((image) => fills(part, image)) && images.some((image) => fills(other, image))) return false;

  const isMainFile = isAround && startsAsUsual(other.path) && subjectOf(baseName(other.path)) === '';
  return isMainFile || subjectOf(other.path) === subjectOf(part.path);
}

function looksLikePart(candidate: Candidate, gaps: readonly Gap[], all: readonly Candidate[]): boolean {
  if (all.some((other) => gaps.some((gap) => fills(other, gap)) && mayComplete(other, candidate))) return true;

  // One missing image is more likely a mistake, such as a misspelt key.
  const { loaded, path } = candidate;
  const imageless = gaps.filter(({ section }) => section === 'services').length;
  const isWhollyOverride = imageless === serviceNames(candidate).length && loaded.problems.length === 0;
  return imageless > 1 || (isWhollyOverride && !hasSwarmName(baseName(path)));
}

/** If this many files of one name are parts, and a third of them, the repository keeps its parts under that name. */
const manyParts = 3;

/** `all` has every file of the search. `deployedWithOthers` has those that a command merges with a file that we lack. */
export function findParts(
  candidates: readonly Candidate[],
  all: readonly Candidate[],
  deployedWithOthers: ReadonlySet<string>,
): Set<Candidate> {
  const isPart = (candidate: Candidate) => {
    const gaps = candidate.loaded.problems.some(({ kind }) => kind === 'syntax') ? [] : findGaps(candidate);
    return gaps.length > 0 && (deployedWithOthers.has(candidate.path) || looksLikePart(candidate, gaps, all));
  };

  const namesakes = [...Map.groupBy(candidates, ({ path }) => baseName(path)).values()];
  return new Set(
    namesakes.flatMap((same) => {
      const parts = same.filter(isPart);
      return parts.length >= Math.max(manyParts, same.length / 3) ? same : parts;
    }),
  );
}
