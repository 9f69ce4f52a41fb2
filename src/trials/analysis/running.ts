// Applies the rules for stack files to the specs of running services.
import type { Service } from '../../api';
import { stackOf } from '../../observation/observation';
import type { Problem } from '../../problems/problem';
import { checkStacks } from '../../rules/check/check';
import { causeOf } from '../../rules/codes';
import { ambiguousName } from '../../rules/names/ambiguous-name';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import type { FileContents } from '../../stack/checks/contents';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { shortName } from '../../stack/convert/namespace';
import { exportConfig, stackText } from '../../stack/export/export-stack';
import { withStandIns } from '../connections/manager/stand-ins';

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

  const stacks = Map.groupBy(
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

export function checkRunningSpecs(swarm: ClusterView, stacks: readonly RunningStack[]): Problem[] {
  const { nodes, services, networks, volumes, configs, minApiVersion } = swarm;
  const options = {
    cluster: { nodes, services, networks, volumes, configs, minApiVersion },
    images: withImageRecords(undefined, swarm.images),
    // The diagnosis finds these itself, and the search is slow.
    ignore: [ambiguousName.code],
    showsNote: (code: string) => causeOf({ code })?.whileRunning === 'risks-data',
  };

  return stacks.flatMap(({ stack, loaded, contents, byKey }) =>
    checkStacks([{ stack: loaded, name: stack || undefined }], { ...options, contents }).map(
      ({ code, level, message, host, entry = '' }): Problem => {
        const name = byKey.get(entry)?.Spec.Name;
        return { kind: 'spec', code, level, message, host, stack, services: name ? [name] : [] };
      },
    ),
  );
}
