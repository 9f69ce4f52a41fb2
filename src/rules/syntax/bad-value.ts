import type { Fix } from '../../problems/fix';
import { changeTo } from '../../stack/checks/change-to';
import { isComposeOnlyForm } from '../../stack/checks/compose-only';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { valueAt } from '../../stack/checks/stack-view';
import type { LoadProblem } from '../../stack/compose/load';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { markSafe, replacementFix } from '../../stack/fixes/fix';
import { retypeValue } from '../../stack/fixes/retype';
import { readSize } from '../../stack/fixes/translations';
import { writtenText } from '../../stack/fixes/yaml/outline';
import type { SchemaError } from '../../stack/schema/validate';
import { fieldName } from '../../stack/schema/validate';
import { flowYaml } from '../../stack/yaml/flow';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { readEnvFiles } from './referenced-files';
import { listRefusals } from './refusals';

export const badValue: Cause = {
  code: 'bad-value',
  errorTexts: [/\bservices\.\S+ must be (?:an? |one of)/i],
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  inRefusedFiles: checkValues,
  inFiles: checkEnvFiles,
  page: {
    title: 'docker stack deploy refuses this value',
    what: 'Docker refuses the whole file because of this value, even if docker compose accepts it.',
    rule: 'Put quotes around CPU counts and around values that can have a unit. Write ports, replicas and modes as numbers. `depends_on` is a plain list of names. Environment variables and labels are strings or numbers, so `true` needs quotes.',
    fix: 'Add or remove the quotes around the value, as the error says.',
  },
};

function checkValues({ view }: FileFacts, report: Report): void {
  // After a `oneOf` error, the next error has the details.
  for (const { schema } of listRefusals(view, 'schema'))
    if (schema && schema.kind !== 'oneOf' && schema.kind !== 'unknown') reportSchema(view, report, schema);

  for (const problem of listRefusals(view, 'value'))
    if (!dependsOnVariable(problem)) reportValue(view, report, problem);
}

const sizeKeys: ReadonlySet<unknown> = new Set(['memory', 'required_bytes', 'limit_bytes']);
const sizeWithLongUnit = /^([\d.]+) *([kmgt])[a-z]+$/i;
/** Docker lists all errors of an object with the first one. Each of them is a problem of its own here. */
const listOfErrors = /^decoding failed.*\n\n(.*)[\s\S]*/;

function reportValue(view: StackView, report: Report, { path, message, file }: LoadProblem): void {
  const value = valueAt(file.value, path);
  if (!sizeKeys.has(path.at(-1)) || typeof value !== 'string') {
    report.add(view, path, 'failure', say('{0}', message.replace(listOfErrors, '$1')));
    return;
  }

  const [, amount, unit = ''] = sizeWithLongUnit.exec(value) ?? [];
  const meant = `${amount}${unit.toUpperCase()}`;
  const fixes = readSize(meant) === undefined ? [] : [changeTo(view, path, meant)];
  const advice = say('Docker can’t read the size "{0}". Write a number and a unit, such as 512M or 1.5G.', value);
  report.add(view, path, 'failure', advice, { fixes });
}

/** A variable may complete a size or a number. The quotes of a command and the colons of a mount are the file's own. */
function dependsOnVariable({ file, path }: LoadProblem): boolean {
  const [, , key] = path;
  if (key === 'command' || key === 'entrypoint' || key === 'volumes') return false;

  const value = valueAt(file.value, path);
  return typeof value === 'string' && hasUnknownPart(value);
}

function reportSchema(view: StackView, report: Report, error: SchemaError): void {
  const message = say('docker stack deploy refuses this value: {0} {1}', fieldName(error.path), error.text);
  const fixes = error.kind === 'type' || error.kind === 'format' ? retypeFixes(view, error) : [];
  report.add(view, error.path, 'failure', message, {
    fixes,
    group: { key: `${error.path[2]} ${error.text}` },
    isGeneral: !isComposeOnlyForm(error.path),
  });
}

/**
 * Returns a quick fix that adds or removes quotes, adds a duration's unit, or turns a mapping into a list of its keys.
 */
function retypeFixes(view: StackView, { path, text }: SchemaError): Fix[] {
  const value = view.at(path);
  const retyped = retypeValue(path, value, text, writtenText(view.sourceOf(path).document, path));
  if (!retyped) return [];

  const title = say('Change to {0}', flowYaml(retyped.value));
  return [markSafe(replacementFix(view, path, title, retyped.value), retyped.keepsMeaning)];
}

function checkEnvFiles(facts: FileFacts, report: Report): void {
  for (const { path, refusal } of readEnvFiles(facts))
    if (refusal !== undefined) report.add(facts.view, path, 'failure', say('{0}', refusal));
}
