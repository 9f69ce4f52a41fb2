// Decides which of two similar names of a stack's networks is the slip, and corrects it where it is written.

import { closestSpelling } from '../../formats/spelling';
import type { Fix } from '../../problems/fix';
import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { nearName } from '../project/proxy-networks';
import { correctionFix, editFix, replacementFix } from './fix';

export const isDeclaredNetwork = (view: StackView, network: string): boolean =>
  network === 'default' || network in view.config.networks;

const countMembers = (view: StackView, network: string): number =>
  view.services.filter(([, service]) => view.networksOf(service).includes(network)).length;

/** Returns the last file of a stack that puts a service on a network. */
export const findAttachingFile = (stack: StackView, service: string, network: string): StackView =>
  stack.layers.findLast(({ config }) => network in (config.services[service]?.networks ?? {})) ?? stack;

/** Changes a network in a service's list or mapping. */
function respellAttachment(stack: StackView, service: string, from: string, to: string, title: Message): Fix {
  const view = findAttachingFile(stack, service, from);
  const networks = ['services', service, 'networks'];
  const entry = [...networks, from];
  if (view.has(entry))
    return correctionFix(view.sourceOf(entry), entry, title, (yaml, at) => yaml.move(at, at.with(-1, to)));

  const list = view.at(networks);
  return replacementFix(view, [...networks, Array.isArray(list) ? list.indexOf(from) : 0], title, to);
}

/** Corrects a service's undeclared network. If several services agree on it, an unused declaration is the slip. */
export function undeclaredNetworkFixes(view: StackView, service: string, network: string): Fix[] {
  const meant = closestSpelling(network, [...Object.keys(view.config.networks), 'default']);
  if (meant === undefined) return [];

  const declaration = ['networks', meant];
  const isDeclarationWrong =
    view.has(declaration) && countMembers(view, meant) === 0 && countMembers(view, network) > 1;
  if (!isDeclarationWrong) return [respellAttachment(view, service, network, meant, say('Change to "{0}"', meant))];

  const title = say('Change the declaration of "{0}" to "{1}"', meant, network);
  return [editFix(view.sourceOf(declaration), title, (yaml) => yaml.move(declaration, ['networks', network]))];
}

export interface NetworkSlip {
  readonly network: string;
  readonly fix: Fix;
}

/** Finds a network of `service` that is almost one of `partner`'s, and is undeclared or has no other member. */
export function findNetworkSlip(view: StackView, service: string, partner: string): NetworkSlip | undefined {
  const networksOf = (name: string) => view.networksOf(view.config.services[name] ?? {});
  const candidates = networksOf(partner).filter((network) => isDeclaredNetwork(view, network));

  for (const network of networksOf(service)) {
    const isDeclared = isDeclaredNetwork(view, network);
    const meant = isDeclared ? nearName(network, candidates) : closestSpelling(network, candidates);
    if (meant === undefined) continue;

    const isSlip = !isDeclared || (countMembers(view, network) === 1 && countMembers(view, meant) > 1);
    if (!isSlip) continue;

    const title = say('Change the network {0} of {1} to {2}', network, service, meant);
    return { network, fix: respellAttachment(view, service, network, meant, title) };
  }
  return undefined;
}
