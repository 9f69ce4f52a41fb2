import { say } from '../../stack/checks/file-problem';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { imageProblem } from '../../stack/deploy/image';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const badImage: Cause = {
  code: 'bad-image',
  provenBy: 'docker',
  errorTexts: [/invalid reference format|is not a valid repository\/tag/i],
  isAboutFile: true,
  whileRunning: 'settled',
  inFiles: checkImageNames,
  page: {
    title: 'This is not a valid image name',
    what: 'docker stack deploy refuses the file.',
    rule: 'An image name has the form `registry:port/path:tag`, with the path in lower case.',
    fix: 'Check the image name for capital letters, spaces, or an empty variable.',
  },
};

function checkImageNames({ view }: FileFacts, report: Report): void {
  for (const [name, { image }] of view.services) {
    // A variable may hold any part of the name, such as a port or a digest.
    const problem = image && !hasUnknownPart(image) && imageProblem(image);
    if (!problem) continue;

    const message = say('"{0}" isn’t a valid image name: {1}', image, problem);
    report.add(view, ['services', name, 'image'], 'failure', message);
  }
}
