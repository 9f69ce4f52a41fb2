import { closestSpelling } from '../../../formats/spelling';
import type { Report } from '../../../rules/check/report';
import { imageProblem } from '../../deploy/image';
import { editFix, replacementFix } from '../../fixes/fix';
import { undeclaredNetworkFixes } from '../../fixes/misspelt-networks';
import type { Path } from '../../yaml/values';
import { isList } from '../../yaml/values';
import { changePartTo } from '../change-to';
import type { Fix } from '../diagnostic';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';

type Section = 'networks' | 'volumes' | 'secrets' | 'configs';

/**
 * Reports bad images and undeclared objects. The docker command notices the latter only after creating half of the
 * stack.
 */
export function checkReferences(view: StackView, report: Report): void {
  for (const [name, service] of view.services) {
    const path: Path = ['services', name];
    checkImage(view, report, name, service.image);
    const networks = isList(view.at([...path, 'networks']));
    for (const [index, network] of Object.keys(service.networks ?? {}).entries()) {
      const place = [...path, 'networks', networks ? index : network];
      if (network !== 'default') checkDeclared(view, report, 'networks', network, place);
    }
    for (const [index, mount] of (service.volumes ?? []).entries()) {
      const isNamed = (mount.type === 'volume' || mount.type === 'cluster') && mount.source;
      if (!isNamed || mount.source!.startsWith('group:')) continue;
      const long = [...path, 'volumes', index, 'source'];
      checkDeclared(view, report, 'volumes', mount.source!, view.has(long) ? long : [...path, 'volumes', index]);
    }
    for (const section of ['secrets', 'configs'] as const) {
      for (const [index, { source = '' }] of (service[section] ?? []).entries()) {
        const long = [...path, section, index, 'source'];
        checkDeclared(view, report, section, source, view.has(long) ? long : [...path, section, index]);
      }
    }
  }
}

/** Matches Bitnami images with a tag other than `latest`, which have moved to `bitnamilegacy`. */
const bitnami = /^(?:docker\.io\/)?bitnami\/([\w.-]+:(?!latest$)[\w.-]+)$/;

function checkGone(view: StackView, report: Report, name: string, image: string): void {
  const moved = bitnami.exec(image)?.[1];
  if (moved === undefined) return;
  const path = ['services', name, 'image'];
  const there = `bitnamilegacy/${moved}`;
  const part = { offset: 0, length: image.length };
  const fixes = changePartTo(view, path, part, there);
  const message = say('Docker Hub no longer has "{0}". Its publisher has moved it to "{1}".', image, there);
  report.add(view, path, 'warning', 'gone-image', message, { part, fixes });
}

function checkImage(view: StackView, report: Report, name: string, image: string | undefined): void {
  const problem = imageProblem(image);
  if (!problem) {
    checkGone(view, report, name, image!);
    return;
  }
  if (image) {
    const path = ['services', name, 'image'];
    report.add(view, path, 'error', 'bad-image', say('"{0}" isn’t a valid image name: {1}', image, problem));
    return;
  }
  const message = view.has(['services', name, 'build'])
    ? say(
        '"{0}" has no image. docker stack deploy doesn’t build images: push one to a registry, and add its name here.',
        name,
      )
    : say('"{0}" has no image.', name);
  report.add(view, ['services', name], 'error', 'no-image', message, { key: true });
}

function checkDeclared(view: StackView, report: Report, section: Section, name: string, path: Path): void {
  const declared = view.config[section];
  if (name in declared || name === '') return;
  const value = view.at(path) ?? '';
  const text = typeof value === 'object' ? '' : String(value);

  const isExternal = section === 'secrets' || section === 'configs';
  const title = isExternal ? say('Declare "{0}" as external', name) : say('Declare "{0}"', name);
  const declare = editFix(view.sourceOf(path), title, (yaml) =>
    yaml.set([section, name], isExternal ? { external: true } : null),
  );
  const corrections =
    section === 'networks'
      ? undeclaredNetworkFixes(view, String(path[1]), name)
      : respellFixes(view, section, name, path);
  const fixes = [...corrections, declare];

  const at = text.indexOf(name);
  const part = at < 0 ? undefined : { offset: at, length: name.length };
  report.add(view, path, 'error', 'undeclared', messageOf(section, name), { part, fixes, key: part === undefined });
}

function respellFixes(view: StackView, section: Section, name: string, path: Path): Fix[] {
  const meant = closestSpelling(name, Object.keys(view.config[section]));
  const text = String(view.at(path));
  if (!meant || !text.includes(name)) return [];

  return [replacementFix(view, path, say('Change to "{0}"', meant), text.replace(name, meant))];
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
