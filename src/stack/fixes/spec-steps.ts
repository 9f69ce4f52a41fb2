// Makes the step of a fix in the spec of a running service.

import type { ServiceSpec } from '../../api';
import { incremented } from '../../api/exact-integers';
import { withContainer } from '../../api/spec-edits';
import type { ConnectionStep, Correction, NetworkStep, SpecEdit } from '../../problems/fix';
import { buildAttachment } from '../convert/attachment';
import type { Setting } from './corrections';
import { correctSettings } from './corrections';
import { isRouteLabel } from './labels';
import { renameRouter } from './routers';
import { applyEdits } from './text-edits';

type NetworkID = (name: string) => string | undefined;

/** Returns undefined if the spec can't take the step, as when the address is in a config. */
export function specWithStep(spec: ServiceSpec, step: ConnectionStep, idOf: NetworkID): ServiceSpec | undefined {
  switch (step.kind) {
    case 'network':
      return withNetwork(spec, step, idOf);
    case 'move-labels':
      return withMovedLabels(spec);
    case 'add-label':
      return { ...spec, Labels: { ...spec.Labels, [step.name]: step.value } };
    case 'rename-router': {
      const labels = Object.entries(spec.Labels ?? {}).map(([key, value]) => ({ key, value }));
      return { ...spec, Labels: Object.fromEntries(renameRouter(labels, step).map(({ key, value }) => [key, value])) };
    }
    default:
      return withCorrection(spec, step);
  }
}

function withNetwork({ Networks: deprecated, ...spec }: ServiceSpec, step: NetworkStep, idOf: NetworkID) {
  const Target = idOf(step.network);
  const before = spec.TaskTemplate.Networks ?? deprecated ?? [];
  if (Target === undefined || before.some((joined) => joined.Target === Target)) return undefined;

  const joined = buildAttachment(spec, Target);
  const left = step.replaces && idOf(step.replaces);
  const Networks = [...before.filter((other) => other.Target !== left), joined];
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks } };
}

function withMovedLabels(spec: ServiceSpec): ServiceSpec {
  const labels = Object.entries(spec.TaskTemplate.ContainerSpec?.Labels ?? {});
  const moved = Object.fromEntries(labels.filter(([name]) => isRouteLabel(name)));
  const Labels = Object.fromEntries(labels.filter(([name]) => !isRouteLabel(name)));

  return { ...withContainer(spec, { Labels }), Labels: { ...moved, ...spec.Labels } };
}

/** Returns all texts after a correction, or undefined if it changes none. */
function corrected(step: Correction, settings: readonly Setting[]): string[] | undefined {
  const edits = new Map(correctSettings(step, settings).map(({ setting, edits }) => [setting, edits]));
  return edits.size > 0 ? settings.map((setting) => applyEdits(setting.text, edits.get(setting) ?? [])) : undefined;
}

function withCorrection(spec: ServiceSpec, step: Correction): ServiceSpec | undefined {
  const { Env = [], Command, Args } = spec.TaskTemplate.ContainerSpec ?? {};
  const { place } = step;

  switch (place.kind) {
    case 'variable': {
      const variables = Env.map((text) => ({ name: text.split('=')[0], text }));
      const texts = corrected(step, variables);
      return texts && withContainer(spec, { Env: texts });
    }
    case 'command': {
      const words = [...(Command ?? []), ...(Args ?? [])].map((text) => ({ text }));
      const texts = corrected(step, words);
      const first = texts?.splice(0, Command?.length ?? 0);
      return texts && withContainer(spec, { Command: Command && first, Args: Args && texts });
    }
    case 'label': {
      const [text] = corrected(step, [{ text: spec.Labels?.[place.name] ?? '' }]) ?? [];
      return text === undefined ? undefined : { ...spec, Labels: { ...spec.Labels, [place.name]: text } };
    }
    case 'ports': {
      const Ports = spec.EndpointSpec?.Ports?.map((port) =>
        port.TargetPort === Number(step.from) ? { ...port, TargetPort: Number(step.to) } : port,
      );
      return Ports && { ...spec, EndpointSpec: { ...spec.EndpointSpec, Ports } };
    }
    default:
      return undefined;
  }
}

export function editedSpec(spec: ServiceSpec, edit: SpecEdit): ServiceSpec {
  const { ContainerSpec, ForceUpdate, Placement, Resources, RestartPolicy } = spec.TaskTemplate;
  const Constraints = (Placement?.Constraints ?? []).filter((constraint) => constraint !== edit.removesConstraint);
  if (edit.addsConstraint) Constraints.push(edit.addsConstraint);

  const TaskTemplate = {
    ...spec.TaskTemplate,
    Placement: { ...Placement, Constraints, MaxReplicas: edit.maxReplicas ?? Placement?.MaxReplicas },
  };
  if (edit.isForced) TaskTemplate.ForceUpdate = incremented(ForceUpdate);
  if (edit.image) TaskTemplate.ContainerSpec = { ...ContainerSpec, Image: edit.image };
  if (edit.alwaysRestarts) TaskTemplate.RestartPolicy = { ...RestartPolicy, Condition: 'any' };
  if (edit.memoryLimit)
    TaskTemplate.Resources = { ...Resources, Limits: { ...Resources?.Limits, MemoryBytes: edit.memoryLimit } };
  if (!edit.stopsFirst) return { ...spec, TaskTemplate };

  const UpdateConfig = { Parallelism: 1, ...spec.UpdateConfig, Order: 'stop-first' } as const;
  return { ...spec, TaskTemplate, UpdateConfig };
}
