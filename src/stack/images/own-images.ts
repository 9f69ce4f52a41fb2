// Links a stack's images to the repository's Dockerfiles, for the program and the editor.

import { parseReference } from '../../formats/reference';
import { catalogueEntries, plainName } from '../../simulation/daemon/images/catalogue/entries';
import { tagWords } from '../../simulation/daemon/images/catalogue/tags';
import { parseCatalogue } from '../../simulation/daemon/images/catalogue-file';
import { lookupName } from '../../simulation/daemon/images/facts';
import type { ImageRecord } from '../../simulation/daemon/images/records';
import type { LoadedStack } from '../compose/load';
import { folderOf, toAbsolutePath } from '../compose/paths';
import type { ComposeBuild } from '../compose/types';
import type { ProjectDisk } from '../project/disk';
import { foldersUpFrom, isInFolder, repositoryOf } from '../project/disk';
import type { Project } from '../project/types';
import type { Build } from './build';
import { argumentsIn } from './build';
import type { FoundBuild } from './find-builds';

export interface OwnImagesOptions {
  readonly disk: ProjectDisk;
  readonly project?: Pick<Project, 'root' | 'files'> | undefined;
  /** The images file, whose entries may name their Dockerfiles. */
  readonly imagesFile?: { readonly path: string; readonly text: string } | undefined;
  /** The folder that stands for the repository, if a stack is in none and lies below it. */
  readonly workspace?: string | undefined;
}

/** Pipelines and scripts are usually in these folders at the top of a repository. */
const scriptFolders = ['.github/workflows', '.gitea/workflows', '.forgejo/workflows', 'scripts', 'bin', 'ci'];

const isListed = (repository: string): boolean => catalogueEntries.has(plainName(repository));

/** False for an image of the catalogue with one of its usual tags, which spares most stacks the search. */
function mayBeOwn(image: string): boolean {
  const { repository, tag = 'latest' } = parseReference(image);
  return !isListed(repository) || !(/\d/.test(tag) || tag.split('-').every((word) => tagWords.has(word)));
}

function buildFrom(
  folder: string,
  { context = '.', dockerfile = 'Dockerfile', target }: ComposeBuild,
  args: Build['args'],
): Build {
  const absolute = toAbsolutePath(folder, context);
  return { context: absolute, dockerfile: toAbsolutePath(absolute, dockerfile), target, args };
}

/**
 * Reads the Dockerfiles of stacks' images. It searches a repository once, and only for a stack that may need it. The
 * rules and the trial share one, so that an image has one record.
 */
export class OwnImages {
  /** The images whose Dockerfiles `recordsOf` has skipped for their size. */
  readonly oversized = new Set<string>();
  readonly #searches = new Map<string, Promise<readonly FoundBuild[]>>();
  readonly #records = new Map<string, Promise<ImageRecord | undefined>>();
  #seen: ReadonlySet<string> | undefined;
  #entries: ReturnType<typeof parseCatalogue> | undefined;

  constructor(private readonly options: OwnImagesOptions) {}

  async recordsOf({ config, folder }: Pick<LoadedStack, 'config' | 'folder'>): Promise<ImageRecord[]> {
    const stated = new Map<string, Build | undefined>();
    for (const { image: written, build } of Object.values(config.services)) {
      const image = written && lookupName(written);
      if (!image) continue;

      const args = Object.entries(build?.args ?? {}).flatMap(([name, value]) =>
        value === null ? [] : [[name, value]],
      );
      const own = this.#listedBuild(image) ?? (build && buildFrom(folder, build, Object.fromEntries(args)));
      if (own || mayBeOwn(image)) stated.set(image, stated.get(image) ?? own);
    }
    if (stated.size === 0) return [];

    const root = await this.#rootOf(folder);
    const buildOf = async (image: string) =>
      stated.get(image) ?? this.#listedBuild(image) ?? this.#foundBuild(image, root, folder);

    const records: ImageRecord[] = [];
    for (const image of stated.keys()) {
      const build = await buildOf(image);
      if (!build) continue;

      const key = JSON.stringify([image, build, root]);
      const reading = this.#records.get(key) ?? this.#read(image, build, root, buildOf);
      this.#records.set(key, reading);

      const record = await reading;
      if (record) records.push(record);
    }
    return records;
  }

  async #read(image: string, build: Build, root: string, buildOf: (image: string) => Promise<Build | undefined>) {
    const { disk, imagesFile } = this.options;
    const { dockerfileRecord, isAboveLimits } = await import('./dockerfile-record');

    const record = await dockerfileRecord(image, build, { root, disk, images: imagesFile?.text, buildOf });
    if (!record && (await isAboveLimits(build, { root, disk }))) this.oversized.add(image);
    return record;
  }

  async #rootOf(folder: string): Promise<string> {
    const { disk, project, workspace } = this.options;
    const root = (await repositoryOf(folder, disk)) ?? project?.root;
    return root ?? (workspace !== undefined && isInFolder(workspace, folder) ? workspace : folder);
  }

  #listedBuild(image: string): Build | undefined {
    const { imagesFile } = this.options;
    if (!imagesFile?.text.includes('build')) return undefined;

    this.#entries ??= parseCatalogue(imagesFile.text).filter(({ build }) => build);
    const { repository, tag } = parseReference(image);
    const named = (wanted: string) => this.#entries?.find(({ name }) => name === wanted)?.build;
    const build = named(`${repository}:${tag}`) ?? named(repository);
    return build && buildFrom(folderOf(imagesFile.path), { ...build, args: undefined }, argumentsIn(build.args ?? []));
  }

  async #foundBuild(image: string, root: string, folder: string): Promise<Build | undefined> {
    if (!mayBeOwn(image)) return undefined;

    const { findBuilds, buildOfImage } = await import('./find-builds');
    const files = { root, disk: this.options.disk };
    const search = async (key: string, paths: () => Promise<readonly string[]>) => {
      const found = this.#searches.get(key) ?? paths().then((listed) => findBuilds(listed, files));
      this.#searches.set(key, found);
      return found;
    };

    // Without a search of the whole project, only the folders above the stack and the usual ones are read.
    const near = [...foldersUpFrom(folder), ...scriptFolders.map((name) => toAbsolutePath(root, name))];
    const builds = [...(await search('', async () => this.options.project?.files ?? []))];
    for (const path of near.filter((above) => isInFolder(root, above)))
      builds.push(...(await search(path, () => this.#unseenFilesIn(path))));

    const reference = parseReference(image);
    return buildOfImage(reference, builds, files, isListed(reference.repository));
  }

  async #unseenFilesIn(folder: string): Promise<string[]> {
    const { disk, project } = this.options;
    const entries = await disk.list(folder).catch(() => []);
    const paths = entries.filter(({ kind }) => kind === 'file').map(({ name }) => toAbsolutePath(folder, name));

    this.#seen ??= new Set(project?.files);
    return paths.filter((path) => !this.#seen?.has(path));
  }
}
