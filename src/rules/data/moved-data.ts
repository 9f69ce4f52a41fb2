import { changePartTo } from '../../stack/checks/change-to';
import { say } from '../../stack/checks/diagnostic';
import { describedImage } from '../../stack/checks/discovery/served-ports';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const movedData: Cause = {
  code: 'moved-data',
  stopsTasks: { keys: ['image', 'volumes'] },
  mayExplainFailure: true,
  inFiles: checkMovedData,
  page: {
    title: 'A newer version of the image stores its data in a different folder',
    what: 'The container exits immediately, and the swarm starts another one again and again.',
    rule: 'PostgreSQL 18 keeps its data below `/var/lib/postgresql`, in a folder for each version, and refuses a mount at the old path, `/var/lib/postgresql/data`. If the image name has no tag, Docker pulls the latest version.',
    fix: 'Mount the volume at the path that the new image expects. If the volume has data from an older PostgreSQL version, keep using the older image, such as `postgres:17`, until you have migrated the data with `pg_upgrade`.',
    example: 'services:\n  db:\n    image: postgres:18\n    volumes: ["data:/var/lib/postgresql"]',
  },
};

/** Reports mounts at an image's old data folder, for image versions that moved their data and exit on such a mount. */
function checkMovedData({ view }: FileFacts, report: Report): void {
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
        '"{0}" exits immediately, because its image stores its data in {1} since version {2}. Mount the volume at that path, or use an older version of the image.',
        name,
        place,
        from,
      );
      const fixes = changePartTo(view, path, part, place);
      report.add(view, path, 'error', message, { part, fixes });
    }
  }
}
