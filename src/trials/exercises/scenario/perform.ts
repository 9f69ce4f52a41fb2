import { omitBy } from 'es-toolkit/object';
import { isUndefined } from 'es-toolkit/predicate';
import type { ServiceSpec } from '../../../api';
import { withContainer, withForceUpdate } from '../../../api/spec-edits';
import { loadForDeployment } from '../../../deploy/load/load';
import { deployStack } from '../../../stack/deploy/deploy';
import type { StackFiles } from '../../../stack/deploy/read';
import { beforeDeploy } from '../../../stack/deploy/read';
import { removeStack } from '../../../stack/deploy/remove';
import type { TrialCluster } from '../../copy/trial-cluster';
import { findService } from './judge';
import type { Action, ServiceChange } from './scenario';

type Of<K extends Action['do']> = Extract<Action, { do: K }>;
type Acting = Exclude<Action, Of<'wait'> | Of<'expect'>>;

/** Performs a step's action without waiting for its effects. Throws the error of the engine or the docker command. */
export async function perform(trial: TrialCluster, action: Acting, files: StackFiles): Promise<void> {
  const { client } = trial;
  switch (action.do) {
    case 'deploy':
      return deploy(trial, action, files);
    case 'remove': {
      const told: string[] = [];
      const isDone = await removeStack(client, action.stack, { err: (text) => void told.push(text) });
      if (!isDone || told.length > 0) throw new Error(told.join('').trim());
      return;
    }
    case 'scale':
      for (const [name, replicas] of Object.entries(action.services)) {
        await change(trial, name, (spec) => {
          if (!spec.Mode?.Replicated) throw new Error(`${name} has no replicas to scale`);
          return { ...spec, Mode: { Replicated: { Replicas: replicas } } };
        });
      }
      return;
    case 'update':
      return change(trial, action.service, (spec) => changed(spec, action.change));
    case 'rollback':
      return change(trial, action.service, 'rollback');
    case 'availability':
      for (const name of action.nodes) await trial.changeNode(name, { Availability: action.availability });
      return;
    case 'label':
      return trial.changeNode(action.node, { Labels: action.labels });
    case 'kill': {
      const machines = new Set((await client.lab.nodes()).map(({ Hostname }) => Hostname));
      for (const target of action.targets)
        await (machines.has(target) ? client.lab.power(target, 'off') : crash(trial, target));
      return;
    }
    case 'start':
      for (const name of action.nodes) await client.lab.power(name, 'on');
      return;
    case 'cut':
      for (const node of action.nodes) {
        await client.lab.addFault({ kind: 'cut', node, ...(action.plane ? { plane: action.plane } : {}) });
      }
      return;
    case 'break':
      await client.lab.addFault(action.fault);
      return;
    case 'stale':
      for (const container of await containersOf(trial, action.task))
        await client.lab.addFault({ kind: 'stale record', container, ...(action.node && { node: action.node }) });
      return;
    case 'heal':
      for (const { id } of await client.lab.faults()) await client.lab.removeFault(id);
      return;
  }
}

async function deploy({ client }: TrialCluster, action: Of<'deploy'>, files: StackFiles): Promise<void> {
  const { loaded, read } = await loadForDeployment(action.files, { ...files, env: { ...files.env, ...action.env } });
  const { refusal } = beforeDeploy(loaded);
  if (refusal !== undefined) throw new Error(refusal);
  const { stack, prune } = action;
  await deployStack(client, loaded.config, { stack, prune }, { read });
}

async function change(trial: TrialCluster, name: string, edit: Parameters<TrialCluster['changeService']>[1]) {
  await trial.changeService((await findService(trial, name)).ID, edit);
}

async function crash(trial: TrialCluster, target: string): Promise<void> {
  for (const container of await containersOf(trial, target))
    await trial.client.lab.addFault({ kind: 'crash', container });
}

/** Returns the containers of one task (`web.2`), or of all running tasks of a service (`web`). */
async function containersOf(trial: TrialCluster, target: string): Promise<string[]> {
  const [, name = target, slot] = /^(.*)\.(\d+)$/.exec(target) ?? [];
  const { ID } = await findService(trial, name);
  const tasks = (await trial.client.tasks.list({ service: [ID] })).filter(
    (task) => task.Status.State === 'running' && (slot === undefined || task.Slot === Number(slot)),
  );
  if (tasks.length === 0) throw new Error(`no task of ${target} runs`);
  return tasks.map(({ Status }) => Status.ContainerStatus!.ContainerID);
}

function changed(spec: ServiceSpec, { image, env, force, order, parallelism, delay }: ServiceChange): ServiceSpec {
  const { Env = [] } = spec.TaskTemplate.ContainerSpec ?? {};
  const kept = Env.filter((entry) => !Object.hasOwn(env ?? {}, entry.replace(/=.*/s, '')));
  const added = Object.entries(env ?? {}).map(([name, value]) => `${name}=${value}`);
  const container = omitBy({ Image: image, Env: env && [...kept, ...added] }, isUndefined);
  const edited = withContainer(force ? withForceUpdate(spec) : spec, container);

  const pace = omitBy({ Order: order, Parallelism: parallelism, Delay: delay && delay * 1e6 }, isUndefined);
  if (Object.keys(pace).length === 0) return edited;
  return { ...edited, UpdateConfig: { Parallelism: 1, ...spec.UpdateConfig, ...pace } };
}
