import { isAtOrBelow } from '../../formats/paths';
import { closestSpelling } from '../../formats/spelling';
import { changePartTo } from '../../stack/checks/change-to';
import { configPath, secretPath, settingFiles } from '../../stack/checks/contents';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import { serviceTexts } from '../../stack/checks/discovery/texts';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import type { ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { baseName } from '../../stack/project/disk';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { namesSecretFile } from './missing-secret';

export const mountedElsewhere: Cause = {
  code: 'mounted-elsewhere',
  mayExplainFailure: true,
  inFiles: checkPaths,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'The file is mounted at another path',
    what: 'The process doesn’t find the file and exits, or it starts with the image’s own.',
    rule: 'Without a `target`, a secret is mounted at `/run/secrets/NAME`, and a config at `/NAME`.',
    details: [
      'Swarmscope reports a path that no mount covers, if the service mounts a file of that name elsewhere and nothing names that file. It is a warning, because the image may copy the file.',
    ],
    fix: 'Name the path at which the file is mounted, or give the mount that `target`.',
    example: 'secrets: [site.key]\nenvironment:\n  TLS_KEY: /run/secrets/site.key',
  },
};

const absolutePath = /(?<=^|[\s="',]|file:(?:\/\/)?)\/[\w.@-]+(?:\/[\w.@-]+)*(?=$|[\s"',;])/g;
const anyPath = /(?<![\w.@-])(?:\/[\w.@-]+)+/g;
const fileEnding = /[^/]\.[a-z]\w{1,9}$/i;
const socketOrFolder = /\.(?:sock|d)$/;
const script = /\.(?:sh|bash|envsh)$/;

function checkPaths(facts: FileFacts, report: Report): void {
  for (const [name, service] of facts.view.services) {
    const files = listMountedFiles(service);
    // A script of the user's may copy any file.
    if (files.length > 0 && !files.some((file) => script.test(file))) checkService(facts, report, name, service, files);
  }
}

const listMountedFiles = ({ secrets = [], configs = [], volumes = [] }: ComposeService): string[] => [
  ...secrets.map(secretPath),
  ...configs.map(configPath),
  ...volumes.flatMap(({ type, target = '' }) =>
    type === 'bind' && fileEnding.test(target) && !socketOrFolder.test(target) ? target : [],
  ),
];

function checkService(
  { view, contents }: FileFacts,
  report: Report,
  name: string,
  service: ComposeService,
  files: readonly string[],
): void {
  const mounted = [...files, ...(service.volumes ?? []).flatMap(({ target }) => target ?? [])];
  if (hasUnknownPart(mounted)) return;

  const texts = [...serviceTexts(view, name, 'environment'), ...serviceTexts(view, name, 'command')];
  const named = new Set(
    [...texts.map(({ text }) => text), settingFiles(view, service, contents)].join('\n').match(anyPath),
  );
  const usualPlaces = serviceFacts(service).settingsFiles?.value ?? [];
  const unused = files.filter((file) => !named.has(file) && !usualPlaces.some((place) => isAtOrBelow(file, place)));

  for (const text of texts.filter((one) => !namesSecretFile(one))) {
    for (const { 0: path, index } of text.text.matchAll(absolutePath)) {
      const isCovered = mounted.some((target) => isAtOrBelow(path, target) || isAtOrBelow(target, path));
      const meant = isCovered || isOwnOutput(text, index) ? undefined : findMeantFile(path, unused);
      if (!meant) continue;

      const { layer = view } = text;
      const part = { offset: text.offset + index, length: path.length };
      const message = say('"{0}" mounts nothing at {1}. That file is at {2}.', name, path, meant);
      report.add(layer, text.path, 'warning', message, { part, fixes: changePartTo(layer, text.path, part, meant) });
    }
  }
}

const redirection = />\s*$/;

const isOwnOutput = ({ text }: ServiceText, index: number): boolean => redirection.test(text.slice(0, index));

/** A bare name such as `config` is too common, unless it is a secret's. No image has files of its own beside the secrets. */
function findMeantFile(path: string, files: readonly string[]): string | undefined {
  const isSecret = (file: string) => isAtOrBelow(file, '/run/secrets');
  const mayBeFile = (file: string) =>
    fileEnding.test(path) || isSecret(path) || (isSecret(file) && /secret|^\/run\//.test(path));
  const namesake = files.find((file) => baseName(file) === baseName(path) && mayBeFile(file));
  return namesake ?? (isSecret(path) ? closestSpelling(path, files.filter(isSecret), 2) : undefined);
}
