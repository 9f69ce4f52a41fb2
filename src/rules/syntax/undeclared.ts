import { closestSpelling } from '../../formats/spelling';
import type { Fix } from '../../problems/fix';
import type { FileProblem } from '../../stack/checks/file-problem';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { editFix, replacementFix } from '../../stack/fixes/fix';
import { findAttachingFile, undeclaredNetworkFixes } from '../../stack/fixes/misspelt-networks';
import type { Path } from '../../stack/yaml/values';
import { isList } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const undeclaredObject: Cause = {
  code: 'undeclared',
  errorTexts: [/undefined (?:network|volume|secret|config) /i],
  isAboutFile: true,
  whileRunning: 'settled',
  inFiles: checkReferences,
  mayBeSolvedBy: 'include',
  page: {
    title: 'The file uses an object that it does not declare',
    what: 'docker stack deploy stops before it creates any service. It doesn’t remove the networks, secrets and configs that it has already created.',
    rule: 'Each network, volume, secret and config that a service uses must also be declared at the top level of the file.',
    fix: 'Declare the object at the top level of the file, with `external: true` if it exists outside this stack.',
    example: 'networks:\n  front:\n  shared: {external: true}',
  },
};

type Section = 'networks' | 'volumes' | 'secrets' | 'configs';

/** The file of a stack that has a reference, and its path there. */
interface Place {
  readonly view: StackView;
  readonly path: Path;
}

/** The docker command notices an undeclared object only after creating half of the stack. */
function checkReferences({ view }: FileFacts, report: Report): void {
  const isUndeclared = (section: Section, name: string) =>
    name !== '' && !(name in view.config[section]) && !hasUnknownPart(name);

  for (const [name, service] of view.services) {
    for (const network of Object.keys(service.networks ?? {})) {
      if (network === 'default' || !isUndeclared('networks', network)) continue;

      const corrections = undeclaredNetworkFixes(view, name, network);
      reportUndeclared(report, 'networks', network, locateNetwork(view, name, network), corrections);
    }

    const volumes = (service.volumes ?? []).filter(isOfVolume);
    for (const section of ['volumes', 'secrets', 'configs'] as const) {
      for (const item of section === 'volumes' ? volumes : (service[section] ?? [])) {
        const { source = '' } = item;
        if (!isUndeclared(section, source)) continue;

        const place = locateSource(view.itemOf(name, section, item));
        reportUndeclared(
          report,
          section,
          source,
          place,
          respellFixes(place, source, Object.keys(view.config[section])),
        );
      }
    }
  }
}

const isOfVolume = ({ type, source = '' }: { readonly type?: string; readonly source?: string }): boolean =>
  (type === 'volume' || type === 'cluster') && !source.startsWith('group:');

function locateNetwork(stack: StackView, service: string, network: string): Place {
  const view = findAttachingFile(stack, service, network);
  const path = ['services', service, 'networks'];
  const written = view.at(path);
  return { view, path: [...path, isList(written) ? written.indexOf(network) : network] };
}

function locateSource({ view, path }: Place): Place {
  const long = [...path, 'source'];
  return { view, path: view.has(long) ? long : path };
}

function reportUndeclared(report: Report, section: Section, name: string, place: Place, corrections: Fix[]): void {
  const { view, path } = place;
  const isExternal = section === 'secrets' || section === 'configs';
  const title = isExternal ? say('Declare "{0}" as external', name) : say('Declare "{0}"', name);
  const declare = editFix(view.sourceOf(path), title, (yaml) =>
    yaml.set([section, name], isExternal ? { external: true } : null),
  );

  const value = view.at(path);
  const offset = typeof value === 'string' ? value.indexOf(name) : -1;
  const part = offset < 0 ? undefined : { offset, length: name.length };
  report.add(view, path, 'failure', messageOf(section, name), { part, fixes: [...corrections, declare], key: !part });
}

/** Returns the fix that corrects an undeclared name, if a declared one is close to it. The last fix always declares it. */
export const findRespelling = ({ code, fixes }: FileProblem): Fix | undefined =>
  code === undeclaredObject.code && fixes.length > 1 ? fixes[0] : undefined;

function respellFixes({ view, path }: Place, name: string, declared: readonly string[]): Fix[] {
  const meant = closestSpelling(name, declared);
  if (!meant) return [];

  return [replacementFix(view, path, say('Change to "{0}"', meant), String(view.at(path)).replace(name, meant))];
}

function messageOf(section: Section, name: string) {
  switch (section) {
    case 'networks':
      return say('This file doesn’t declare the network "{0}".', name);
    case 'volumes':
      return say('This file doesn’t declare the volume "{0}".', name);
    case 'secrets':
      return say('This file doesn’t declare the secret "{0}".', name);
    default:
      return say('This file doesn’t declare the config "{0}".', name);
  }
}
