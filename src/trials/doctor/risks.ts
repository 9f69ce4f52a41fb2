import type { Service } from '../../api';
import type { Finding } from '../../diagnosis';
import type { FindingCode } from '../../diagnosis/causes';
import { aboutService, shortList, theSwarm } from '../../diagnosis/finding';
import { stackOf } from '../../diagnosis/observation';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { orInEditor, say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { quoteIfNeeded } from '../../formats/words';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { ClusterView } from '../../stack/checks';
import { checkStacks } from '../../stack/checks';
import type { PageCode } from '../../stack/checks/pages';
import { proxyPages } from '../../stack/checks/pages/proxies';
import type { FileContents } from '../../stack/checks/rules/files';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { shortName } from '../../stack/convert/namespace';
import { exportConfig, stackText } from '../../stack/export/export-stack';
import { withStandIns } from '../connections/manager/stand-ins';
import type { ReportedFinding } from './report';

/**
 * The codes of `check` that the doctor skips, because they concern a file's syntax or deployment, or because the
 * running tasks already show whether the problem is real.
 */
const settled = new Set(
  `yaml-syntax bad-version refused-key compose-only-key newer-key unknown-key bad-value bad-name bad-variable unset-variable old-form
  ignored-key undeclared no-image bad-image refused-service port-conflict missing-object fixed-contents local-network subnet-overlap
  bad-subnet no-suitable-node impossible-constraint too-many-replicas shared-name localhost-ipv6`.split(/\s+/),
);

/** The codes of `check` whose notes matter in a running swarm, where there is data to lose. */
const aboutData: ReadonlySet<string> = new Set<PageCode>(['local-data', 'no-volume']);

/**
 * The codes of `check` whose warnings stay warnings, because requests suffer now while all tasks run. The other rules
 * predict what the tasks and the copy show better, or what only a later change would cause.
 */
const aboutRequests: ReadonlySet<string> = new Set([
  ...Object.keys(proxyPages),
  ...(['hidden-client', 'needs-all-tasks'] satisfies PageCode[]),
]);

/** The codes of `check` for mistakes that can stop a task. */
const fatal: ReadonlySet<string> = new Set<PageCode>([
  'bad-health-check',
  'bad-name-server',
  'engine-side-name',
  'health-check-cycle',
  'hidden-address',
  'ignored-name',
  'kept-quotes',
  'missing-secret',
  'moved-data',
  'needs-manager',
  'no-shared-network',
  'no-socket',
  'old-client',
  'other-password',
  'own-localhost',
  'poor-host-name',
  'port-not-served',
  'search-domain',
  'shared-data',
  'unknown-name',
  'unreadable-secret',
]);

/** The codes of findings about tasks that end or don't become ready. */
const failing: ReadonlySet<string> = new Set<FindingCode>([
  'crash-loop',
  'task-failed',
  'exit-loop',
  'unhealthy',
  'start-failed',
  'start-stalled',
  'update-paused',
  'mutual-wait',
]);

/** Maps a finding's code to the code of `check` that predicts the same problem, and would only repeat the finding. */
const repeats: Readonly<Record<string, PageCode | undefined>> = {
  'mutual-wait': 'health-check-cycle',
  'data-left-behind': 'local-data',
  'split-data': 'split-data',
  'split-volume': 'split-volume',
} satisfies Partial<Record<FindingCode, PageCode>>;

/** Returns the findings about failing tasks, by the ID of their service. */
export function failuresByService(findings: readonly Finding[]): Map<string, Finding> {
  const failures = findings.filter(({ code, severity }) => failing.has(code) && severity !== 'note');
  // A service's worst finding comes first in the list, and must be the one that the map keeps.
  return new Map(
    failures.toReversed().flatMap((finding) => (finding.services ?? []).map((id) => [id, finding] as const)),
  );
}

/** A finding of `check` in the spec of a running service. */
export interface Risk {
  readonly code: string;
  readonly severity: 'warning' | 'note';
  readonly message: Message;
  /** The host name that the finding concerns. */
  readonly host?: string | undefined;
  readonly stack: string;
  readonly service: Service | undefined;
  /** The name of the service, or else of the stack. */
  readonly name: string;
}

/** A running stack, exported as a stack file. The services outside any stack form a stack without a name. */
export interface RunningStack {
  readonly stack: string;
  readonly loaded: LoadedStack;
  /** The contents of its configs, and of the proxies' mounted files. */
  readonly contents: FileContents;
  /** The services by their keys in the file. */
  readonly byKey: ReadonlyMap<string, Service>;
}

export function runningStacks(swarm: ClusterView, examined: readonly Service[]): RunningStack[] {
  const { networks, services = [], configs = [] } = withStandIns(swarm);
  const ids = new Set(examined.map(({ ID }) => ID));
  const contents = new Map<string, string>(
    configs.flatMap(({ Spec }) => (Spec.Data ? [[`/${Spec.Name}`, Spec.Data] as const] : [])),
  );

  const stacks = groupBy(
    services.filter(({ ID, Spec }) => ids.has(ID) && Spec.TaskTemplate.ContainerSpec),
    (service) => stackOf(service) ?? '',
  );
  return [...stacks].map(([stack, own]) => {
    const config = exportConfig({ networks, services: own }, stack);
    const asFiles = Object.entries(config.configs).map(([key, external]) => {
      const file = `/${external.name ?? key}`;
      return [key, contents.has(file) ? { name: external.name, file } : external];
    });

    const text = stackText({ ...config, configs: Object.fromEntries(asFiles) });
    return {
      stack,
      contents,
      loaded: loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {}, keepUnset: true }),
      byKey: new Map(own.map((service) => [shortName(stack, service.Spec.Name), service])),
    };
  });
}

/** Runs `check` on the specs of running services. */
export function runningSpecRisks(swarm: ClusterView, stacks: readonly RunningStack[]): Risk[] {
  const { nodes, services, networks, volumes, configs, minApiVersion } = swarm;
  const cluster = { nodes, services, networks, volumes, configs, minApiVersion };
  const images = withImageRecords(undefined, swarm.images);
  const options = { cluster, images, ignore: ['shared-name'], showsNote: (code: string) => aboutData.has(code) };

  const risks = stacks.flatMap(({ stack, loaded, contents, byKey }) =>
    checkStacks([{ stack: loaded, name: stack || undefined }], { ...options, contents })
      .filter(({ code }) => !settled.has(code))
      .map(({ code, message, subject = '', host }): Risk => {
        const service = byKey.get(subject);
        const severity = aboutRequests.has(code) ? 'warning' : 'note';
        return { code, severity, message, host, stack, service, name: service?.Spec.Name ?? stack };
      }),
  );
  return risks.sort((a, b) => compareNatural(a.name, b.name));
}

/** Adds each finding of `check` that can explain a failure to that failure's evidence. The others stand alone. */
export function withRisks(findings: readonly Finding[], risks: readonly Risk[]): Finding[] {
  const failures = failuresByService(findings);
  const repeating = findings.filter(({ code }) => repeats[code]);
  const isReported = ({ code, service }: Risk) =>
    repeating.some(
      (finding) =>
        repeats[finding.code] === code && [finding.subject.id, ...(finding.services ?? [])].includes(service?.ID ?? ''),
    );
  const explained = groupBy(
    risks.filter((risk) => !isReported(risk)),
    ({ code, service }) => (fatal.has(code) && service ? failures.get(service.ID) : undefined),
  );
  const causeOf = ({ name, code, message }: Risk) =>
    say('Possible cause in the spec of {0} ({1}): {2}', name, code, [message]);
  return [
    ...findings.map((finding) => ({
      ...finding,
      evidence: [...finding.evidence, ...(explained.get(finding) ?? []).slice(0, 3).map(causeOf)],
    })),
    ...groupRisks(explained.get(undefined) ?? []),
  ];
}

/** Returns one finding for each kind of risk. */
function groupRisks(risks: readonly Risk[]): Finding[] {
  return [...groupBy(risks, ({ code }) => code)].map(([code, group]): ReportedFinding => {
    const { service, name, message, stack, severity } = group[0]!;
    const others = shortList(
      group.flatMap((risk) => (risk.name === name ? [] : [risk.name])),
      3,
    );
    return {
      code,
      severity,
      subject: service ? aboutService(service) : theSwarm,
      message: others
        ? say('{0}: {1} The same problem affects {2}.', name, [message], others)
        : say('{0}: {1}', name, [message]),
      evidence: group.slice(severity === 'note' ? 0 : 1).map((risk) => say('{0}: {1}', risk.name, [risk.message])),
      fix: orInEditor(
        say('Run "swarmscope check" on the stack file. If you don\'t have the file, export the running stack first.'),
        stack
          ? say('Open the stack file, where the editor underlines the risky setting.')
          : say('Change the settings of the service.'),
      ),
      command: stack ? `swarmscope export ${quoteIfNeeded(stack)}` : undefined,
      serviceNames: group.map((risk) => risk.name),
      services: group.flatMap((risk) => risk.service?.ID ?? []),
    };
  });
}
