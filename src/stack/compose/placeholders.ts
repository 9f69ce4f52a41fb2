// Reads a stack file in which another tool, such as Ansible, or its reader fills in placeholders before Docker sees it.

import { runToCompletion } from '../../formats/steps';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Node } from '../yaml/nodes';
import { sizeProblem } from '../yaml/size';
import { SourceDocument } from '../yaml/source';
import type { Parsed } from '../yaml/thorough';
import { parseThoroughly } from '../yaml/thorough';
import type { Path, YamlValue } from '../yaml/values';
import { hasBlanks, replaceBlanks } from './blanks';

/** A document whose values have a variable in place of each placeholder. Its text and its positions are the file's. */
export class TemplateDocument extends SourceDocument {
  constructor(
    text: string,
    parsed: Parsed,
    /** The placeholders as they are written, by the names of their variables. */
    readonly placeholders: ReadonlyMap<string, string>,
    /** True if the template has conditions or loops, so that only its tool knows the result. */
    readonly hasLogic: boolean,
  ) {
    super(text, parsed);
  }
}

const markup =
  /\$?\{\{.{1,300}?\}\}|\{%.{1,300}?%\}|\{#\s.{0,300}?#\}|<%.{1,300}?%>|#\{[\w.]+\}#?|%%\w+%%|\b__[A-Z]\w{0,80}?__\b/g;
const logic = /^(?:\{[%#]|<%[^=]|\{\{-?\s*(?:[#/]|(?:if|else|end|range|with)\b))/;
/**
 * Matches Go's templates, which Docker, a log driver or a proxy fills in, and Docker's own without their dot. A quoted text
 * is one of them only if it has braces, or if nothing follows it.
 */
const ofDocker =
  /^\{\{(?:-?\s*(?:`|"(?:[^"]*[{}]|[^"]*"\s*-?\}\})|upstreams\b|(?:Node|Service|Task)\.)|(?:.*[\s(])?\.(?!Values\b|Env\b)(?:[A-Z][a-z]|ID\b|(?:node|service|task)\.|\W))/;
const goKeyword = /^\{\{-?\s*(?:else|end)\b/;
const filters = /\|.*/;
const word = /[a-z][a-z\d]*/gi;

const listPlaceholders = (text: string): string[] =>
  (text.match(markup) ?? []).filter((one) => !ofDocker.test(one) && !goKeyword.test(one));

/** Docker passes these values on as they are, so markup in them may be meant for the program. */
const passedOn = /^x-|\/(?:labels|command|entrypoint|healthcheck|logging)(?:\/|$)/;

/** Traefik fills in nothing in a router's or a service's label. */
const routeLabel = /(?:^|\/)traefik\.\w+\.(?:routers|services)\./i;

/** True if a text has markup that makes sense only if a tool replaces it before Docker reads the file. */
function hasForeignMarkup(text: string, path: Path): boolean {
  const found = listPlaceholders(text);
  const place = path.join('/');
  if (found.length === 0) return false;
  if (passedOn.test(place)) return routeLabel.test(`${place}/${text}`) && found.some((one) => one.includes('{{'));

  return !path.includes('environment') || found.some((one) => one.includes('{{'));
}

function needsRendering(value: YamlValue | undefined, path: Path = []): boolean {
  if (typeof value === 'string') return hasForeignMarkup(value, path);
  if (typeof value !== 'object' || value === null) return false;

  return Object.entries(value).some(
    ([key, part]) => hasForeignMarkup(key, path) || needsRendering(part, [...path, key]),
  );
}

/** While the file is parsed, a placeholder is its number between two private characters, at its own length. */
const masked = /\uE000(\w+)\uE001/g;
const mask = (index: number, length: number): string => `\uE000${index.toString(36).padStart(length - 2, '0')}\uE001`;

const nameVariable = (placeholder: string): string =>
  placeholder.replace(filters, '').match(word)?.join('_') ?? 'value';

/** Docker expands no variables in keys, so a key gets the plain name, and so does a value that refers to that key. */
function unmask(root: Node | null, written: readonly string[]): Node | null {
  const fill = (text: string, toText: (name: string) => string) =>
    text.replace(masked, (_, index: string) => toText(nameVariable(written[Number.parseInt(index, 36)] ?? '')));
  const inKeys = new Set<string>();
  const forKey = (name: string) => {
    inKeys.add(name);
    return name.toLowerCase();
  };
  const forValue = (name: string) => (inKeys.has(name) ? name.toLowerCase() : `\${${name}}`);

  function visit(node: Node, toText = forValue): Node {
    if (node.kind === 'alias') return node;
    if (node.kind === 'scalar') return { ...node, text: fill(node.text, toText) };
    if (node.kind === 'list') return { ...node, items: node.items.map((item) => visit(item)) };

    return {
      ...node,
      entries: node.entries.map(({ key, value }) => ({ key: visit(key, forKey), value: value && visit(value) })),
    };
  }

  // The first visit only collects the names in keys.
  if (root) visit(root);
  return root && visit(root);
}

/** Reads an example file, whose reader replaces the blanks by hand or with `sed`. */
function parseBlanks(document: SourceDocument): SourceDocument {
  const { text, problems, value } = document;
  if (problems.length > 0 || !hasBlanks(value)) return document;

  const placeholders = new Map<string, string>();
  const toVariable = (blank: string) => {
    placeholders.set(nameVariable(blank), blank);
    return `\${${nameVariable(blank)}}`;
  };

  const { root, errors } = runToCompletion(parseThoroughly(text));
  const filled = root && replaceBlanks(root, toVariable);
  return placeholders.size > 0 ? new TemplateDocument(text, { root: filled, errors }, placeholders, false) : document;
}

const comment = /(?:^|[ \t])#(?![{}]).*/gm;
const lineOfMarkup = /^[ \t]*(?:\{\{.*\}\}|<%.*%>)[ \t]*$/m;

function parseTemplate(document: SourceDocument, isKnownTemplate = false): SourceDocument {
  const { text, problems, value } = document;
  if (text.search(markup) < 0 || runToCompletion(sizeProblem(text))) return document;
  if (problems.length === 0 && !isKnownTemplate && !needsRendering(value)) return document;

  const written: string[] = [];
  const plain = text.replace(markup, (found) =>
    ofDocker.test(found) || logic.test(found) ? found : mask(written.push(found) - 1, found.length),
  );
  const { root, errors } = runToCompletion(parseThoroughly(plain));

  const code = text.replace(comment, '');
  const hasStatement = (code.match(markup) ?? []).some(
    (found) => logic.test(found) && !ofDocker.test(found) && !goKeyword.test(found),
  );
  const hasLogic = hasStatement || (errors.length > 0 && lineOfMarkup.test(code));
  if (!hasLogic && (written.length === 0 || errors.length > 0)) return document;

  const placeholders = new Map(written.map((found) => [nameVariable(found), found]));
  return new TemplateDocument(text, { root: unmask(root, written), errors }, placeholders, hasLogic);
}

function parseEither(document: SourceDocument): SourceDocument {
  const template = parseTemplate(document);
  return template === document ? parseBlanks(document) : template;
}

const readByContents = memoizeByObject(parseEither);
const readAsKnownTemplate = memoizeByObject((document: SourceDocument) => parseTemplate(document, true));
const listVariables = memoizeByObject(({ text }: SourceDocument) =>
  listPlaceholders(text.replace(comment, '')).map(nameVariable),
);

/**
 * Returns a `TemplateDocument` if a file is another tool's template, and otherwise the same document. Markup that may
 * be meant for a program is a placeholder if `env` has a value for it.
 */
export function readAsTemplate(document: SourceDocument, env: Readonly<Record<string, string>> = {}): SourceDocument {
  const read = document instanceof TemplateDocument ? document : readByContents(document);
  if (read instanceof TemplateDocument) return read;

  return listVariables(document).some((name) => Object.hasOwn(env, name)) ? readAsKnownTemplate(document) : document;
}

/** Undoes `readAsTemplate`, so that a document from an analysis never changes what is deployed. */
export const readAsWritten = (document: SourceDocument): SourceDocument =>
  document instanceof TemplateDocument ? new SourceDocument(document.text) : document;
