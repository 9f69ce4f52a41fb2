import { groupBy } from '../../formats/collections';
import { fileLineText } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import { commentLine } from '../../formats/words';
import { causeOf } from '../../rules/codes';
import type { ClusterView, FileProblem } from '../../stack/checks';
import { checkStacks, english, groupDiagnostics } from '../../stack/checks';
import { say } from '../../stack/checks/diagnostic';
import { bareName } from '../../stack/checks/discovery/names';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { scopedName } from '../../stack/convert/namespace';
import { exportStack, stackText } from '../../stack/export/export-stack';
import type { BrokenConnection } from '../plan/connections';
import { withFileValues } from '../plan/credentials';
import type { Plan, PlanFlaw, PlanOptions } from '../plan/plan';
import { hasChanges, planSucceeds } from '../plan/verdict';

const placeOf = ({ file, range, code }: FileProblem) => `${file} ${range.start} ${code}`;

/**
 * Returns the errors and harmful warnings of `check` that a deployment introduces: the running stack has fewer with the
 * same code and entry.
 */
export function newErrors(
  found: readonly FileProblem[],
  files: Pick<PlanOptions, 'loaded' | 'stack'>,
  cluster: ClusterView | undefined,
): Set<FileProblem> {
  const errors = (all: readonly FileProblem[]) =>
    groupBy(
      all.filter(({ severity, code }) => severity === 'error' || causeOf({ code })?.level === 'harm'),
      // Treat `ignored-name` as `unknown-name`, which is what the running stack gets, because its specs have no
      // `container_name`.
      ({ code, entry }) => `${code === 'ignored-name' ? 'unknown-name' : code} ${entry}`,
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
  found: readonly FileProblem[],
  words = english,
  brought: ReadonlySet<FileProblem> = new Set(),
): Plan {
  const documents = new Map(stack.sources.map((source) => [source.name, source.document]));
  const lineOf = ({ file, range }: FileProblem) => documents.get(file)!.position(range.start).line;
  const positionOf = (flaw: FileProblem) => ({ file: flaw.file, line: lineOf(flaw) });
  const serviceOf = ({ entry = '' }: FileProblem) => scopedName(tried.stack, entry);
  const byService = groupBy(found, serviceOf);

  /** The findings that a failure, a connection or left data already reports. */
  const repeated = new Set<FileProblem>();

  const failures = new Map(tried.failures?.map((failure) => [failure.service, failure]));
  for (const flaw of tried.refusal === undefined ? found.filter(isStartError) : []) {
    const service = serviceOf(flaw);
    if (!failures.has(service) && !stopsTask(flaw, service, tried)) continue;

    const message = words(say('The new tasks of {0} wouldn’t run.', service));
    const failure = failures.get(service) ?? { service, code: flaw.code, message, evidence: [], fix: '' };
    const evidence = [...failure.evidence, `${fileLineText(positionOf(flaw))}  ${words(flaw.message)}`];
    const fix = failure.fix || (flaw.fixes[0] ? words(flaw.fixes[0].title) : '');
    failures.set(service, { ...failure, evidence, fix, place: failure.place ?? positionOf(flaw) });
    repeated.add(flaw);
  }

  const withPlace = <Entry>(listed: Entry, same: readonly FileProblem[]): Entry => {
    for (const flaw of same) repeated.add(flaw);
    return same[0] ? { ...listed, place: positionOf(same[0]) } : listed;
  };
  const about = (service: string) => byService.get(service) ?? [];

  const brokenConnections = tried.brokenConnections?.map((broken) => {
    // A finding about the server explains the connection only if its code is `shared-name`.
    const ofServers = (broken.leadsTo ?? []).flatMap(about).filter(({ code }) => code === 'shared-name');
    const ofCulprit = about(broken.fault?.service ?? broken.service).filter(({ code }) => code === broken.fault?.kind);
    const same = [...ofCulprit, ...about(broken.service), ...ofServers].filter((flaw) =>
      reportsConnection(flaw, broken),
    );
    const fix = describeFix(same[0]);
    return withPlace(fix ? { ...broken, fix: words(fix) } : broken, same);
  });
  const connectionChanges = tried.connectionChanges?.map((change) => {
    if (change.kind !== 'lost') return change;
    return withPlace(
      change,
      about(change.service).filter((flaw) => isAboutHost(flaw, change.host)),
    );
  });
  const leftData = tried.leftData?.map((data) =>
    withPlace(
      data,
      about(data.service).filter(({ code }) => code === 'local-data'),
    ),
  );

  const plan = {
    ...tried,
    brokenConnections,
    connectionChanges,
    leftData,
    ...(failures.size > 0 && { failures: [...failures.values()], settledAt: undefined }),
  };

  const broughtAt = new Set(hasChanges(plan) ? [...brought].map(placeOf) : []);
  const isAboutService = ({ entry = '' }: FileProblem) => Object.hasOwn(stack.config.services, entry);
  const shown = found.filter(({ severity }) => severity !== 'note');
  const flawsOf = (isRepeated: boolean) =>
    groupDiagnostics(shown.filter((flaw) => repeated.has(flaw) === isRepeated)).map((flaw): PlanFlaw => {
      const { file, code, fixes } = flaw;
      const { severity, message } = adjustSeverity(flaw, plan);
      const added = [flaw, ...flaw.repeats].filter((each) => broughtAt.has(placeOf(each)));
      return {
        file,
        line: lineOf(flaw),
        severity,
        code,
        message: words(message),
        ...(fixes[0] && { fix: words(fixes[0].title) }),
        ...(isRepeated && { isRepeated }),
        ...(added.length > 0 && { isNew: true, services: [...new Set(added.filter(isAboutService).map(serviceOf))] }),
      };
    });

  return { ...plan, flaws: [...flawsOf(false), ...flawsOf(true)] };
}

/** Words a finding's fix for a report, so that every command names the edit that the underline offers. */
export function describeFix(finding: FileProblem | undefined): Message | undefined {
  const [fix] = finding?.fixes ?? [];
  // The advice for a port already names the same edit, and its alternative too.
  return finding?.code === 'port-not-served' ? undefined : fix && say('{0}.', [fix.title]);
}

const isStartError = ({ severity, code }: Pick<FileProblem, 'severity' | 'code'>): boolean =>
  severity === 'error' && causeOf({ code })?.stopsTasks !== undefined;

const isAboutHost = (flaw: FileProblem, host: string): boolean =>
  flaw.host !== undefined && bareName(flaw.host.toLowerCase()) === bareName(host.toLowerCase());

/** True if a finding of `check` reports the same problem as a broken connection. */
export const reportsConnection = (
  flaw: FileProblem,
  { codes, kind, host }: Pick<BrokenConnection, 'codes' | 'kind' | 'host'>,
): boolean => codes.includes(flaw.code) && (kind === 'port' || kind === 'route' || isAboutHost(flaw, host));

/** True if the deployment brings in an error that stops a real task, although the simulated task runs. */
function stopsTask({ code }: FileProblem, name: string, { services = [], rollouts }: Plan): boolean {
  const keys = causeOf({ code })?.stopsTasks?.keys;
  const { change, fields = [] } = services.find(({ service }) => service === name) ?? {};
  if (!keys || !rollouts.some(({ service }) => service === name)) return false;
  return change === 'create' || fields.some(({ path }) => keys.includes(String(path[0])));
}

/** Downgrades uncertain errors of `check`, and errors that the trial disproves, to warnings with an explanation. */
function adjustSeverity(
  { code, severity, message }: FileProblem,
  plan: Plan,
): Pick<FileProblem, 'severity' | 'message'> {
  if (code === 'unknown-name')
    return {
      severity: 'warning',
      message: say(
        '{0} This finding may be wrong, because a standalone container or a DNS server may provide this host name.',
        [message],
      ),
    };
  if (plan.isUntried && isStartError({ severity, code })) return { severity: 'warning', message };
  if (planSucceeds(plan) && isStartError({ severity, code }))
    return {
      severity: 'warning',
      message: say('This problem doesn’t affect this deployment, but it can affect a later one: {0}', [message]),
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
    const { entry = '', host } = diagnostic;
    const joined = Object.keys(services[entry]?.networks ?? {}).filter((key) => networks[key]?.external);
    if (faults.has(placeOf(diagnostic)) || assumed.some((line) => line.includes(`alias=${host} `))) return [];
    return [
      commentLine(`another stack has "${host}" on ${joined.map((key) => networks[key]?.name ?? key).join(' or ')}`),
    ];
  });
  return [...new Set(lines)];
}
