// Turns the proposals of `trials/repair` into the button for a name that lacks a shared network.

import type { Service } from '../../../api';
import { inCommand } from '../../../formats/place';
import { attachmentsOf } from '../../../observation/observation';
import type { NetworkStep } from '../../../problems/fix';
import { buildAttachment } from '../../../stack/convert/attachment';
import type { Outcome } from '../../../trials/connections/connection';
import { proposeSteps } from '../../../trials/repair/propose';
import { SwarmSpecs } from '../../../trials/repair/swarm-specs';
import { t } from '../../model/l10n';
import type { Asker, Fix } from '../protocol';
import type { Directory } from './directory';
import { findFailure } from './map-cause';

export interface UnreachedName {
  /** The name as the user asked for it. */
  readonly name: string;
  readonly asker: Asker;
  readonly server: Service;
  /** Returns true if one of these names on this network answers the query. */
  readonly answers: (names: readonly string[], network: string) => boolean;
}

export function proposeJoin(unreached: UnreachedName, outcome: Outcome, directory: Directory): Fix | undefined {
  const step = listSteps(unreached, outcome, directory).find((one) => makesNameResolve(one, unreached, directory));
  if (!step) return undefined;

  const { name, asker, server } = unreached;
  const own = directory.serviceOf(asker);
  const client = own?.Spec.Name ?? '';
  const offer = (label: string, ...steps: NetworkStep[]): Fix => ({ kind: 'join', label, steps, client, name });

  if (!step.isNew) return offer(t('Connect {0} to {1}', step.service, step.network), step);
  if (own === server) return offer(t('Create a Network and Connect {0}', client), step);
  if (!own || !canJoin(own, directory)) return undefined;

  const second = { kind: 'network', service: client, network: step.network } as const;
  return offer(t('Create a Network and Connect {0} and {1}', step.service, client), step, second);
}

function listSteps({ name, asker, server }: UnreachedName, outcome: Outcome, directory: Directory): NetworkStep[] {
  const overlays = directory.state.networks.values().filter(({ Driver, Ingress }) => Driver === 'overlay' && !Ingress);
  const service = directory.serviceOf(asker)?.Spec.Name;

  // A standalone container has no spec to change.
  if (service === undefined) {
    const near = overlays.filter(({ Name }) => asker.networks.includes(Name));
    return near.map(({ Name }) => ({ kind: 'network', service: server.Spec.Name, network: Name }));
  }

  const asked = { ...outcome, kind: 'reference', service, declaredIn: inCommand, host: name } as const;
  const connection = findFailure(directory.connections, service, { name }) ?? asked;
  const steps = proposeSteps(new SwarmSpecs(directory.services, overlays), connection, directory.connections);
  // Only a trial can show that leaving a network does no harm.
  return steps.flatMap((step) => (step.kind === 'network' && !step.replaces ? step : []));
}

function makesNameResolve(step: NetworkStep, { server, answers }: UnreachedName, directory: Directory): boolean {
  const joiner = directory.services.find(({ Spec }) => Spec.Name === step.service);
  if (!joiner || !canJoin(joiner, directory)) return false;

  const membership = directory.memberships(server).find(({ network }) => network.Name === step.network);
  const { Aliases = [] } = buildAttachment(server.Spec, step.network);
  return answers(membership?.names ?? [server.Spec.Name, ...Aliases], step.network);
}

/** Returns false for a service on the host network, which can't join another network. */
function canJoin(service: Service, directory: Directory): boolean {
  return attachmentsOf(service).length <= directory.memberships(service).length;
}
