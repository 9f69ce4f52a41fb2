// Checks that the entry points, resolvers, middlewares and services in Traefik's labels exist.

import type { TraefikKey, TraefikLabel, TraefikReference } from '../../../formats/proxies/traefik/labels';
import { disablesTraefik, findTraefikReferences, readTraefikLabels } from '../../../formats/proxies/traefik/labels';
import type { Report } from '../../../rules/check/report';
import { memoizeByObject } from '../../../simulation/runtime/once';
import { unsetText } from '../../compose/interpolate';
import { findMeantName } from '../../fixes/routers';
import type { TraefikPair } from '../../proxies/pairs';
import { changeWord, deployedPairsOf, valueRangeOf } from '../../proxies/pairs';
import { findProviderKeys } from '../../proxies/traefik-names';
import type { TraefikSetup } from '../../proxies/traefik-setup';
import { namesInSection, readersOf } from '../../proxies/traefik-setup';
import type { Message } from '../diagnostic';
import { say } from '../diagnostic';
import type { Neighbours } from '../discovery/neighbours';
import type { StackView } from '../stack-view';
import type { FileContents } from './files';

/** The names that a reference may use. */
interface KnownNames {
  readonly names: ReadonlySet<string>;
  /** False if files that we haven't seen may define more, so that only a near miss is reported. */
  readonly isComplete: boolean;
}

const plainName = /^[\w-]+$/;
const isFinished = (name: string): boolean => plainName.test(name) && !name.includes(unsetText);

export function checkTraefikNames(
  view: StackView,
  report: Report,
  all: readonly TraefikSetup[],
  neighbours: Neighbours,
  contents: FileContents,
): void {
  for (const [name, service] of view.services) {
    const labels = service.deploy?.labels ? deployedPairsOf(view, name) : [];
    if (labels.length === 0 || labels.some(disablesTraefik)) continue;

    const { setups, isNear } = readersOf(view, service, all);
    const readers = setups.filter(({ traefik }) => isNear || traefik.stack === view);
    const findKnown = (label: TraefikLabel, reference: TraefikReference) => {
      const { kind, provider } = reference;
      if (kind === 'entrypoints' || kind === 'certificatesresolvers') return findStaticNames(view, reference, readers);

      const defined =
        provider === 'file' ? indexNames(findProviderKeys(readers, contents)) : indexDefinitions(neighbours);
      return findDefinedNames(label, reference, defined);
    };

    for (const label of labels.filter(({ value }) => !value.includes('{{')))
      for (const reference of findTraefikReferences(label))
        checkReference(report, label, reference, findKnown(label, reference));
  }
}

function findStaticNames(view: StackView, { kind }: TraefikReference, readers: readonly TraefikSetup[]): KnownNames {
  const names = readers.flatMap(({ settings }) => namesInSection(settings, kind));
  // Flags beside the labels show what their author means, even if a file may replace them.
  const isSure = ({ source, traefik }: TraefikSetup) => source !== 'unread' || traefik.stack === view;
  return { names: new Set(names), isComplete: names.length > 0 && names.every(isFinished) && readers.every(isSure) };
}

const internalServices = new Set(['api', 'dashboard', 'ping', 'prometheus', 'rest', 'noop', 'acme-http']);

function findDefinedNames(
  { protocol }: TraefikLabel,
  { kind, provider = 'swarm' }: TraefikReference,
  defined: ReadonlyMap<string, ReadonlySet<string>>,
): KnownNames {
  if (provider === 'internal' && kind === 'services') return { names: internalServices, isComplete: false };

  const names = ['swarm', 'docker', 'file'].includes(provider) ? defined.get(`${protocol}.${kind}`) : undefined;
  return { names: names ?? new Set(), isComplete: false };
}

/** Returns the names that the labels of all stacks and running services define. */
const indexDefinitions = memoizeByObject(({ stacks, cluster }: Neighbours) => {
  const written = stacks.flatMap(({ services }) =>
    services.flatMap(([, { labels, deploy }]) => [labels, deploy?.labels]),
  );
  const running = (cluster?.services ?? []).map(({ Spec }) => Spec.Labels);
  return indexNames([...written, ...running].flatMap((labels) => readTraefikLabels(labels)));
});

/** Groups the names in keys by their sections, such as `http.services`. */
function indexNames(keys: readonly TraefikKey[]): Map<string, Set<string>> {
  const index = new Map<string, Set<string>>();
  for (const { protocol, kind, name } of keys) {
    const section = `${protocol}.${kind}`;
    index.set(section, (index.get(section) ?? new Set<string>()).add(name));
  }
  return index;
}

function checkReference(
  report: Report,
  label: TraefikPair,
  reference: TraefikReference,
  { names, isComplete }: KnownNames,
): void {
  const { kind, name, offset } = reference;
  if (names.has(name) || !isFinished(name)) return;

  // The entry point `traefik` is built in for the dashboard.
  const accepted = kind === 'entrypoints' ? ['traefik', ...names] : [...names];
  if (accepted.some((known) => known.toLowerCase() === name.toLowerCase())) return;

  const meant = findMeantName(reference, [...names]);
  if (!meant && !isComplete) return;

  const range = valueRangeOf(label, { offset, length: name.length });
  const fixes = meant ? changeWord(label, range, name, meant) : [];
  const message = describeMissing(reference, String(label.path[1]), [...names].join(', '), meant);
  const code = kind === 'entrypoints' ? 'unknown-entry-point' : 'traefik-name';
  report.add(label.view, label.path, 'warning', code, message, { range, fixes });
}

function describeMissing({ kind, name }: TraefikReference, service: string, all: string, meant = ''): Message {
  switch (kind) {
    case 'entrypoints':
      return say(
        'Traefik has no entry point "{0}", so "{1}" gets no requests. Its entry points are {2}.',
        name,
        service,
        all,
      );
    case 'certificatesresolvers':
      return say(
        'Traefik has no resolver "{0}", so it orders no certificate for "{1}". Its resolvers are {2}.',
        name,
        service,
        all,
      );
    case 'middlewares':
      return say('Traefik has no middleware "{0}", so it drops the route. Did you mean "{1}"?', name, meant);
    case 'services':
      return say('Traefik has no service "{0}", so it drops the route. Did you mean "{1}"?', name, meant);
  }
}
