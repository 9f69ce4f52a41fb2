// Decides which YAML files are stacks, and pairs overrides with their base.
import { say } from '../../formats/message';
import { decodeTextFile, isUtf16 } from '../../formats/text';
import { baseFileOf } from '../checks/base-file';
import type { LoadedStack, StackFile } from '../compose/load';
import { loadStack } from '../compose/load';
import { folderOf, toAbsolutePath } from '../compose/paths';
import { SourceDocument } from '../yaml/source';
import type { YamlValue } from '../yaml/values';
import { isMap } from '../yaml/values';
import type { ProjectDisk } from './disk';
import { baseName } from './disk';
import { nameFromPath } from './names';
import { hasServices, isStackFile } from './stack-file';
import { sharedObjects } from './together';
import type { LeftOut, ProjectStack } from './types';

/** Files that would make a stack. */
export interface Candidate {
  readonly files: ProjectStack['files'];
  /** The last of the files, which tells this candidate from others with the same base. */
  readonly path: string;
  readonly loaded: LoadedStack;
  /** True if the files themselves show that they are for a swarm. */
  readonly isForSwarm: boolean;
}

/** The search doesn't look into larger files. */
const maxMegabytes = 2;

const stackWord = /(?<![a-z])(?:stacks?|swarm)(?![a-z])/i;
const serviceKey = /\b(?:image|build|deploy|extends)["']?[ \t]*:/;
const deployKey = /^[ \t]+deploy[ \t]*:/m;
/** A cluster's description has `services` too. */
const nodesKey = /^nodes[ \t]*:/m;

/** Reads the YAML files of a search in `folder`. */
export async function readCandidates(
  folder: string,
  paths: readonly string[],
  disk: ProjectDisk,
): Promise<{ readonly candidates: Candidate[]; readonly leftOut: LeftOut[] }> {
  const leftOut: LeftOut[] = [];
  const leaveOther = (path: string) =>
    leftOut.push({ path, kind: 'other', reason: say('YAML that isn’t a stack file') });
  const singles = new Map<string, Candidate>();
  for (const path of paths) {
    const text = await readSmallText(path, disk);
    const hasStackName = stackWord.test(baseName(path));
    if (text !== undefined && hasServices(text) && !nodesKey.test(text)) singles.set(path, single(path, text));
    // A damaged stack file stays a stack, so that the command reports its error and fails.
    else if (hasStackName && (text === undefined || isDamagedStack(text)))
      singles.set(path, { ...single(path, ''), isForSwarm: true });
    else if (text !== undefined) leaveOther(path);
    else
      leftOut.push({
        path,
        kind: 'unread',
        reason: say('the file is unreadable, or larger than {0} MB', maxMegabytes),
      });
  }

  const paired = await pairOverrides(singles);
  const isFolderOfStacks =
    stackWord.test(baseName(folder)) ||
    paired.some(({ isForSwarm }) => isForSwarm) ||
    paired.filter(hasSwarmSettings).length > 1;

  const stacks = new Set(paired.filter((one) => one.isForSwarm || (isFolderOfStacks && hasSwarmSettings(one))));
  const lacking = new Set([...stacks].flatMap((stack) => objectsOf(stack, 'needs')));
  for (const stack of stacks) for (const object of objectsOf(stack, 'creates')) lacking.delete(object);
  const isNeeded = (candidate: Candidate) => objectsOf(candidate, 'creates').some((object) => lacking.has(object));

  const candidates: Candidate[] = [];
  const reason = say('a Compose file without swarm settings');
  for (const candidate of paired) {
    if (stacks.has(candidate) || isNeeded(candidate)) candidates.push(candidate);
    else if (serviceKey.test(textOf(candidate))) leftOut.push({ path: candidate.path, kind: 'compose', reason });
    else leaveOther(candidate.path);
  }
  return { candidates, leftOut };
}

/** A file that creates a bridge network is meant for Compose, so it gives nothing to a stack. */
function objectsOf(candidate: Candidate, role: 'needs' | 'creates'): string[] {
  const { loaded } = candidate;
  const hasBridge = Object.values(loaded.config.networks).some(({ driver }) => driver === 'bridge');
  return hasBridge && role === 'creates' ? [] : sharedObjects({ stack: nameFromPath(candidate), loaded }, role);
}

const imageKey = /\bimage["']?[ \t]*:/;
/** The top-level keys of other tools' files that have images: Kubernetes, CI, OpenFaaS, Ansible and our own. */
const foreignKey = /^(?:(?:apiVersion|jobs|stages|steps|functions|resolver|nodes|tests)[ \t]*:|- )/m;
const misspeltServices = /^\W*s[ervic]{4,7}s?\b/im;

const isDamagedStack = (text: string): boolean =>
  imageKey.test(text) && misspeltServices.test(text) && !foreignKey.test(text);

async function readSmallText(path: string, disk: ProjectDisk): Promise<string | undefined> {
  const size = (await disk.stat(path))?.size ?? 0;
  if (size > maxMegabytes * 2 ** 20) return undefined;

  const text = await disk.read(path).then(decodeTextFile, () => undefined);
  return text === undefined || isUtf16(text) ? undefined : text;
}

const load = (first: string, files: readonly StackFile[]): LoadedStack =>
  loadStack({ files, folder: folderOf(first), env: {}, keepUnset: true });

const textOf = ({ loaded }: Candidate): string => loaded.sources.map(({ document }) => document.text).join('\n');

function single(path: string, text: string): Candidate {
  const loaded = load(path, [{ name: path, text, document: new SourceDocument(text) }]);
  const isForSwarm = isStackFile(baseName(path), text) || (stackWord.test(baseName(path)) && isBroken(loaded));
  return { files: [path], path, loaded, isForSwarm };
}

const isBroken = ({ problems }: LoadedStack): boolean => problems.some(({ kind }) => kind === 'syntax');

/** Joins each override with its base. A base that has an override is no candidate by itself. */
async function pairOverrides(singles: ReadonlyMap<string, Candidate>): Promise<Candidate[]> {
  const bases = new Map<Candidate, Candidate>();
  for (const candidate of singles.values()) {
    const beside = (name: string) => singles.get(toAbsolutePath(folderOf(candidate.path), name));
    const found = await baseFileOf(candidate.loaded, baseName(candidate.path), async (name) => {
      const other = beside(name);
      return other ? textOf(other) : '';
    });
    const base = found && beside(found.name);
    if (base) bases.set(candidate, base);
  }

  const overridden = new Set(bases.values());
  const chains = [...singles.values()].map((last) => {
    const chain = new Set([last]);
    for (const link of chain) chain.add(bases.get(link) ?? link);
    return { last, chain: [...chain] };
  });
  return chains.filter(({ last }) => !overridden.has(last)).map(({ chain }) => chain.reduce(onBase));
}

function onBase(override: Candidate, base: Candidate): Candidate {
  const sources = [...base.loaded.sources, ...override.loaded.sources];
  const files = sources.map(({ name, document }) => ({ name, text: document.text, document }));
  return {
    files: [...base.files, ...override.files],
    path: override.path,
    loaded: load(base.path, files),
    isForSwarm: base.isForSwarm || override.isForSwarm,
  };
}

/** True if a Compose file has `deploy:` or an external network. */
function hasSwarmSettings(candidate: Candidate): boolean {
  const { loaded } = candidate;
  if (isBroken(loaded)) return deployKey.test(textOf(candidate)) || textOf(candidate).includes('external');

  const anyHas = (section: YamlValue | undefined, key: string) =>
    isMap(section) && Object.values(section).some((entry) => isMap(entry) && entry[key]);
  return loaded.sources.some(({ raw }) => anyHas(raw.services, 'deploy') || anyHas(raw.networks, 'external'));
}
