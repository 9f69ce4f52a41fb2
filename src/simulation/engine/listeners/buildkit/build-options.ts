/** Parses a client's BuildKit request, and refuses features that can't be simulated. */
import { GrpcError, grpcCodes } from './grpc';
import type { Message } from './protobuf';

/** The options of a frontend, such as `target` or `build-arg:NAME`. */
export type Options = ReadonlyMap<string, string>;

/** The destination of a built image. */
export interface Output {
  readonly keep: boolean;
  readonly names: readonly string[];
  readonly push: boolean;
}

// Returns an error with the code `unknown`. With `unimplemented`, buildx would advise a newer frontend.
export const notSimulatedGrpcError = (what: string, advice: string) =>
  new GrpcError(grpcCodes.unknown, `${what} isn't simulated: ${advice}`);

/** Reads the output of a `Control.Solve` request. Older clients send a single exporter in other fields. */
export function readBuildOutput(request: Message): Output {
  const exporters = request.messages(13).map((exporter) => [exporter.text(1), exporter.map(2)] as const);
  if (exporters.length === 0 && request.text(3) !== '') exporters.push([request.text(3), request.map(4)]);
  for (const [type] of exporters)
    if (type !== 'moby' && type !== 'image')
      throw notSimulatedGrpcError(`--output type=${type}`, 'use --load or --push');
  for (const cache of request.message(8).messages(4))
    if (cache.text(1) !== 'inline') throw notSimulatedGrpcError(`--cache-to type=${cache.text(1)}`, 'leave it out');
  return {
    keep: exporters.length > 0,
    names: [...new Set(exporters.flatMap(([, settings]) => listOf(settings.get('name'))))],
    push: exporters.some(([, settings]) => /^(?:1|t|true)$/i.test(settings.get('push') ?? '')),
  };
}

const listOf = (text = ''): string[] => text.split(',').filter((item) => item !== '');

/** Throws unless a BuildKit frontend image is one that reads Dockerfiles. */
export function checkSyntax(image: string): void {
  if (!/(?:^|\/)docker\/dockerfile(?:-upstream)?(?:[:@]|$)/.test(image))
    throw notSimulatedGrpcError(`the frontend ${image}`, 'use a Dockerfile with the syntax docker/dockerfile');
}

/** Returns the options for the Dockerfile frontend. Throws for any other kind of build. */
export function dockerfileFrontendOptions(frontend: string, options: Options): Options {
  if (frontend === '') throw notSimulatedGrpcError('a build from LLB', 'use a Dockerfile');
  if (frontend !== 'dockerfile.v0') checkSyntax(options.get('source') ?? frontend);
  if (options.has('requestid')) throw notSimulatedGrpcError('--call or --check', 'leave it out');
  const [named] = Object.keys(withPrefix(options, 'context:'));
  if (named !== undefined)
    throw notSimulatedGrpcError(
      `the additional context ${named}`,
      'name an image in the Dockerfile, or move the files into the context',
    );
  return options;
}

/**
 * Returns the options whose names start with a prefix, with the prefix removed. They are sorted, because an image's ID
 * must not depend on their order.
 */
export const withPrefix = (options: Options, prefix: string): Record<string, string> =>
  Object.fromEntries(
    [...options]
      .sort()
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, value]) => [key.slice(prefix.length), value]),
  );

/** Converts the options to the query of `POST /build`. Only the first of several platforms is built. */
export function toBuildQuery(options: Options, { names }: Output, dockerfile: string): URLSearchParams {
  const query = new URLSearchParams({
    version: '2',
    dockerfile,
    buildargs: JSON.stringify(withPrefix(options, 'build-arg:')),
    labels: JSON.stringify(withPrefix(options, 'label:')),
    target: options.get('target') ?? '',
    platform: listOf(options.get('platform'))[0] ?? '',
    networkmode: options.get('force-network-mode') ?? '',
    pull: String(options.get('image-resolve-mode') === 'pull'),
    nocache: String(options.has('no-cache')),
  });
  for (const name of names) query.append('t', name);
  for (const host of listOf(options.get('add-hosts'))) query.append('extrahosts', host.replace('=', ':'));
  return query;
}
