import { changePartTo } from '../../stack/checks/change-to';
import { say } from '../../stack/checks/file-problem';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { imageProblem } from '../../stack/deploy/image';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { imageMissing } from './image-missing';

export const goneImage: Cause = {
  code: 'gone-image',
  level: 'harm',
  provenBy: 'files',
  isCaseOf: imageMissing,
  isAboutFile: true,
  inFiles: checkGoneImages,
  page: {
    title: 'The registry no longer has this image',
    what: 'Nodes that don’t have the image reject the tasks with "No such image". Nodes that already have the image keep running the tasks.',
    rule: 'Since September 2025, `bitnami` on Docker Hub has only the newest images. Images with a version tag are in `bitnamilegacy`, and get no updates.',
    fix: 'Use the image from its new repository, and plan to switch to an image that is still maintained.',
    example: 'image: bitnamilegacy/redis:7.4',
  },
};

/** Matches Bitnami images with a tag other than `latest`, which have moved to `bitnamilegacy`. */
const bitnami = /^(?:docker\.io\/)?bitnami\/([\w.-]+:(?!latest$)[\w.-]+)$/;

function checkGoneImages({ view }: FileFacts, report: Report): void {
  for (const [name, { image = '' }] of view.services) {
    const moved = bitnami.exec(image)?.[1];
    // An unknown tag may be `latest`.
    if (moved === undefined || imageProblem(image) || hasUnknownPart(image)) continue;

    const path = ['services', name, 'image'];
    const there = `bitnamilegacy/${moved}`;
    const part = { offset: 0, length: image.length };
    const fixes = changePartTo(view, path, part, there);
    const message = say('Docker Hub no longer has "{0}". Its publisher has moved it to "{1}".', image, there);
    report.add(view, path, 'harm', message, { part, fixes });
  }
}
