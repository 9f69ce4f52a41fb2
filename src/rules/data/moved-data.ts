import type { Fix } from '../../problems/fix';
import { withoutDigest } from '../../stack/change/specs';
import { changePartTo, changeTo } from '../../stack/checks/change-to';
import { say } from '../../stack/checks/diagnostic';
import { ownServices } from '../../stack/checks/discovery/neighbours';
import { describedImage } from '../../stack/checks/discovery/served-ports';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { stackLabel } from '../../stack/convert/namespace';
import { replacementFix } from '../../stack/fixes/fix';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const movedData: Cause = {
  code: 'moved-data',
  stopsTasks: { symptom: 'exit', keys: ['image', 'volumes'] },
  mayExplainFailure: true,
  inFiles: checkMovedData,
  errorTexts: [/in 18\+, these Docker images are configured|there appears to be PostgreSQL data in/],
  page: {
    title: 'A newer version of the image stores its data in a different folder',
    what: 'The container exits immediately, and the swarm starts another one again and again.',
    rule: 'PostgreSQL 18 keeps its data below `/var/lib/postgresql`, in a folder for each version, and refuses a mount at the old path, `/var/lib/postgresql/data`. If the image name has no tag, Docker pulls the latest version.',
    fix: 'Keep the version that wrote the data, such as `postgres:17`, until you have migrated it with `pg_upgrade`. The new version refuses old data at any path. If the volume is empty, mount it at the new path instead.',
    example: 'services:\n  db:\n    image: postgres:17\n    volumes: ["data:/var/lib/postgresql/data"]',
  },
};

/** Reports mounts at an image's old data folder, for image versions that moved their data and exit on such a mount. */
function checkMovedData(facts: FileFacts, report: Report): void {
  const { view } = facts;
  for (const [name, service] of view.services) {
    // An unset variable in the tag leaves the version unknown.
    if (hasUnknownPart(service.image)) continue;

    const { refuses = [], volumes: [place] = [] } = describedImage({ image: service.image }) ?? {};
    for (const { mounts = [], unless = '', from = '' } of refuses) {
      const index = (service.volumes ?? []).findIndex(({ target = '' }) => mounts.includes(target.replace(/\/$/, '')));
      if (index < 0 || place === undefined || service.environment?.[unless] !== undefined) continue;
      const item: Path = ['services', name, 'volumes', index];
      const target = service.volumes![index]!.target!;
      const path = view.has([...item, 'target']) ? [...item, 'target'] : item;
      const part = { offset: String(view.at(path)).indexOf(target), length: target.length };
      const message = say(
        '"{0}" exits immediately, because its image stores its data in {1} since version {2}. Use the earlier version that wrote your data. Mounting the volume at that path works only if it is empty.',
        name,
        place,
        from,
      );

      const goBack = goBackFixes(facts, name, service.image ?? '', from);
      const title = say('Mount the volume at {0}, if it is empty', place);
      const remount = changePartTo(view, path, part, place).map((fix) => ({ ...fix, title, isSecondChoice: true }));
      const related = [{ path: ['services', name, 'image'], message: say('The image is set here') }];
      report.add(view, path, 'error', message, { part, related, fixes: [...goBack, ...remount] });
    }
  }
}

function goBackFixes(facts: FileFacts, name: string, image: string, from: string): Fix[] {
  const path = ['services', name, 'image'];
  const running = findRunningImage(facts, name, from);
  if (running) return [changeTo(facts.view, path, running)];

  const earlier = nameEarlierImage(image, from);
  if (!earlier) return [];

  const title = say('Change to "{0}", unless an older version wrote the data', earlier);
  return [replacementFix(facts.view, path, title, earlier)];
}

/** Returns the image that the swarm runs for a service, if it is older than the version `from`. */
function findRunningImage({ view, cluster }: FileFacts, name: string, from: string): string | undefined {
  const running = [...ownServices(view, cluster)].find(
    ({ Spec }) => Spec.Name === `${Spec.Labels?.[stackLabel]}_${name}`,
  );
  const image = withoutDigest(running?.Spec.TaskTemplate.ContainerSpec?.Image ?? '');
  const refuses = image ? describedImage({ image })?.refuses : undefined;
  return refuses?.every((refusal) => refusal.from !== from) ? image : undefined;
}

/** Captures the name of an image without an account, and its tag's variant, such as `alpine`. */
const officialReference =
  /^((?:docker\.io\/|(?:.+\/)?library\/)?[^/:@]+)(?::(?:latest|\d[\w.]*)?-?([\w.-]*))?(?:@.*)?$/;

/** Only an official image is known to have each variant in the version before `from`. */
function nameEarlierImage(image: string, from: string): string | undefined {
  const [, repository, variant] = officialReference.exec(image) ?? [];
  return repository && `${repository}:${[Number(from) - 1, variant].filter(Boolean).join('-')}`;
}
