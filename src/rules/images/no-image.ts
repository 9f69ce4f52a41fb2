import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const noImage: Cause = {
  code: 'no-image',
  provenBy: 'docker',
  errorTexts: [/no image specified|image reference must be provided/i],
  isAboutFile: true,
  whileRunning: 'settled',
  inFiles: checkImages,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'The service has no image',
    what: 'docker stack deploy refuses the file. It never builds images: every node pulls the image from a registry.',
    rule: 'Docker ignores `build` and requires `image`.',
    fix: 'Build the image, push it to a registry, and put its full name under `image`.',
  },
};

function checkImages({ view }: FileFacts, report: Report): void {
  for (const [name, { image }] of view.services) {
    if (image) continue;

    const message = view.has(['services', name, 'build'])
      ? say(
          '"{0}" has no image. docker stack deploy doesn’t build images: push one to a registry, and add its name here.',
          name,
        )
      : say('"{0}" has no image.', name);
    report.add(view, ['services', name], 'failure', message, { key: true });
  }
}
