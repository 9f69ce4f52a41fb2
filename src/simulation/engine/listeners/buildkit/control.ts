/**
 * The gRPC methods that buildx calls on one connection. A build is three concurrent calls: `Control.Solve` lasts as
 * long as the build, `Control.Status` streams its progress, and the gateway (`LLBBridge`) receives the frontend's
 * options and then `Return`.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { messageOf } from '../../../../api/errors';
import type { Profile } from '../../../../api/profile';
import type { Options } from './build-options';
import { dockerfileFrontendOptions, readBuildOutput } from './build-options';
import type { EngineCaller } from './engine-caller';
import type { Call, Method } from './grpc';
import { GrpcError, grpcCodes, unary } from './grpc';
import type { Fields } from './protobuf';
import { encode, pairs } from './protobuf';
import type { Sessions } from './sessions';
import { solve } from './solve';
import { Status } from './status';

/** The state that the calls of one build share. */
interface Build {
  readonly status: Status;
  /** A controller that is aborted when the client calls `Return` on BuildKit's gateway. */
  readonly returned: AbortController;
  readonly ended: AbortController;
  isBegun?: true;
  options?: Options;
  failure?: Error;
}

/** The maximum number of builds that one connection tracks. */
const mostBuilds = 1_000;

const gatewayAbilities = [
  ...['solve.base', 'return', 'returnmap', 'importcaches', 'proto.refarray', 'reference.output', 'frontend.inputs'],
  ...['frontend.caps', 'gateway.evaluate', 'gateway.solve.evaluate'],
];
const builderAbilities = ['exporter.multiple', 'gc.freespacefilter'];
const enabled = (names: readonly string[]): Fields[] => names.map((name) => ({ 1: name, 2: 1 }));

/**
 * Returns a placeholder result in BuildKit's LLB format: a source, the last operation and metadata. A client reads it
 * when another build uses this one as its context.
 */
function placeholder(): Fields {
  const source = encode({ 3: { 1: 'local://result' } });
  const digest = { 1: `sha256:${createHash('sha256').update(source).digest('hex')}` };
  return { 1: 'result', 2: { 1: [source, { 1: digest }], 2: { ...digest, 2: {} } } };
}

/** Waits for an event. Rejects if the client cancels the call. */
async function until({ signal: event }: AbortController, { signal }: Call): Promise<void> {
  if (!event.aborted) await once(event, 'abort', { signal });
}

export function controlMethods(
  caller: EngineCaller,
  profile: Profile,
  sessions: Sessions,
): ReadonlyMap<string, Method> {
  const builds = new Map<string, Build>();
  /**
   * Finds or creates a build by its reference, since its gRPC calls may come in any order, even after the build has
   * ended.
   */
  const buildOf = (ref: string): Build => {
    const known = builds.get(ref);
    if (known) return known;
    if (ref === '' || ref.length > 256) throw new Error('invalid build ID');
    if (builds.size === mostBuilds) {
      const [over] = [...builds].find(([, { ended }]) => ended.signal.aborted) ?? [];
      if (over === undefined) throw new GrpcError(grpcCodes.exhausted, 'too many builds at once');
      builds.delete(over);
    }
    const build = { status: new Status(ref), returned: new AbortController(), ended: new AbortController() };
    builds.set(ref, build);
    return build;
  };
  const atGateway = ({ headers }: Call) => buildOf(String(headers['buildkit-controlapi-buildid'] ?? ''));
  const version = { 1: 'github.com/moby/buildkit', 2: profile.buildkit };

  const run = unary(async (request, call) => {
    const { signal } = call;
    const build = buildOf(request.text(1));
    if (build.isBegun) throw new Error(`job ID ${request.text(1)} exists`);
    build.isBegun = true;
    try {
      const isDirect = request.text(6) !== '' || request.has(2);
      if (!isDirect) await until(build.returned, call);
      if (build.failure) throw build.failure;
      const output = readBuildOutput(request);
      const options = isDirect ? dockerfileFrontendOptions(request.text(6), request.map(7)) : build.options;
      // A client probes the builder's capabilities with an empty build.
      if (!options) return {};
      const sessionFor = (folder: string) =>
        sessions.get(options.get(`local-sessionid:${folder}`) ?? request.text(5), signal);
      return { 1: pairs(await solve({ caller, profile, options, output, status: build.status, signal, sessionFor })) };
    } catch (error) {
      build.status.end(signal.aborted ? 'context canceled' : messageOf(error));
      throw error;
    } finally {
      build.ended.abort();
    }
  });

  const worker = async (): Promise<Fields> => {
    const { Arch } = await caller.get<{ Arch: string }>('/version');
    const bridge = await caller.get<{ IPAM?: { Config?: { Gateway?: string }[] } }>('/networks/bridge');
    const labels = pairs({
      'org.mobyproject.buildkit.worker.moby.host-gateway-ip': bridge.IPAM?.Config?.[0]?.Gateway ?? '',
      ...(profile.containerdStore && { 'org.mobyproject.buildkit.worker.snapshotter': 'overlayfs' }),
    });
    return { 1: 'default', 2: labels, 3: { 1: Arch, 2: 'linux' }, 5: version };
  };

  const control: Record<string, Method> = {
    ListWorkers: async () => ({ 1: await worker() }),
    ...(profile.buildkit !== '' && { Info: () => ({ 1: version }) }),
    // The simulated builder keeps no build cache to report or prune.
    DiskUsage: () => ({}),
    Prune: () => undefined,
    Session: (call) => sessions.tunnel(call),
    Solve: run,
    Status: unary(async (request, call) => {
      const { status, ended } = buildOf(request.text(1));
      status.attach(call.stream);
      await until(ended, call);
      return undefined;
    }),
  };
  const gateway: Record<string, Method> = {
    Ping: () => ({ 1: enabled(gatewayAbilities), 2: enabled(builderAbilities) }),
    // This call only records the options. The build starts with `Return`.
    Solve: unary((request, call) => {
      atGateway(call).options = dockerfileFrontendOptions(request.text(2), request.map(3));
      return { 3: { 3: placeholder() } };
    }),
    Evaluate: () => ({}),
    Return: unary((request, call) => {
      const build = atGateway(call);
      const error = request.message(2);
      if (request.has(2)) build.failure = new GrpcError(error.number(1) || grpcCodes.unknown, error.text(2));
      build.returned.abort();
      return {};
    }),
  };
  const within = (service: string, methods: Record<string, Method>) =>
    Object.entries(methods).map(([name, method]) => [`/moby.buildkit.v1.${service}/${name}`, method] as const);
  return new Map([...within('Control', control), ...within('frontend.LLBBridge', gateway)]);
}
