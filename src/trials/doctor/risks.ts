import type { Service } from '../../api';
import type { SwarmProblem } from '../../diagnosis';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { orInEditor, say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { quoteIfNeeded } from '../../formats/words';
import { aboutService, shortList, theSwarm } from '../../observation/finding';
import { stackOf } from '../../observation/observation';
import { checkStacks } from '../../rules/check/check';
import { causeOf } from '../../rules/codes';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { ClusterView } from '../../stack/checks';
import type { FileContents } from '../../stack/checks/rules/files';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { shortName } from '../../stack/convert/namespace';
import { exportConfig, stackText } from '../../stack/export/export-stack';
import { withStandIns } from '../connections/manager/stand-ins';
import type { ReportedFinding } from './report';

/** Maps a finding's code to the code of `check` that predicts the same problem, and would only repeat the finding. */
const repeats: Readonly<Record<string, string | undefined>> = {
  'mutual-wait': 'health-check-cycle',
  'data-left-behind': 'local-data',
  'split-data': 'split-data',
  'split-volume': 'split-volume',
};

/** Returns the findings about failing tasks, by the ID of their service. */
export function failuresByService(findings: readonly SwarmProblem[]): Map<string, SwarmProblem> {
  const failures = findings.filter(({ code, severity }) => causeOf({ code })?.isTaskFailure && severity !== 'note');
  // A service's worst finding comes first in the list, and must be the one that the map keeps.
  return new Map(
    failures.toReversed().flatMap((finding) => (finding.serviceIDs ?? []).map((id) => [id, finding] as const)),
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
  const options = {
    cluster,
    images,
    ignore: ['shared-name'],
    showsNote: (code: string) => causeOf({ code })?.whileRunning === 'risks-data',
  };

  const risks = stacks.flatMap(({ stack, loaded, contents, byKey }) =>
    checkStacks([{ stack: loaded, name: stack || undefined }], { ...options, contents })
      .filter(({ code }) => causeOf({ code })?.whileRunning !== 'settled')
      .map(({ code, message, entry = '', host }): Risk => {
        const service = byKey.get(entry);
        const severity = causeOf({ code })?.whileRunning === 'harms-requests' ? 'warning' : 'note';
        return { code, severity, message, host, stack, service, name: service?.Spec.Name ?? stack };
      }),
  );
  return risks.sort((a, b) => compareNatural(a.name, b.name));
}

/** Adds each finding of `check` that can explain a failure to that failure's evidence. The others stand alone. */
export function withRisks(findings: readonly SwarmProblem[], risks: readonly Risk[]): SwarmProblem[] {
  const failures = failuresByService(findings);
  const repeating = findings.filter(({ code }) => repeats[code]);
  const isReported = ({ code, service }: Risk) =>
    repeating.some(
      (finding) =>
        repeats[finding.code] === code &&
        [finding.subject.id, ...(finding.serviceIDs ?? [])].includes(service?.ID ?? ''),
    );
  const explained = groupBy(
    risks.filter((risk) => !isReported(risk)),
    ({ code, service }) => (causeOf({ code })?.mayExplainFailure && service ? failures.get(service.ID) : undefined),
  );
  const hintOf = ({ name, code, message }: Risk) =>
    say('Possible cause in the spec of {0} ({1}): {2}', name, code, [message]);
  return [
    ...findings.map((finding) => ({
      ...finding,
      evidence: [...finding.evidence, ...(explained.get(finding) ?? []).slice(0, 3).map(hintOf)],
    })),
    ...groupRisks(explained.get(undefined) ?? []),
  ];
}

/** Returns one finding for each kind of risk. */
function groupRisks(risks: readonly Risk[]): SwarmProblem[] {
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
      services: group.map((risk) => risk.name),
      serviceIDs: group.flatMap((risk) => risk.service?.ID ?? []),
    };
  });
}
