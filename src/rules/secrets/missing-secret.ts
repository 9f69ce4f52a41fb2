import { isAtOrBelow } from '../../formats/paths';
import { closestSpelling } from '../../formats/spelling';
import { changePartTo } from '../../stack/checks/change-to';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import { findSharers, serviceTexts } from '../../stack/checks/discovery/texts';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { editFix } from '../../stack/fixes/fix';
import { baseName } from '../../stack/project/disk';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const missingSecret: Cause = {
  code: 'missing-secret',
  provenBy: 'files',
  // Kubernetes keeps its files in folders there.
  errorTexts: [
    /\/run\/secrets\/[\w.-]+['"]?: no such file|no such file or directory(?::|, open) '\/run\/secrets\/[\w.-]+'/i,
  ],
  level: 'harm',
  mayExplainFailure: true,
  inFiles: checkSecretFiles,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'The service doesn’t have this secret',
    what: 'The process doesn’t find the secret’s file and exits with an error, or it starts without a password.',
    rule: 'A secret is a file in `/run/secrets` of a container, but only if the service lists the secret under its own `secrets` key. The top-level `secrets` section only declares the secret.',
    fix: 'Add the secret to the service.',
    example:
      'services:\n  db:\n    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db-password}\n    secrets: [db-password]',
  },
};

/** Reports `NAME_FILE` variables, which images read at startup, that point to a secret the service doesn't mount. */
function checkSecretFiles({ view }: FileFacts, report: Report): void {
  for (const [name] of view.services) checkService(view, report, name);
}

const secretFile = /^\/run\/secrets\/[\w.-]+$/;

export const namesSecretFile = ({ key, text }: ServiceText): boolean =>
  key.toUpperCase().endsWith('_FILE') && secretFile.test(text);

function checkService(view: StackView, report: Report, name: string): void {
  const service = view.config.services[name]!;
  const files = new Set(
    (service.secrets ?? []).map(({ source = '', target = source }) => target.replace(/^\/run\/secrets\//, '')),
  );
  const mounted = [...(service.configs ?? []), ...(service.volumes ?? [])].flatMap(({ target }) => target ?? []);

  for (const variable of serviceTexts(view, name, 'environment')) {
    const { key, text, path, layer = view } = variable;
    const secret = baseName(text);
    if (!namesSecretFile(variable) || files.has(secret)) continue;
    // Either name may turn out to be the other.
    if (hasUnknownPart([secret, ...files])) continue;
    if (mounted.some((target) => isAtOrBelow(`/run/secrets/${secret}`, target))) continue;
    if (findSharers(view, variable).some(({ secrets }) => secrets?.length)) continue;

    const list: Path = ['services', name, 'secrets'];
    const add = editFix(layer.sourceOf(path), say('Add the secret'), (yaml) => yaml.append(list, secret));
    const isDeclared = Object.hasOwn(view.config.secrets, secret);
    const meant = isDeclared ? undefined : findMeantFile(secret, [...files]);
    if (meant === undefined) {
      const message = say(
        '"{0}" refers to the secret "{1}", which the service doesn’t have. Add the secret to the service’s "secrets".',
        key,
        secret,
      );
      report.add(layer, path, 'harm', message, { fixes: isDeclared ? [add] : [] });
      continue;
    }

    const message = say(
      '"{0}" refers to the secret "{1}", which the service doesn’t have. Did you mean "{2}"?',
      key,
      secret,
      meant,
    );
    const part = { offset: variable.offset + text.length - secret.length, length: secret.length };
    report.add(layer, path, 'harm', message, { fixes: changePartTo(layer, path, part, meant) });
  }
}

/** Returns the mounted secret whose name is spelt almost alike, or the only one whose name is a longer or shorter form. */
function findMeantFile(secret: string, files: readonly string[]): string | undefined {
  const names = files.filter((file) => !file.includes('/'));
  const [related, other] = names.filter((file) => file.includes(secret) || secret.includes(file));
  return closestSpelling(secret, names) ?? (other === undefined ? related : undefined);
}
