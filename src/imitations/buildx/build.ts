import type { ImageSummary } from '../../api';
import { messageOf } from '../../api/errors';
import { jsonLines } from '../../client/json-lines';
import { parseReference } from '../../formats/reference';
import { humanSize } from '../../formats/units';
import type { AnswerLine } from '../../simulation/daemon/build/buildkit-progress';
import { StepFailure, showBuildProgress, showExportStep } from '../../simulation/daemon/build/buildkit-progress';
import { readDockerfile } from '../../simulation/daemon/build/dockerfile';
import type { Plan } from '../../simulation/daemon/build/plan';
import { planBuildSteps, qualifiedImageName } from '../../simulation/daemon/build/plan';
import { withSecrets } from '../../simulation/daemon/build/secrets';
import { readTar, writeTar } from '../../simulation/unix/archive/tar';
import { docker } from '../../terminal/docker';
import type { Cli, Handler } from '../../terminal/docker/cli';
import { CliError, interruptedExitCode } from '../../terminal/docker/errors';
import type { FlagValues } from '../../terminal/docker/flags/flag-values';
import { prepareBuild } from '../../terminal/docker/image/build';
import { imagePath } from '../../terminal/docker/image/names';
import { resolvePath } from '../../terminal/docker/paths';
import { isSimulated } from '../../terminal/shell/engines';
import { chosenBuilder } from './builders';
import { Display } from './display';
import { readSecrets } from './secrets';

const failure = (why: string, status?: number) => new CliError(`ERROR: failed to build: ${why}`, status);

function checkTag(tag: string): void {
  try {
    parseReference(tag);
  } catch (error) {
    const why = messageOf(error).replace(/.*(repository name) \(.*\)/, '$1');
    throw failure(`invalid tag ${JSON.stringify(tag)}: ${why}`);
  }
}

/** Decides from the flags if the built image is loaded into the engine, pushed to its registry, both or neither. */
function outputsOf(flags: FlagValues, alwaysLoads: boolean): { readonly load: boolean; readonly push: boolean } {
  const kinds = flags.all('output').map((text) => /(?:^|,)type=([^,]*)/.exec(text)?.[1] ?? 'local');
  const other = kinds.find((kind) => !['docker', 'image', 'registry'].includes(kind));
  if (other) throw new CliError(`ERROR: --output type=${other} isn't simulated: use --load or --push`);
  const push =
    flags.is('push') || kinds.includes('registry') || flags.all('output').some((one) => /push=true/.test(one));
  return { load: alwaysLoads || flags.is('load') || kinds.includes('docker'), push };
}

/** Returns the image's names from `--tag`, or else from `--output`, where a list of several names is quoted. */
function namesOf(flags: FlagValues): readonly string[] {
  const named = (text: string) => /(?<=(?:^|,)"name=)[^"]+|(?<=(?:^|,)name=)[^,]+/.exec(text)?.[0].split(',') ?? [];
  return flags.all('tag').length > 0 ? flags.all('tag') : flags.all('output').flatMap(named);
}

/**
 * Implements `docker build` with BuildKit. The classic builder does the work, and its response is printed in BuildKit's
 * format. Compose passes `service`, which labels each step and sends the progress to stdout.
 */
export const build =
  (service = ''): Handler =>
  async ({ cli, flags, operands: [source = ''] }) => {
    const builder = await chosenBuilder(cli, flags.text('builder'));
    const isOwn = builder.driver === 'docker';
    const { load, push } = outputsOf(flags, isOwn || service !== '');
    const platforms = flags.all('platform').flatMap((one) => one.split(','));
    if (platforms.length > 1 && load && !(await cli.isNewer())) {
      if (!isOwn) throw failure('docker exporter does not currently support exporting manifest lists');
      const advice = 'Switch to a different driver, or turn on the containerd image store, and try again.';
      const more = 'Learn more at https://docs.docker.com/go/build-multi-platform/';
      throw new CliError(`ERROR: Multi-platform build is not supported for the docker driver.\n${advice}\n${more}`);
    }
    const secrets = await readSecrets(cli, flags.all('secret')).catch((error: Error) => {
      throw failure(error.message);
    });
    const network = flags.text('network');
    if (!/^(?:default|host|none|)$/.test(network)) {
      const advice = 'you can define a custom network for your builder using the network driver-opt in buildx create';
      throw failure(`network mode "${network}" not supported by buildkit - ${advice}`);
    }
    const tags = namesOf(flags);
    for (const tag of tags) checkTag(tag);
    if (push && tags.length === 0) throw failure('tag is needed when pushing to registry');
    if (!load && !push && flags.all('output').length === 0) {
      const where = 'Build result will only remain in the build cache.';
      const how = 'To push result image into registry use --push or to load image into docker use --load';
      cli.warn(`No output specified with ${builder.driver} driver. ${where} ${how}`);
    }
    // Only the first platform is built, and the result is used for all of them.
    const wanted = { t: tags, platform: platforms[0]?.toLowerCase() ?? '' };
    const prepared = await prepareBuild(cli, flags, source, wanted).catch((error: Error) => {
      const [, path] = /lstat (.*): no such file/.exec(error.message) ?? [];
      if (path === undefined) throw new CliError(`ERROR: ${error.message}`);
      const name = path.slice(path.lastIndexOf('/') + 1);
      throw failure(`failed to solve: failed to read dockerfile: open ${name}: no such file or directory`);
    });
    const { archive = new Uint8Array(), dockerfile } = prepared;
    const entries = readTar(archive, { links: true });
    const data = entries.find(({ name }) => name === dockerfile)?.data ?? new Uint8Array();
    const text = new TextDecoder().decode(data);
    const args = Object.fromEntries(flags.all('build-arg').map((one) => one.split(/=(.*)/s) as [string, string]));
    const output = service ? cli.process.stdout : cli.process.stderr;
    const mode = modeOf(cli, flags, output.isTerminal);
    const display = new Display(output, cli.process.clock, mode, { ...builder, service });
    const pulled: string[] = [];
    const before = await simulatedImages(cli);
    const restore = load ? undefined : await restorer(cli, tags);
    let id = '';
    let digest: string | undefined;
    try {
      const instructions = readDockerfile(text);
      const plan = planBuildSteps(instructions, args, flags.text('target'));
      announce(display, { plan, dockerfile, size: data.length, archive: archive.length });
      // Secrets are sent only to a simulated engine: a real one would treat them as files of the build context.
      const hasSecrets = before && prepared.archive && (secrets.size > 0 || text.includes('type=secret'));
      const body = hasSecrets ? writeTar(withSecrets(entries, secrets)) : undefined;
      const answer = jsonLines<AnswerLine>(await prepared.send(false, before ? 2 : 1, body));
      id = await showBuildProgress(answer, display, { instructions, plan, pulled });
      showExportStep(display, id, tags, await cli.isNewer());
      if (push) digest = await pushAll(cli, display, tags);
    } catch (error) {
      display.close();
      if (error instanceof StepFailure && !(service && mode === 'quiet')) {
        output.write(`${['------', ` > ${error.step}:`, ...error.printed, '------'].join('\n')}\n`);
        if (!service) cli.error(excerpt(error, dockerfile, text));
      }
      if (error instanceof CliError && error.message.startsWith('ERROR')) throw error;
      if (cli.process.signal.aborted) throw failure('failed to solve: Canceled: context canceled', interruptedExitCode);
      throw failure(`failed to solve: ${(error as Error).message}`);
    } finally {
      // Remove the pulled base images from a simulated engine, because BuildKit keeps them in its cache and not in the
      // image list. On a real engine they stay.
      if (before) for (const name of pulled) if (!before.has(name)) await forgetBase(cli, name, id);
      if (id) await restore?.(id);
    }
    display.close();
    if (flags.is('quiet') && !service) cli.out(`${id}\n`);
    const file = (name: string) => resolvePath(cli.process.cwd, flags.text(name));
    if (flags.text('iidfile')) await cli.process.files.write(file('iidfile'), id);
    if (flags.text('metadata-file')) {
      const known = {
        // In containerd's image store, an image's ID isn't the digest of its configuration.
        ...(!(await cli.isNewer()) && { 'containerimage.config.digest': id }),
        'containerimage.digest': digest ?? id,
        ...(tags.length > 0 && { 'image.name': tags.map(qualifiedImageName).join(',') }),
      };
      await cli.process.files.write(file('metadata-file'), JSON.stringify(known, undefined, 2));
    }
    return 0;
  };

/**
 * Returns the progress mode from `--progress` or BUILDKIT_PROGRESS. The default is `tty` on a terminal, else `plain`.
 */
function modeOf({ process }: Cli, flags: FlagValues, isTerminal: boolean): 'plain' | 'tty' | 'quiet' {
  const wanted = flags.text('progress') || process.env.BUILDKIT_PROGRESS || 'auto';
  if (flags.is('quiet') || wanted === 'quiet' || wanted === 'none') return 'quiet';
  if (wanted === 'plain' || wanted === 'tty') return wanted;
  if (wanted !== 'auto') throw new CliError(`ERROR: invalid progress mode ${wanted}`);
  return isTerminal ? 'tty' : 'plain';
}

/** Prints BuildKit's `[internal]` steps, which come before the Dockerfile's first instruction. */
function announce(
  display: Display,
  about: { readonly plan: Plan; readonly dockerfile: string; readonly size: number; readonly archive: number },
): void {
  const { plan, dockerfile, size, archive } = about;
  const one = (name: string, note?: string) => {
    display.begin(`[internal] ${name}`);
    if (note) display.note(note);
    display.end();
  };
  one(`load build definition from ${dockerfile.replace(/.*\//, '')}`, `transferring dockerfile: ${humanSize(size)}`);
  for (const image of plan.images) one(`load metadata for ${image}`);
  one('load .dockerignore', 'transferring context: 2B');
  if (plan.copies) one('load build context', `transferring context: ${humanSize(archive)}`);
}

/** Returns the lines of the Dockerfile around the failed instruction, which is marked with `>>>`. */
function excerpt({ instruction: { line } }: StepFailure, dockerfile: string, text: string): string {
  const rule = '-'.repeat(20);
  const lines = text.split(/\r?\n/);
  const shown = lines.slice(Math.max(0, line - 3), line + 2).map((one, index) => {
    const number = Math.max(0, line - 3) + index + 1;
    return `${String(number).padStart(4)} | ${number === line ? '>>>' : '   '} ${one}`;
  });
  return `${[`${dockerfile}:${line}`, rule, ...shown, rule].join('\n')}\n`;
}

/** Pushes an image under all its tags. Returns its digest in the first tag's registry. */
async function pushAll(cli: Cli, display: Display, tags: readonly string[]): Promise<string | undefined> {
  for (const tag of tags) {
    display.begin(`pushing ${qualifiedImageName(tag)} with docker`);
    const errors: string[] = [];
    const nowhere = { ...cli.process.stdout, isTerminal: false, write: () => {} };
    const stderr = { ...nowhere, write: (part: string | Uint8Array) => void errors.push(String(part)) };
    if ((await docker({ ...cli.process, stdout: nowhere, stderr, args: ['push', '--quiet', tag] })) !== 0) {
      const why = errors.join('').trim();
      display.end(why);
      throw failure(`failed to solve: failed to push ${tag}: ${why}`);
    }
    display.end();
  }
  const start = `${parseReference(tags[0]!).repository}@`;
  return (await imageNamed(cli, tags[0]!))?.RepoDigests?.find((one) => one.startsWith(start))?.slice(start.length);
}

const imageNamed = async (cli: Cli, name: string) =>
  (await cli.api()).get<Pick<ImageSummary, 'Id' | 'RepoDigests'>>(`${imagePath(name)}/json`).catch(() => undefined);

/**
 * Returns a function that removes a newly built image and puts its tags back on their previous images, because a
 * builder in a container doesn't change the engine's images.
 */
async function restorer(cli: Cli, tags: readonly string[]): Promise<(built: string) => Promise<void>> {
  const api = await cli.api();
  const before = await api.get<readonly ImageSummary[]>('/images/json');
  const holders = await Promise.all(tags.map(async (name) => [name, (await imageNamed(cli, name))?.Id] as const));
  return async (built) => {
    for (const [name, holder] of holders) {
      const { repository: repo, tag } = parseReference(name);
      if (holder === built) continue;
      await forget(cli, name);
      if (holder) await api.post(`${imagePath(holder)}/tag`, { query: { repo, tag } });
    }
    if (!before.some(({ Id }) => Id === built)) await forget(cli, built);
  };
}

/** Returns the names of a simulated engine's images, or undefined for a real engine. */
async function simulatedImages(cli: Cli): Promise<ReadonlySet<string> | undefined> {
  const api = await cli.api();
  if (!(await isSimulated(api.engine).catch(() => false))) return undefined;
  const images = await api.get<{ readonly RepoTags?: readonly string[] }[]>('/images/json');
  return new Set(images.flatMap(({ RepoTags }) => RepoTags ?? []));
}

/** Removes from the engine an image that a real builder would keep only in its cache. Ignores errors. */
async function forget(cli: Cli, name: string): Promise<void> {
  await (await cli.api()).delete(imagePath(name)).catch(() => {});
}

/** Removes the base image `name` from the engine, even if the image `built` has taken over that name. */
async function forgetBase(cli: Cli, name: string, built: string): Promise<void> {
  const api = await cli.api();
  if ((await imageNamed(cli, name))?.Id !== built) return forget(cli, name);
  const start = `${parseReference(name).repository}@`;
  for (const { Id, RepoTags, RepoDigests } of await api.get<readonly ImageSummary[]>('/images/json'))
    if (!RepoTags?.length && RepoDigests?.some((one) => one.startsWith(start))) await forget(cli, Id);
}
