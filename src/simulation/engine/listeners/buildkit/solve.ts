/** Runs one build for a BuildKit client: sends the files as one `POST /build`, and reports the response as progress. */
import { messageOf } from '../../../../api/errors';
import type { Profile } from '../../../../api/profile';
import { StepFailure, showBuildProgress, showExportStep } from '../../../daemon/build/buildkit-progress';
import type { Instruction } from '../../../daemon/build/dockerfile';
import { parserDirectives, readDockerfile } from '../../../daemon/build/dockerfile';
import { planBuildSteps, qualifiedImageName } from '../../../daemon/build/plan';
import { parseRunMounts } from '../../../daemon/build/run-mounts';
import type { Options, Output } from './build-options';
import { checkSyntax, toBuildQuery, withPrefix } from './build-options';
import type { ClientSession } from './client-session';
import type { EngineCaller } from './engine-caller';
import { GrpcError, grpcCodes } from './grpc';
import type { Sources } from './sources';
import { fetchBuildSources } from './sources';
import type { Status } from './status';

export interface Job {
  readonly caller: EngineCaller;
  readonly profile: Profile;
  readonly options: Options;
  readonly output: Output;
  readonly status: Status;
  readonly signal: AbortSignal;
  /** Returns the session that offers the named folder, or else the build's own session. */
  readonly sessionFor: (folder: string) => Promise<ClientSession>;
}

interface ListedImage {
  readonly Id: string;
  readonly RepoTags?: readonly string[] | null;
}

/** Builds the image, and returns the exporter's metadata about it. */
export async function solve(job: Job): Promise<Record<string, string>> {
  const { caller, profile, options, output, status, signal } = job;
  const sources = await fetchBuildSources(options, status, job.sessionFor);
  const [, syntax] = /^#\s*syntax\s*=\s*(\S+)/im.exec(parserDirectives(sources.text.split(/\r?\n/))) ?? [];
  if (syntax !== undefined) checkSyntax(syntax);
  const images = await caller.get<ListedImage[]>('/images/json');
  const before = new Set(images.flatMap(({ Id, RepoTags }) => [Id, ...(RepoTags ?? [])]));
  const own = output.names.map(qualifiedImageName);
  const passing: string[] = [];
  let instructions: readonly Instruction[] = [];
  try {
    instructions = readDockerfile(sources.text);
    const plan = planBuildSteps(instructions, withPrefix(options, 'build-arg:'), options.get('target') ?? '');
    for (const image of plan.images) {
      status.begin(`[internal] load metadata for ${image}`);
      status.end();
    }
    const body = await sources.archive(plan.copies, await secretsFor(job, instructions));
    const path = `/build?${toBuildQuery(options, output, sources.dockerfile)}`;
    const answer = caller.progress({ path, headers: { 'content-type': 'application/x-tar' }, body, signal });
    const id = await showBuildProgress(answer, status, { instructions, plan, pulled: passing });
    if (!output.keep) {
      passing.unshift(id);
      return {};
    }
    showExportStep(status, id, output.names, profile.containerdStore);
    // Without containerd's image store, the client does the push itself.
    if (output.push && profile.containerdStore) for (const name of own) await push(job, name);
    return {
      'containerimage.digest': id,
      ...(!profile.containerdStore && { 'containerimage.config.digest': id }),
      ...(own.length > 0 && { 'image.name': own.join(',') }),
    };
  } catch (error) {
    throw withSourceLines(error, sources, instructions);
  } finally {
    // Remove the temporary images, because real BuildKit keeps them in its cache and not in the image list.
    for (const name of passing)
      if (!before.has(name) && !own.includes(qualifiedImageName(name))) await caller.removeImage(name);
  }
}

/**
 * Fetches from the client the secrets that the Dockerfile's instructions mount. Returns undefined if they mount none.
 */
async function secretsFor({ options, sessionFor }: Job, instructions: readonly Instruction[]) {
  const args = new Map(Object.entries(withPrefix(options, 'build-arg:')));
  const ids = new Set(
    instructions
      .flatMap((instruction) => parseRunMounts(instruction, args, '/'))
      .flatMap(({ secret }) => secret?.id ?? []),
  );
  const secrets = new Map<string, Uint8Array>();
  for (const id of ids) {
    const data = await (await sessionFor('')).secret(id);
    if (data) secrets.set(id, data);
  }
  return ids.size > 0 ? secrets : undefined;
}

async function push({ caller, status, signal, sessionFor }: Job, name: string): Promise<void> {
  status.begin(`pushing ${name}`);
  const [, repository = '', host = '', tag = ''] = /^(([^/]*).*):(.*)$/.exec(name) ?? [];
  const account = await (await sessionFor('')).account(host === 'docker.io' ? 'registry-1.docker.io' : host);
  const path = `/images/${repository}/push?tag=${tag}`;
  for await (const { error } of caller.progress({ path, headers: { 'x-registry-auth': account }, signal }))
    if (error !== undefined) throw new Error(`failed to push ${name}: ${error}`);
  status.end();
}

/**
 * Attaches the Dockerfile's source to an error that has a line number, so that the client prints and marks the lines.
 */
function withSourceLines(error: unknown, { filename, text }: Sources, instructions: readonly Instruction[]): unknown {
  const message = messageOf(error);
  const [, unreadable] = /^dockerfile parse error on line (\d+)/.exec(message) ?? [];
  const first = error instanceof StepFailure ? error.instruction.line : Number(unreadable);
  if (Number.isNaN(first)) return error;
  const next = instructions.find(({ line }) => line > first)?.line;
  const above = text.split('\n').slice(0, unreadable ? first : next && next - 1);
  const last = above.findLastIndex((line) => !/^\s*(?:#|$)/.test(line)) + 1;
  const source = {
    info: { filename, data: Buffer.from(text).toString('base64'), language: 'Dockerfile' },
    ranges: [{ start: { line: first }, end: { line: last } }],
  };
  const detail = { 1: 'github.com/moby/buildkit/errdefs.Source+json', 2: JSON.stringify(source) };
  return new GrpcError(grpcCodes.unknown, message, [detail]);
}
