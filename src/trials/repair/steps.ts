// The changes that can repair a connection, as data. The same step edits a stack file or a running service's spec.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Place } from '../../formats/place';
import { placeName } from '../../formats/place';

/** Replaces a name or a port in a setting. */
export interface Correction {
  readonly kind: 'name' | 'port';
  readonly service: string;
  readonly place: Place;
  /** The host name that the port belongs to. */
  readonly host?: string;
  readonly from: string;
  readonly to: string;
}

export interface NetworkStep {
  readonly kind: 'network';
  readonly service: string;
  /** The network's full name. */
  readonly network: string;
  /** The misspelt network that the service leaves for it. */
  readonly replaces?: string;
  /** True if the network has to be created. */
  readonly isNew?: boolean;
  readonly isInternal?: boolean;
  /** The service that is then on the same network. */
  readonly partner?: string;
}

export interface Renaming {
  readonly kind: 'rename-router';
  readonly service: string;
  readonly from: string;
  readonly to: string;
}

/** `service` is always the full name of the service that changes. */
export type RepairStep =
  | Correction
  | NetworkStep
  | Renaming
  | { readonly kind: 'move-labels'; readonly service: string }
  | { readonly kind: 'add-label'; readonly service: string; readonly name: string; readonly value: string };

function stepTitle(step: RepairStep): Message {
  const { service } = step;

  switch (step.kind) {
    case 'network':
      if (step.replaces) return say('Change the network {0} of {1} to {2}', step.replaces, service, step.network);
      if (step.isNew) return say('Add {0} to a new network {1}', service, step.network);
      if (step.isInternal) return say('Add {0} to the internal network {1}', service, step.network);
      return say('Add {0} to the network {1}', service, step.network);
    case 'port':
      return say('Change the port {0} to {1} in {2}', step.from, step.to, service);
    case 'name':
      return say('Change "{0}" to "{1}" in {2}', step.from, step.to, placeName(step.place));
    case 'rename-router':
      return say('Rename the router "{0}" of {1} to "{2}"', step.from, service, step.to);
    case 'move-labels':
      return say('Move the labels of {0} under "deploy"', service);
    case 'add-label':
      return say('Add the label {0} to {1}', `${step.name}=${step.value}`, service);
  }
}

export const repairTitle = (steps: readonly RepairStep[]): Message =>
  steps.map(stepTitle).reduce((first, next) => say('{0}. {1}', [first], [next]));
