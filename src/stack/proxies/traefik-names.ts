// The routers, services, middlewares, entry points and resolvers that a project defines for Traefik.
import { isAtOrBelow } from '../../formats/paths';
import type { TraefikEntry } from '../../formats/proxies/traefik/faults';
import { isTomlFile, traefikFileName } from '../../formats/proxies/traefik/file';
import type { TraefikKey } from '../../formats/proxies/traefik/labels';
import { parseTraefikKey, readTraefikPairs, traefikLabelPrefix } from '../../formats/proxies/traefik/labels';
import { decodeTextFile } from '../../formats/text';
import type { FileContents } from '../checks/contents';
import { Neighbours } from '../checks/discovery/neighbours';
import { traefiksOf } from '../checks/discovery/traefik';
import type { TextRange } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { toAbsolutePath } from '../compose/paths';
import type { ProjectDisk } from '../project/disk';
import { SourceDocument } from '../yaml/source';
import { keyRangeOf, labelSetsOf } from './pairs';
import type { Mounted, TraefikSetup } from './traefik-setup';
import { mountedFileEntries, mountsAt, mountsOf, settingOf, traefikFileEntries, traefikSetupOf } from './traefik-setup';

/** Something that labels or a file define, such as the middleware `auth`. */
export interface TraefikName {
  /** The section in lower case, such as `http.middlewares`. */
  readonly section: string;
  readonly name: string;
  readonly provider: 'swarm' | 'docker' | 'file';
  /** The stack file's name, or the path of Traefik's file. */
  readonly file: string;
  /** The service whose labels have the definition. */
  readonly service?: string;
  /** Returns the file's text, and the name's place in it. That takes the slow parser. */
  locate(): { readonly text: string; readonly range: TextRange };
}

/** A file of Traefik's file provider, with its path beside the stack files and in the container. */
export interface RoutesText {
  readonly source: string;
  readonly target: string;
  readonly text: string;
}

/** What the editor knows about Traefik in a stack and in the stacks beside it. */
export interface TraefikProject {
  readonly setups: readonly TraefikSetup[];
  readonly names: readonly TraefikName[];
}

export function traefikSetupsFor(
  view: StackView,
  others: readonly StackView[],
  contents: FileContents,
): TraefikSetup[] {
  const traefiks = traefiksOf(view, new Neighbours([view, ...others], undefined));
  return traefiks.map((traefik) => traefikSetupOf(traefik, contents));
}

export function traefikProjectOf(
  views: readonly StackView[],
  setups: readonly TraefikSetup[],
  files: readonly RoutesText[],
): TraefikProject {
  // Traefik 2 has one provider for services and containers.
  const provider = setups[0]?.release?.startsWith('2.') ? 'docker' : 'swarm';
  return { setups, names: [...views.flatMap((view) => namesInLabels(view, provider)), ...files.flatMap(namesInFile)] };
}

/** Returns the section that a key defines a name in, spelt as in the key. */
function sectionOf({ key, protocol, name }: TraefikKey): string | undefined {
  return protocol && name ? key.split('.').slice(1, 3).join('.') : undefined;
}

/** Keeps the first of the many keys that define one name. */
function firstOfEach(names: readonly TraefikName[]): TraefikName[] {
  const byName = new Map(names.toReversed().map((found) => [`${found.section} ${found.name}`, found]));
  return [...byName.values()].reverse();
}

function namesInLabels(view: StackView, ofServices: TraefikName['provider']): TraefikName[] {
  return view.services.flatMap(([service]) =>
    labelSetsOf(view, service).flatMap((labels, at) => {
      const names = readTraefikPairs(labels).flatMap((pair): TraefikName[] => {
        const { name } = pair;
        const section = sectionOf(pair);
        if (!section) return [];

        const { name: file, document } = pair.view.sourceOf(pair.path);
        const part = { offset: traefikLabelPrefix.length + section.length + 1, length: name.length };
        const locate = () => ({ text: document.text, range: keyRangeOf(pair, part) });
        return [
          { section: section.toLowerCase(), name, provider: at === 0 ? ofServices : 'docker', file, service, locate },
        ];
      });
      return firstOfEach(names);
    }),
  );
}

function namesInFile({ source, target, text }: RoutesText): TraefikName[] {
  const entries: readonly TraefikEntry[] = traefikFileEntries(target, text) ?? [];
  const names = entries.flatMap(([key]): TraefikName[] => {
    const parts = parseTraefikKey(traefikLabelPrefix + key);
    const section = parts && sectionOf(parts);
    if (!section) return [];

    const { name } = parts;
    const locate = () => ({ text, range: (isTomlFile(target) ? rangeInToml : rangeInYaml)(text, section, name) });
    return [{ section: section.toLowerCase(), name, provider: 'file', file: source, locate }];
  });
  return firstOfEach(names);
}

function rangeInYaml(text: string, section: string, name: string): TextRange {
  const { key, value } = new SourceDocument(text).locate([...section.split('.'), name]);
  return key ?? value;
}

function rangeInToml(text: string, section: string, name: string): TextRange {
  const start = text.search(new RegExp(`(?<=${section}\\.["']?)${RegExp.escape(name)}(?![\\w-])`));
  return start < 0 ? { start: 0, end: 0 } : { start, end: start + name.length };
}

/** Returns the mounted files and folders that a Traefik's file provider reads. */
function providerMounts({ traefik, settings }: TraefikSetup): Mounted[] {
  const given = settingOf(settings, 'providers.file.directory') ?? settingOf(settings, 'providers.file.filename');
  if (!given) return [];

  const path = toAbsolutePath('/', given);
  const mounts = mountsOf(traefik);
  return [...mountsAt(mounts, path), ...mounts.filter(({ target }) => target !== path && isAtOrBelow(target, path))];
}

/** Returns the keys in the files of the Traefiks' file providers, or none if `contents` lacks one of those files. */
export function findProviderKeys(setups: readonly TraefikSetup[], contents: FileContents): TraefikKey[] {
  const files = setups
    .flatMap(providerMounts)
    .map(({ source = '', target }) => mountedFileEntries(contents, source, target));
  if (files.includes(undefined)) return [];

  return files.flatMap((entries = []) => entries.flatMap(([key]) => parseTraefikKey(traefikLabelPrefix + key) ?? []));
}

const mostFiles = 500;
const largestFile = 1_000_000;

/** Reads the files of the Traefiks' file providers, as far as the repository has them. */
export async function readRoutesTexts(setups: readonly TraefikSetup[], disk: ProjectDisk): Promise<RoutesText[]> {
  const texts = new Map<string, RoutesText>();
  const waiting = setups.flatMap(providerMounts);

  for (const [count, { source, target }] of waiting.entries()) {
    const entry = source && count < mostFiles ? await disk.stat(source) : undefined;
    if (!source || !entry) continue;

    if (entry.kind === 'folder') {
      const inside = await disk.list(source).catch(() => []);
      waiting.push(
        ...inside.map(({ name }) => ({ source: toAbsolutePath(source, name), target: `${target}/${name}` })),
      );
    } else if (traefikFileName.test(target) && entry.size <= largestFile) {
      const text = await disk.read(source).then(decodeTextFile, () => '');
      texts.set(source, { source, target, text });
    }
  }
  return [...texts.values()];
}
