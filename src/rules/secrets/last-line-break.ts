import { readSecretAt } from '../../stack/checks/contents';
import { serviceTexts } from '../../stack/checks/discovery/texts';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const lastLineBreak: Cause = {
  code: 'last-line-break',
  inFiles: checkSecrets,
  page: {
    title: 'A secret ends with a line break',
    what: 'The line break becomes a part of the password, so the one that you type doesn’t match.',
    rule: 'Docker mounts a secret’s file byte for byte. The start scripts of the official images drop a last line feed, but keep a carriage return. Images that read `FILE__NAME`, as those of linuxserver.io do, keep both.',
    details: [
      'It is a note if a known database drops the line break, and an unknown program reads the same secret. A secret of several lines, such as a key, is never reported.',
    ],
    fix: 'Write the file without a line break, as `printf %s PASSWORD > FILE` does.',
  },
};

/** Captures the line break after a text's only line. */
const oneLine = /^[^\r\n]+(\r?\n)$/;

function checkSecrets(facts: FileFacts, report: Report): void {
  const uses = listUses(facts);

  for (const { name, variable, secret, lineBreak, dropsLineFeed, isKnown } of uses) {
    const { key, path, layer = facts.view } = variable;
    const server = uses.find((other) => other.secret === secret && other.dropsLineFeed);

    if (key.startsWith('FILE__') || (dropsLineFeed && lineBreak === '\r\n')) {
      const message = say(
        'The file of the secret "{0}" ends with a line break, which "{1}" keeps as a part of the value.',
        secret,
        name,
      );
      report.add(layer, path, 'warning', message);
    } else if (server && !isKnown) {
      const message = say(
        'The file of the secret "{0}" ends with a line break. "{1}" drops it, so "{2}" has to drop it too.',
        secret,
        server.name,
        name,
      );
      report.add(layer, path, 'note', message);
    }
  }
}

/** Returns the variables that name a secret of one line with a line break. */
function listUses({ view, contents }: FileFacts) {
  return view.services.flatMap(([name, service]) =>
    (service.secrets ? serviceTexts(view, name, 'environment') : []).flatMap((variable) => {
      const { key: secret = '', text = '' } = readSecretAt(view, service, contents, variable.text) ?? {};
      const [, lineBreak] = oneLine.exec(text) ?? [];
      const { software, definition } = serviceFacts(service);
      const dropsLineFeed = software.logins?.some(({ password }) => variable.key === `${password}_FILE`);
      const isKnown = dropsLineFeed || definition?.unknown !== true;
      return lineBreak ? { name, variable, secret, lineBreak, dropsLineFeed, isKnown } : [];
    }),
  );
}
