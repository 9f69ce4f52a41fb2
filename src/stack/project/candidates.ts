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
import type { Deployment, FileUses } from './deployments';
import type { ProjectDisk } from './disk';
import { baseName, relativePath } from './disk';
import { findUnjudged } from './evidence';
import { onlyRunsOnce } from './helper-jobs';
import { isForTests, nameFromPath, wordsOf } from './names';
import { yamlEnding } from './search';
import { hasServices, hasSwarmOnlySettings, isStackFile } from './stack-file';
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
  /** The repository's command that deploys these files. */
  readonly deployed?: Deployment;
  /** A command that may deploy them, as its path fits them through a variable. */
  readonly matched?: Deployment;
}

/** The search doesn't look into larger files. */
const maxMegabytes = 2;

const stackWord = /(?<![a-z])(?:stacks?|swarm)(?![a-z])/i;
const serviceKey = /\b(?:image|build|deploy|extends)["']?[ \t]*:/;
const deployKey = /^[ \t]+deploy[ \t]*:/m;
/** A cluster's description has `services` too. */
const nodesKey = /^nodes[ \t]*:/m;

const declarationKey = /^(?:networks|volumes|secrets|configs)[ \t]*:/m;

const leaveOtherOut = (path: string): LeftOut => ({ path, kind: 'other', reason: say('YAML that isn’t a stack file') });

export interface YamlFiles extends FileUses {
  /** The files that may be stacks or their parts. */
  readonly byPath: ReadonlyMap<string, Candidate>;
  /** The files that only declare objects. */
  readonly declarations: ReadonlySet<string>;
  readonly skipped: readonly LeftOut[];
}

/** Reads the YAML files of a search. `findUses` says what the repository's commands do with them. */
export async function readYamlFiles(
  paths: readonly string[],
  disk: ProjectDisk,
  findUses: (paths: readonly string[]) => Promise<FileUses>,
): Promise<YamlFiles> {
  const texts = new Map<string, string>();
  const declarations = new Set<string>();
  const skipped: LeftOut[] = [];
  const unread = say('the file is unreadable, or larger than {0} MB', maxMegabytes);

  for (const path of paths) {
    const text = await readSmallText(path, disk);
    if (!yamlEnding.test(path)) {
      if (text !== undefined && isStackFile(baseName(path), text)) texts.set(path, text);
    } else if (text !== undefined && hasServices(text) && !nodesKey.test(text)) {
      texts.set(path, text);
    } else if (stackWord.test(baseName(path)) && (text === undefined || isDamagedStack(text))) {
      texts.set(path, damaged);
    } else if (text === undefined) {
      skipped.push({ path, kind: 'unread', reason: unread });
    } else {
      skipped.push(leaveOtherOut(path));
      if (!declarationKey.test(text) || nodesKey.test(text)) continue;

      texts.set(path, text);
      declarations.add(path);
    }
  }

  const byPath = new Map<string, Candidate>();
  for (const [path, text] of texts)
    byPath.set(path, { ...single(path, text, disk), ...(text === damaged && { isForSwarm: true }) });
  return { byPath, declarations, skipped, ...(await findUses([...texts.keys()])) };
}

/** Stands for the text of a damaged stack file. It stays a stack, so that the command reports its error and fails. */
const damaged = '';

/** Decides which of the files are stacks. */
export async function findCandidates(
  folder: string,
  uses: YamlFiles,
): Promise<{ readonly candidates: Candidate[]; readonly unjudged: Candidate[]; readonly leftOut: LeftOut[] }> {
  const { byPath, declarations, skipped } = uses;
  const singles = new Map([...byPath].filter(([path]) => !declarations.has(path)));
  const ofServices = uses.deployments.filter(({ files }) => files.some((file) => singles.has(file)));
  const commanded = commandedCandidates(byPath, ofServices);
  const deployed = commanded.filter((candidate) => candidate.deployed);
  const leftOut = skipped.filter(({ path }) => !isCovered([path], commanded));

  const all = [...commanded, ...(await pairOverrides(singles)).filter(({ files }) => !isCovered(files, commanded))];
  const order = new Map([...byPath.keys()].map((path, at) => [path, at]));
  all.sort((a, b) => (order.get(a.path) ?? 0) - (order.get(b.path) ?? 0));

  const isHidden = ({ path }: Candidate) => hiddenFolder.test(relativePath(folder, path));
  const hasVisibleStack = all.some((one) => !isHidden(one) && (one.isForSwarm || hasSwarmSettings(one)));
  const paired = all.filter((candidate) => {
    const { path, isForSwarm } = candidate;
    if (candidate.deployed) return true;

    if (isHidden(candidate) && (hasVisibleStack || !isForSwarm))
      leftOut.push({ path, kind: 'compose', reason: say('the file is in a hidden folder') });
    else if (!candidate.matched && isComposeBeside(candidate, deployed))
      leftOut.push({ path, kind: 'compose', reason: say('a Compose file that no deploy command names') });
    else return true;
    return false;
  });

  const isFolderOfStacks =
    stackWord.test(baseName(folder)) ||
    paired.some(({ isForSwarm }) => isForSwarm) ||
    paired.filter(hasSwarmSettings).length > 1;

  const stacks = new Set(
    paired.filter((one) => one.isForSwarm || one.matched || (isFolderOfStacks && hasSwarmSettings(one))),
  );
  const lacking = new Set([...stacks].flatMap((stack) => objectsOf(stack, 'needs')));
  for (const stack of stacks) for (const object of objectsOf(stack, 'creates')) lacking.delete(object);
  const isNeeded = (candidate: Candidate) => objectsOf(candidate, 'creates').some((object) => lacking.has(object));

  const candidates: Candidate[] = [];
  const reason = say('a Compose file without swarm settings');
  for (const candidate of paired) {
    if (stacks.has(candidate) || isNeeded(candidate)) candidates.push(candidate);
    else if (serviceKey.test(textOf(candidate))) leftOut.push({ path: candidate.path, kind: 'compose', reason });
    else leftOut.push(leaveOtherOut(candidate.path));
  }

  const unjudged = findUnjudged(candidates, [...byPath.values()], uses);
  return {
    candidates: candidates.filter((one) => !unjudged.has(one)),
    unjudged: [...unjudged.keys()],
    leftOut: [...unjudged.values(), ...leftOut],
  };
}

const hiddenFolder = /(?:^|\/)\.[^/]*\//;
const composeName = /(?:^|[._-])compose[._-]/i;

const isCovered = (files: readonly string[], candidates: readonly Candidate[]): boolean =>
  candidates.some((candidate) => files.every((file) => candidate.files.includes(file)));

/** Returns the candidates that commands deploy or may deploy. A variable also fits overrides, which are no stacks. */
function commandedCandidates(byPath: ReadonlyMap<string, Candidate>, deployments: readonly Deployment[]): Candidate[] {
  const candidates: Candidate[] = [];
  for (const deployment of deployments) {
    const merged = deployment.files.flatMap((file) => byPath.get(file) ?? []).reduceRight(onBase);
    if (deployment.isCertain) candidates.push({ ...merged, isForSwarm: true, deployed: deployment });
    else if (
      imageKey.test(textOf(merged)) &&
      partialServices(merged).length === 0 &&
      !isCovered(merged.files, candidates)
    )
      candidates.push({ ...merged, matched: deployment });
  }
  return candidates;
}

/** True for a Compose file in the folder of a deployed stack, unless it shows that it is for a swarm too. */
function isComposeBeside(candidate: Candidate, deployed: readonly Candidate[]): boolean {
  const { path, loaded } = candidate;
  const text = loaded.sources.at(-1)?.document.text ?? '';
  if (!composeName.test(baseName(path)) || stackWord.test(baseName(path)) || hasSwarmOnlySettings(text)) return false;

  return deployed.some((other) => folderOf(other.files[0]) === folderOf(path) && !onlyRunsOnce(other));
}

/** A file that creates a bridge network is meant for Compose, so it gives nothing to a stack. */
function objectsOf(candidate: Candidate, role: 'needs' | 'creates'): string[] {
  const { loaded } = candidate;
  const hasBridge = Object.values(loaded.config.networks).some(({ driver }) => driver === 'bridge');
  return hasBridge && role === 'creates'
    ? []
    : sharedObjects({ stack: nameFromPath(candidate.files[0], loaded), loaded }, role);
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

/** False only for a file that is plainly something else. A damaged stack or an override without services may be one. */
export async function mayBeStackFile(path: string, disk: ProjectDisk): Promise<boolean> {
  const text = await readSmallText(path, disk);
  if (text === undefined || (hasServices(text) && !nodesKey.test(text)) || isDamagedStack(text)) return true;

  const { value } = new SourceDocument(text);
  return isMap(value) && Object.keys(value).every((key) => otherSection.test(key));
}

const otherSection = /^(?:version|networks|volumes|secrets|configs|x-.*)$/;

/** Reads a file that the user has named. Returns undefined if it is unreadable, or if it is a pipe. */
export async function readCandidate(path: string, disk: ProjectDisk): Promise<Candidate | undefined> {
  const text = (await disk.stat(path))?.kind === 'file' ? await readSmallText(path, disk) : undefined;
  return text === undefined ? undefined : single(path, text, disk);
}

const load = (first: string, files: readonly StackFile[]): LoadedStack =>
  loadStack({ files, folder: folderOf(first), env: {}, keepUnset: true });

const textOf = ({ loaded }: Candidate): string => loaded.sources.map(({ document }) => document.text).join('\n');

function single(path: string, text: string, { documents }: ProjectDisk): Candidate {
  const document = documents?.get(text) ?? new SourceDocument(text);
  documents?.set(text, document);

  const loaded = load(path, [{ name: path, text, document }]);
  const isForSwarm = isStackFile(baseName(path), text) || (stackWord.test(baseName(path)) && isBroken(loaded));
  return { files: [path], path, loaded, isForSwarm };
}

const isBroken = ({ problems }: LoadedStack): boolean => problems.some(({ kind }) => kind === 'syntax');

/** Joins each override with its base. A base is a candidate by itself only if all its overrides are for tests. */
async function pairOverrides(singles: ReadonlyMap<string, Candidate>): Promise<Candidate[]> {
  const bases = new Map<Candidate, Candidate>();
  for (const candidate of singles.values()) {
    const beside = (name: string) => singles.get(toAbsolutePath(folderOf(candidate.path), name));
    const found = await baseFileOf(candidate.loaded, baseName(candidate.path), async (name) => {
      const other = beside(name);
      return other ? textOf(other) : '';
    });
    const base = found ? beside(found.name) : baseByWords(candidate, singles);
    if (base) bases.set(candidate, base);
  }

  const isOptional = (override: Candidate, base: Candidate) =>
    isForTests(baseName(override.path)) && partialServices(base).length === 0;
  const overridden = new Set(
    [...bases].filter(([override, base]) => !isOptional(override, base)).map(([, base]) => base),
  );
  const chains = [...singles.values()].map((last) => {
    const chain = new Set([last]);
    for (const link of chain) chain.add(bases.get(link) ?? link);
    return { last, chain: [...chain] };
  });
  return chains.filter(({ last }) => !overridden.has(last)).map(({ chain }) => chain.reduce(onBase));
}

const partialServices = ({ loaded }: Candidate): string[] =>
  Object.entries(loaded.config.services).flatMap(([name, { image, build }]) => (image || build ? [] : name));

/** Finds `compose.kafka.yml` for `compose.cluster.kafka.yml`: it lacks some of the words, and has the images. */
function baseByWords(override: Candidate, singles: ReadonlyMap<string, Candidate>): Candidate | undefined {
  const partial = partialServices(override);
  if (partial.length === 0) return undefined;

  const wordsIn = ({ path }: Candidate) => wordsOf(baseName(path));
  const words = wordsIn(override);
  const bases = [...singles.values()].filter(
    (base) =>
      folderOf(base.path) === folderOf(override.path) &&
      wordsIn(base).length < words.length &&
      wordsIn(base).every((word) => words.includes(word)) &&
      partial.some((service) => base.loaded.config.services[service]?.image),
  );
  return bases.sort((a, b) => wordsIn(b).length - wordsIn(a).length)[0];
}

export function onBase(override: Candidate, base: Candidate): Candidate {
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
