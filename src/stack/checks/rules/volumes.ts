import type { Report } from '../../../rules/check/report';
import { editFix } from '../../fixes/fix';
import type { Path } from '../../yaml/values';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';
import { valueAt } from '../stack-view';

/**
 * Reports anonymous volumes. Each belongs to one task: the next task gets a new one, and the old one stays behind
 * (TALK-20).
 */
export function checkVolumes(view: StackView, report: Report): void {
  for (const [service, { volumes = [] }] of view.services) {
    for (const [index, mount] of volumes.entries()) {
      if (mount.type !== 'volume' || mount.source || !mount.target) continue;
      const path: Path = ['services', service, 'volumes', index];
      const letter = /^([a-z]):\//i.exec(mount.target)?.[1];
      const isDrive = letter !== undefined && letter in view.config.volumes;
      const target = isDrive ? mount.target.slice(2) : mount.target;
      const message = isDrive
        ? say(
            'Docker reads "{0}:" as a Windows drive, so the mount has no valid target, and Linux nodes reject the tasks. Use a volume name of several letters.',
            letter,
          )
        : say('The volume "{0}" has no name, so each new task starts with an empty one. Give it a name.', target);
      const name = freeVolumeName(Object.keys(view.config.volumes), service, target);
      const source = view.sourceOf(path);
      const naming = editFix(source, say('Name it "{0}"', name), (yaml) => {
        yaml.set(path, `${name}:${target}`);
        yaml.set(['volumes', name], null);
      });
      const fixes = valueAt(source.raw, path) === mount.target ? [naming] : [];
      report.add(view, path, 'warning', 'anonymous-volume', message, { fixes });
    }
  }
}

export function freeVolumeName(taken: readonly string[], service: string, target: string): string {
  const wanted = `${service}-${target.split('/').filter(Boolean).at(-1) ?? 'data'}`;
  const plain = wanted.replace(/[^\w.-]/g, '-');
  let name = plain;
  for (let number = 2; taken.includes(name); number++) name = `${plain}-${number}`;
  return name;
}
