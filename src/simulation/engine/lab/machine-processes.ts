import type { LabProcess } from '../../../api';
import { cpuLoadsOf, processorUse, quotaOf } from '../../daemon/containers/processes/processors';
import { processesOf, shimOf } from '../../daemon/containers/processes/top';
import { loadOf } from '../../unix';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import type { NodeRoute } from '../routes/answers';
import { emptyOk, ok, reads, writes } from '../routes/answers';
import { readNumberField } from './fault-requests';

export const processRoutes: readonly NodeRoute[] = [
  reads('GET', '/lab/nodes/{id}/processes', (context) => ok(processes(context).map(withLoad))),
  writes('POST', '/lab/nodes/{id}/processes/{pid}', signal),
];

/** Lists the processes. If PIDs collide, a container's main process wins, because `docker inspect` reports its PID. */
function processes({ engine, params }: RouteContext<NodeEngine>) {
  const { power, daemon } = engine.cluster.machine(params.id!);
  const running = power === 'on' ? daemon.containers.list().filter(({ pid }) => pid > 0) : [];
  const all = running.flatMap((container) =>
    [shimOf(container), ...processesOf(container)].map((line: LabProcess) => ({ container, daemon, line })),
  );
  const firsts = all.filter(({ container, line }) => line.pid === container.pid);
  return [...new Map([...all, ...firsts].map((entry) => [entry.line.pid, entry])).values()];
}

/** Adds a busy process's share of its container's CPU use. */
function withLoad({ container, daemon, line }: ReturnType<typeof processes>[number]): LabProcess {
  const own = loadOf(line.argv)?.cpus;
  if (!own || container.status !== 'running') return line;
  const part = own / cpuLoadsOf(container).reduce((all, { cpus }) => all + cpus, 0);
  const got = part * processorUse(container, daemon.sim.now, daemon.cpus).cpus;
  return { ...line, load: { wanted: Math.min(own, part * quotaOf(container)), got } };
}

function signal(context: RouteContext<NodeEngine>) {
  const given = readNumberField(context.json<Record<string, unknown>>() ?? {}, 'signal', 1, 64);
  const found = processes(context).find(({ line }) => String(line.pid) === context.params.pid);
  if (!found) throw new EngineError(404, `No such process: ${context.params.pid}`);
  found.daemon.containers.signalFromMachine(found.container, found.line.pid, given);
  return emptyOk;
}
