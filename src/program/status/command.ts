// `swarmscope status`: shows what runs on a swarm. It only reads, and runs no trial.
import type { NodeEngines } from '../../client/engines/node-engines';
import { english } from '../../formats/message';
import { escapeCiCommands, formatJson, oneLine } from '../../formats/one-line';
import { byID, runsNow, stackOf } from '../../observation/observation';
import { withTimeout } from '../../observation/requests';
import type { ClusterView } from '../../stack/checks';
import { toObservation } from '../../stack/releases/lifetime';
import { servicesOfStack } from '../../stack/releases/state';
import { withoutPrivateValues } from '../../stack/snapshot/private-values';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { NodeUsage } from '../../views/model/usage';
import { describeSilence, measureOnEngine } from '../../views/model/usage';
import { printHelp } from '../options/help';
import { readCommandLine } from '../options/read';
import { didYouMean } from '../options/words';
import { isPassedOn } from '../passed-on';
import { withSwarm } from '../real-swarm';
import { catchFailure, UsageError } from '../usage';
import type { Focus } from './summary';
import { sumUpSwarm } from './summary';
import { formatSummary } from './text';

/** The milliseconds in which a node has to send its figures. */
const nodeTimeout = 3_500;

export async function status(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('status', args);
  if (values.help) return printHelp('status');

  const [stack, ...others] = positionals;
  if (others.length > 0) throw new UsageError('give one stack at most');

  return catchFailure(() =>
    withSwarm(values, async (client, engines) => {
      const swarm = await readCluster(client);
      const focus = stack === undefined ? undefined : await measureStack(swarm, stack, engines);

      const summary = sumUpSwarm(swarm, focus);
      const shown = isPassedOn(values) ? withoutPrivateValues(summary, { swarm }) : summary;
      process.stdout.write(values.format === 'json' ? formatJson(shown) : formatSummary(shown));
      return 0;
    }),
  );
}

/** Names each node that sends no figures. Throws if the swarm has no such stack. */
async function measureStack(cluster: ClusterView, stack: string, engines: NodeEngines): Promise<Focus> {
  const ids = new Set(servicesOfStack(cluster, stack).map(({ ID }) => ID));
  if (ids.size === 0) {
    const stacks = (cluster.services ?? []).flatMap((service) => stackOf(service) ?? []);
    throw new Error(`the swarm has no stack ${stack}${didYouMean(stack, stacks)}`);
  }

  const swarm = toObservation(cluster);
  const running = (cluster.tasks ?? []).filter((task) => ids.has(task.ServiceID ?? '') && runsNow(task, swarm));
  const measured = [...Map.groupBy(running, ({ NodeID }) => byID(swarm.nodes, NodeID))].flatMap(([node, tasks]) => {
    if (!node) return [];

    const measure = async (signal: AbortSignal): Promise<NodeUsage> => {
      const { client, reason } = await engines.engineOf(node);
      return client ? measureOnEngine(client, tasks, false, signal) : { tasks: new Map(), note: english(reason) };
    };
    return withTimeout(nodeTimeout, measure).catch((error: unknown) => describeSilence(node, error));
  });

  const usages = await Promise.all(measured);
  const notes = usages.flatMap(({ note }) =>
    note ? `${oneLine(`The memory of some tasks is unknown. ${note}`)}\n` : [],
  );
  process.stderr.write(escapeCiCommands(notes.join('')));
  return { stack, usage: new Map(usages.flatMap(({ tasks }) => [...tasks])) };
}
