import type { ImageSummary } from '../../../api';
import { parseReference } from '../../../formats/reference';
import { goQuote } from '../../../formats/template/literals';
import { humanSize } from '../../../formats/units';
import { ago, goTime } from '../cells';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import type { LabelledRow, Listing } from '../listing';
import { chosenFormat, expandFormat, printRows } from '../listing';
import { printImages } from './table';
import type { TreeImage } from './tree';
import { printTree } from './tree';

const common = '{{if .CreatedSince }}{{.CreatedSince}}{{else}}N/A{{end}}\t{{.Size}}';
const raw = (digest: string) =>
  `repository: {{ .Repository }}\ntag: {{.Tag}}\n${digest}image_id: {{.ID}}\ncreated_at: {{.CreatedAt}}\nvirtual_size: {{.Size}}\n`;

export const imageListing: Listing = {
  type: '*formatter.imageContext',
  headers: {
    ID: 'IMAGE ID',
    Repository: 'REPOSITORY',
    Tag: 'TAG',
    Digest: 'DIGEST',
    CreatedSince: 'CREATED',
    CreatedAt: 'CREATED AT',
    Size: 'SIZE',
    Containers: 'CONTAINERS',
    VirtualSize: 'SIZE',
    SharedSize: 'SHARED SIZE',
    UniqueSize: 'UNIQUE SIZE',
  },
  table: `{{.Repository}}\t{{.Tag}}\t{{.ID}}\t${common}`,
  raw: raw(''),
  rawQuiet: 'image_id: {{.ID}}',
};

export const withDigests: Listing = {
  ...imageListing,
  table: `{{.Repository}}\t{{.Tag}}\t{{.Digest}}\t{{.ID}}\t${common}`,
  raw: raw('digest: {{.Digest}}\n'),
};

/**
 * Returns true if `docker images` should print CLI 29's default table, because no flag or setting selects another
 * format.
 */
async function isPlain(cli: Cli, flags: FlagValues): Promise<boolean> {
  const chosen = ['quiet', 'no-trunc', 'digests'].some((name) => flags.is(name)) || flags.text('format') !== '';
  return (await cli.isNewer()) && !chosen && (flags.is('tree') || !(await cli.settings()).imagesFormat);
}

export const images: Handler = async ({ cli, command, flags, operands: [wanted] }) => {
  const filters = flags.filters();
  if (wanted) filters.reference = [...(filters.reference ?? []), wanted];
  if (await isPlain(cli, flags)) {
    const query = { filters, ...(flags.is('all') && { all: '1' }), manifests: '1' };
    const found = await (await cli.api()).get<TreeImage[]>('/images/json', query);
    const hidesUntagged = !flags.is('all') && !filters.dangling?.includes('true');
    printImages(cli, hidesUntagged ? found.filter((image) => !isDangling(image)) : found, flags.is('tree'));
    return 0;
  }
  const all = flags.is('all') && { all: '1' };
  if (flags.is('tree')) {
    const unfit = Object.entries({ quiet: 'quiet', 'no-trunc': 'no-trunc', digests: 'show-digest', format: 'format' });
    const [, named] = unfit.find(([name]) => (name === 'format' ? flags.text(name) !== '' : flags.is(name))) ?? [];
    if (named) throw new CliError(`--${named} is not yet supported with --tree`);
    const found = await (await cli.api()).get<TreeImage[]>('/images/json', { filters, ...all, manifests: '1' });
    printTree(cli, flags.is('all') ? found : found.filter((image) => !isDangling(image)));
    return 0;
  }
  const api = await cli.api();
  const listed = await api.get<ImageSummary[]>('/images/json', { filters, ...all });
  const hidesUntagged = (await cli.isNewer()) && !flags.is('all') && !filters.dangling?.includes('true');
  const found = hidesUntagged ? listed.filter((image) => !isDangling(image)) : listed;
  const digests = flags.is('digests');
  const listing = digests ? withDigests : imageListing;
  const chosen = await chosenFormat(cli, flags, 'imagesFormat');
  const named = expandFormat(listing, chosen, flags.is('quiet'));
  const own = chosen !== 'table' && named.startsWith('table') && digests && !named.includes('{{.Digest}}');
  const format = own ? `${named}\t{{.Digest}}` : named;
  const options = { truncate: !flags.is('no-trunc'), digests, everyDigest: digests || format.includes('{{.Digest}}') };
  printRows(
    cli,
    listing,
    format,
    found.flatMap((image) => imageRows(cli, image, options)),
  );
  const verbs = 'build history import inspect list load ls prune pull push rm save tag'.split(' ');
  if (found.length === 0 && command.path === 'images' && verbs.includes(wanted ?? '')) {
    cli.error(`\nNo images found matching ${goQuote(wanted!)}: did you mean "docker image ${wanted}"?\n`);
  }
  return 0;
};

interface RowOptions {
  readonly truncate: boolean;
  /** True with `--digests`, which gives each untagged digest its own row. */
  readonly digests: boolean;
  readonly everyDigest: boolean;
}

/** Returns an image's rows: one for each tag, and one for each repository in which it has no tag. */
function imageRows(cli: Cli, image: ImageSummary, options: RowOptions): readonly LabelledRow[] {
  const row = (...names: readonly [string, string, string]) => ({ row: imageRow(cli, image, names, options.truncate) });
  if (isDangling(image)) return [row('<none>', '<none>', '<none>')];
  const tags = (image.RepoTags ?? []).map(parseReference);
  const digests = (image.RepoDigests ?? []).map(parseReference);
  const digestsOf = (name: string) => digests.filter(({ repository }) => repository === name).map((one) => one.digest!);
  const tagged = tags.flatMap(({ repository, tag = '' }) => {
    const own = options.everyDigest ? digestsOf(repository) : [];
    return (own.length > 0 ? own : ['<none>']).map((digest) => row(repository, tag, digest));
  });
  const others = new Set(digests.map(({ repository }) => repository));
  for (const { repository } of tags) others.delete(repository);
  const untagged = [...others].flatMap((name) =>
    (options.digests ? digestsOf(name) : ['']).map((digest) => row(name, '<none>', digest)),
  );
  return [...tagged, ...untagged];
}

/** Returns an image's row for `system df -v`, which shows only its first tag. */
export function detailedImageRow(cli: Cli, image: ImageSummary, truncate: boolean) {
  const tag = isDangling(image) ? undefined : image.RepoTags?.[0];
  const { repository = '<none>', tag: version = '<none>' } = tag ? parseReference(tag) : {};
  return imageRow(cli, image, [repository, version, ''], truncate);
}

function isDangling({ RepoTags, RepoDigests }: ImageSummary): boolean {
  const [tags, digests] = [RepoTags ?? [], RepoDigests ?? []];
  if (tags.length === 0 && digests.length === 0) return true;
  return tags.join() === '<none>:<none>' && digests.join() === '<none>@<none>';
}

function imageRow(
  cli: Cli,
  image: ImageSummary,
  [Repository, Tag, Digest]: readonly [string, string, string],
  truncate: boolean,
) {
  const { Containers = -1, SharedSize = -1, Size } = image;
  return {
    ID: truncate ? image.Id.replace(/^sha256:/, '').slice(0, 12) : image.Id,
    Repository,
    Tag,
    Digest,
    CreatedSince: ago(cli, image.Created),
    CreatedAt: goTime(image.Created),
    Size: humanSize(Size, 3),
    Containers: Containers === -1 ? 'N/A' : String(Containers),
    VirtualSize: humanSize(Size),
    SharedSize: SharedSize === -1 ? 'N/A' : humanSize(SharedSize),
    UniqueSize: Size === -1 || SharedSize === -1 ? 'N/A' : humanSize(Size - SharedSize),
  };
}
