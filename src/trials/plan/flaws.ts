import { groupBy } from '../../formats/collections';
import type { ClusterView, Diagnostic } from '../../stack/checks';
import { checkStacks, english, groupDiagnostics } from '../../stack/checks';
import { say } from '../../stack/checks/diagnostic';
import type { PageCode } from '../../stack/checks/pages';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { scopedName } from '../../stack/convert/namespace';
import { exportStack, stackText } from '../../stack/export/export-stack';
import type { BrokenConnection } from './connections';
import { withFileValues } from './credentials';
import type { Plan, PlanFailure, PlanFlaw, PlanOptions } from './plan';
import { hasChanges, planSucceeds } from './verdict';

/**
 * The errors of `check` that stop a real task even if the simulated task runs, each with the keys whose change triggers
 * the error.
 */
const taskStoppingErrors: Readonly<Record<string, readonly string[] | undefined>> = {
  'bad-health-check': ['healthcheck'],
  'health-check-cycle': [],
  'moved-data': ['image', 'volumes'],
} satisfies Partial<Record<PageCode, readonly string[]>>;

/**
 * The errors of `check` about starting tasks. They become warnings if the trial succeeds, because running tasks or the
 * order of events avoid them for now.
 */
const startErrors: ReadonlySet<string> = new Set([
  ...Object.keys(taskStoppingErrors),
  ...([
    'bad-name-server',
    'bad-subnet',
    'impossible-constraint',
    'local-network',
    'no-suitable-node',
    'subnet-overlap',
    'subnet-too-small',
    'too-many-replicas',
    'update-deadlock',
  ] satisfies PageCode[]),
]);

const placeOf = ({ file, range, code }: Diagnostic) => `${file} ${range.start} ${code}`;

/**
 * Returns the errors of `check` that a deployment introduces: the running stack has fewer errors with the same code and
 * subject.
 */
export function newErrors(
  found: readonly Diagnostic[],
  files: Pick<PlanOptions, 'loaded' | 'stack'>,
  cluster: ClusterView | undefined,
): Set<Diagnostic> {
  const errors = (all: readonly Diagnostic[]) =>
    groupBy(
      all.filter(({ severity }) => severity === 'error'),
      // Treat `ignored-name` as `unknown-name`, which is what the running stack gets, because its specs have no
      // `container_name`.
      ({ code, subject }) => `${code === 'ignored-name' ? 'unknown-name' : code} ${subject}`,
    );
  const now = errors(found);
  if (!cluster || now.size === 0) return new Set([...now.values()].flat());
  const text = stackText(exportStack(withFileValues(cluster, files).cluster, files.stack).config);
  const running = loadStack({
    files: [{ name: 'running.yml', text }],
    folder: files.loaded.folder,
    env: {},
    keepUnset: true,
  });
  const old = errors(checkStacks([{ stack: running, name: files.stack }], { cluster }));
  return new Set([...now].flatMap(([key, same]) => (same.length > (old.get(key)?.length ?? 0) ? same : [])));
}

/**
 * Adds the errors and warnings of `check` to a plan, and keeps the verdict consistent with them. `brought` is the result
 * of `newErrors`.
 */
export function withFlaws(
  tried: Plan,
  stack: LoadedStack,
  found: readonly Diagnostic[],
  words = english,
  brought: ReadonlySet<Diagnostic> = new Set(),
): Plan {
  const broughtAt = new Set([...brought].map(placeOf));
  const documents = new Map(stack.sources.map((source) => [source.name, source.document]));
  const lineOf = ({ file, range }: Diagnostic) => documents.get(file)!.position(range.start).line;
  const serviceOf = ({ subject = '' }: Diagnostic) => scopedName(tried.stack, subject);
  const failures = new Map(tried.failures?.map((failure) => [failure.service, failure]));
  const causes = new Set<Diagnostic>();
  for (const flaw of tried.refusal === undefined ? found : []) {
    const { code, severity, file, message, fixes } = flaw;
    const service = serviceOf(flaw);
    if (severity !== 'error' || !startErrors.has(code)) continue;
    const failure: PlanFailure | undefined =
      failures.get(service) ??
      (stopsTask(flaw, service, tried)
        ? { service, code, message: words(say('The new tasks of {0} wouldn’t run.', service)), evidence: [], fix: '' }
        : undefined);
    if (!failure) continue;
    const evidence = [...failure.evidence, `${file}:${lineOf(flaw)}  ${words(message)}`];
    failures.set(service, { ...failure, evidence, fix: failure.fix || (fixes[0] ? words(fixes[0].title) : '') });
    causes.add(flaw);
  }
  const byService = groupBy(found, serviceOf);
  const brokenConnections = tried.brokenConnections?.map((broken) => {
    const same = [broken.service, ...(broken.leadsTo ?? [])]
      .flatMap((service) => byService.get(service) ?? [])
      // Match the client's findings. A finding about the server explains the connection only if its code is
      // `shared-name`.
      .filter((flaw) => reports(flaw, broken) && (serviceOf(flaw) === broken.service || flaw.code === 'shared-name'));
    for (const flaw of same) causes.add(flaw);
    return same[0] ? { ...broken, place: `${same[0].file}:${lineOf(same[0])}` } : broken;
  });
  const plan = failures.size > 0 ? { ...tried, failures: [...failures.values()], settledAt: undefined } : tried;
  const isRepeated = (flaw: Diagnostic) =>
    causes.has(flaw) ||
    (flaw.code === 'local-data' && !!plan.leftData?.some(({ service }) => service === serviceOf(flaw)));
  const flawsOf = (repeated: boolean) =>
    groupDiagnostics(found.filter((flaw) => flaw.severity !== 'information' && isRepeated(flaw) === repeated)).map(
      (flaw): PlanFlaw => {
        const { file, code, fixes } = flaw;
        const { severity, message } = adjustSeverity(flaw, planSucceeds(plan));
        const fix = fixes[0] && { fix: words(fixes[0].title) };
        return {
          file,
          line: lineOf(flaw),
          severity,
          code,
          message: words(message),
          ...fix,
          ...(repeated && { isRepeated: true }),
          ...(hasChanges(plan) &&
            [flaw, ...flaw.repeats].some((each) => broughtAt.has(placeOf(each))) && { isNew: true }),
        };
      },
    );
  return { ...plan, ...(brokenConnections && { brokenConnections }), flaws: [...flawsOf(false), ...flawsOf(true)] };
}

/** True if a finding of `check` reports the same problem as a broken connection. */
const reports = ({ code, message }: Diagnostic, { codes, kind, host }: BrokenConnection): boolean =>
  codes.includes(code) &&
  (kind === 'port' || kind === 'route' || english(message).toLowerCase().includes(host.toLowerCase()));

function stopsTask({ code }: Diagnostic, name: string, { services = [], rollouts }: Plan): boolean {
  const keys = taskStoppingErrors[code];
  const { change, fields = [] } = services.find(({ service }) => service === name) ?? {};
  if (!keys || !rollouts.some(({ service }) => service === name)) return false;
  return change === 'create' || fields.some(({ path }) => keys.includes(String(path[0])));
}

/** Downgrades uncertain errors of `check`, and errors that the trial disproves, to warnings with an explanation. */
function adjustSeverity(
  { code, severity, message }: Diagnostic,
  works: boolean,
): Pick<Diagnostic, 'severity' | 'message'> {
  if (code === 'unknown-name')
    return {
      severity: 'warning',
      message: say('{0} This is a guess: a standalone container or a DNS server may have the name.', [message]),
    };
  if (works && severity === 'error' && startErrors.has(code))
    return {
      severity: 'warning',
      message: say('This deployment isn’t affected, but a later one can be: {0}', [message]),
    };
  return { severity, message };
}

/** Returns the hosts that other stacks must provide on shared networks, as shell comments for a plan's assumptions. */
export function assumedHosts(stack: LoadedStack, { stack: name, refusal, assumed = [] }: Plan): string[] {
  const { services, networks } = stack.config;
  if (refusal !== undefined || !Object.values(networks).some(({ external }) => external)) return [];
  const unknown = (cluster?: ClusterView) =>
    checkStacks([{ stack, name }], { ...(cluster && { cluster }) }).filter(({ code }) => code === 'unknown-name');
  const faults = new Set(unknown().map(placeOf));
  // Checking against an empty swarm reveals every name expected from other stacks.
  const lines = unknown({ services: [] }).flatMap((diagnostic) => {
    const [service, host] = diagnostic.message.values.map(String);
    const joined = Object.keys(services[service!]?.networks ?? {}).filter((key) => networks[key]?.external);
    if (faults.has(placeOf(diagnostic)) || assumed.some((line) => line.includes(`alias=${host} `))) return [];
    return [`# another stack has "${host}" on ${joined.map((key) => networks[key]?.name ?? key).join(' or ')}`];
  });
  return [...new Set(lines)];
}
