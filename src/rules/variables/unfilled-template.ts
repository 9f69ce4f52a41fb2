import { decodeUtf8File } from '../../formats/text';
import { fromBase64 } from '../../simulation/runtime/base64';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { Path, YamlValue } from '../../stack/yaml/values';
import { isList, isMap } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const unfilledTemplate: Cause = {
  code: 'unfilled-template',
  mayExplainFailure: true,
  inFiles: checkTemplates,
  page: {
    title: 'Swarm doesn’t fill in this template',
    what: 'Swarm passes the braces to the process unchanged. So each task announces the same name, and other tasks can’t resolve it.',
    rule: 'Swarm fills in templates such as `{{.Task.Slot}}` only in the host name, the variables and the mounts, and in a config or secret that has `template_driver: golang`.',
    details: [
      'A text that calls `docker`, or that has a format or a template, may be meant for its program, and gets no warning.',
    ],
    fix: 'Put the template into a variable, and let a shell or the process read that.',
    example: 'environment: {SLOT: "{{.Task.Slot}}"}\ncommand: [sh, -c, "exec ledger --name member$$SLOT"]',
  },
};

const swarmTemplate =
  /\{\{-?\s*(?:index )?\.(?:Task\.(?:ID|Name|Slot)|Service\.(?:ID|Name|Labels)|Node\.(?:ID|Hostname|Platform))\b[^{}]*\}\}/;
/** Matches the signs of a program that reads Go's templates itself. */
const readsTemplates = /\bdocker\s|format|template/i;
/** A script may test whether a variable still has the template. */
const comparison = /\s[=!]?=\s+["']$/;
/** Docker passes these settings on as they are. */
const unfilledKeys = [
  ['command'],
  ['entrypoint'],
  ['healthcheck'],
  ['labels'],
  ['deploy', 'labels'],
  ['extra_hosts'],
  ['working_dir'],
  ['networks'],
  ['secrets'],
  ['configs'],
];

function checkTemplates(facts: FileFacts, report: Report): void {
  const { view } = facts;
  for (const [name] of view.services)
    for (const keys of unfilledKeys) checkSetting(view, report, ['services', name, ...keys]);

  checkConfigs(facts, report);
}

function listTexts(value: YamlValue | undefined, path: Path): { readonly text: string; readonly path: Path }[] {
  if (typeof value === 'string') return [{ text: value, path }];
  if (isList(value)) return value.flatMap((item, index) => listTexts(item, [...path, index]));
  return isMap(value) ? Object.entries(value).flatMap(([key, item]) => listTexts(item, [...path, key])) : [];
}

function checkSetting(view: StackView, report: Report, setting: Path): void {
  const texts = listTexts(view.at(setting), setting);
  // The words of a command belong together, but each label has its own reader.
  const command = setting.includes('labels') ? '' : texts.map(({ text }) => text).join(' ');

  for (const { text, path } of texts) {
    const found = swarmTemplate.exec(text);
    if (!found || readsTemplates.test(`${path.slice(setting.length).join(' ')} ${text} ${command}`)) continue;

    if (comparison.test(text.slice(0, found.index))) continue;

    const message = say(
      '{0} stays as text in "{1}". Swarm fills in templates only in the host name, the variables and the mounts.',
      found[0],
      setting.slice(2).join('.'),
    );
    report.add(view, path, 'warning', message, { part: { offset: found.index, length: found[0].length } });
  }
}

const comment = /^\s*(?:#|\/\/|;).*/gm;
/** A program renders such a file itself, and a stack file is meant for another deployment. */
const renderedLater = /\.(?:c?tm?pl|template|gotmpl)$|(?:compose|stack)[^/]*\.ya?ml$/i;

function checkConfigs({ view, contents }: FileFacts, report: Report): void {
  for (const [key, { file, template_driver }] of Object.entries(view.config.configs)) {
    const data = file && !template_driver && !renderedLater.test(file) ? contents.get(file) : undefined;
    const text = decodeUtf8File(fromBase64(data ?? '')).replace(comment, '');
    const [template] = swarmTemplate.exec(text) ?? [];
    if (!template || readsTemplates.test(text)) continue;

    const message = say('{0} stays as text in the config "{1}". Give it "template_driver: golang".', template, key);
    report.add(view, ['configs', key], 'warning', message, { key: true });
  }
}
