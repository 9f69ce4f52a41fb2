import type { Report } from '../../../rules/check/report';
import { unsetText } from '../../compose/interpolate';
import type { Path } from '../../yaml/values';
import { changePartTo } from '../change-to';
import { say } from '../diagnostic';
import { describedImage } from '../discovery/served-ports';
import type { StackView } from '../stack-view';

/** Reports mounts at an image's old data folder, for image versions that moved their data and exit on such a mount. */
export function checkMovedData(view: StackView, report: Report): void {
  for (const [name, service] of view.services) {
    // An unset variable in the tag leaves the version unknown.
    if (service.image?.includes(unsetText)) continue;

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
      report.add(view, path, 'error', 'moved-data', message, { part, fixes });
    }
  }
}
