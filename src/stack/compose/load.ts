import { portWarning } from '../../formats/ports';
import { composeSchema, NEWEST } from '../schema/compose-schema';
import type { SchemaError } from '../schema/validate';
import { firstError, validate } from '../schema/validate';
import { goPrint } from '../yaml/scalars';
import { SourceDocument } from '../yaml/source';
import type { Path, YamlMap } from '../yaml/values';
import { isList, isMap, newMap } from '../yaml/values';
import type { InterpolationError, Template } from './interpolate';
import { interpolate } from './interpolate';
import { mergeConfigs } from './merge';
import { readAsTemplate, readAsWritten } from './placeholders';
import { forbidden, propertiesIn } from './properties';
import type { PassedVariable, SectionContext } from './sections';
import { loadSections } from './sections';
import type { Lookup } from './template';
import { lookupIn } from './template';
import type { ComposeConfig } from './types';
import type { UnsetVariable } from './unknown';

/** The input of `loadStack`, with the files already in memory. */
export interface StackInput {
  /** The files in the order of the `-c` options. Later files override earlier files. */
  readonly files: readonly StackFile[];
  /** The absolute path of the first file's folder, against which relative paths are resolved. */
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
  /** The contents of each `env_file` by absolute path; undefined for an unreadable file. */
  readonly envFiles?: ReadonlyMap<string, string | undefined> | undefined;
  /** Leaves variables unexpanded, like `docker stack config --skip-interpolation`. */
  readonly skipInterpolation?: boolean;
  /** Makes unset variables unknown (`unknown.ts`) instead of empty. Meant for analysis, not for deployment. */
  readonly keepUnset?: boolean;
  /** Reads another tool's placeholders, such as `{{ tag }}`, as variables. The default is `keepUnset`. */
  readonly fillsPlaceholders?: boolean | undefined;
}

export interface StackFile {
  /** The file's name in messages. */
  readonly name: string;
  readonly text: string;
  /** The parsed text, if the caller already has it. */
  readonly document?: SourceDocument;
}

/** An error for which Docker rejects a file, or would once the earlier errors are fixed. */
export interface LoadProblem {
  readonly file: StackSource;
  readonly path: Path;
  /** Docker's error message. */
  readonly message: string;
  readonly kind: 'syntax' | 'version' | 'forbidden' | 'variable' | 'schema' | 'value';
  /** The validation error, if `kind` is `schema`. */
  readonly schema?: SchemaError;
  /** The text that Docker can't interpolate, if `kind` is `variable` and the error isn't about a type. */
  readonly template?: string;
  /** The text range of a syntax error, which has no path. */
  readonly range?: { readonly start: number; readonly end: number };
}

export interface StackSource {
  readonly name: string;
  readonly document: SourceDocument;
  /** The contents before interpolation. */
  readonly raw: YamlMap;
  /** The contents after interpolation. */
  readonly value: YamlMap;
  /** The strings that were subject to interpolation. */
  readonly templates: readonly Template[];
  readonly passedOn?: readonly PassedVariable[];
}

export interface LoadedStack {
  /** The absolute path against which relative paths are resolved. */
  readonly folder: string;
  /** The merged configuration. It holds whatever could be read, even if the files are rejected. */
  readonly config: ComposeConfig;
  readonly sources: readonly StackSource[];
  readonly envFiles?: StackInput['envFiles'];
  /** The configuration of each source before the merge. */
  readonly layers: readonly ComposeConfig[];
  /** All errors, in the order in which Docker would find them. */
  readonly problems: readonly LoadProblem[];
  /** The error with which Docker rejects the files; undefined if it accepts them. */
  readonly refusal?: string;
  /** The warnings that Docker prints while loading. */
  readonly warnings: readonly string[];
  /** With `keepUnset`, the variables that have neither a value nor a default. */
  readonly unset: readonly (UnsetVariable & { readonly file: StackSource })[];
}

/** Loads stack files with the same results and errors as `docker stack config`. Never throws. */
export function loadStack(input: StackInput): LoadedStack {
  const problems: LoadProblem[] = [];
  const warnings: string[] = [];
  const unset: (UnsetVariable & { readonly file: StackSource })[] = [];
  const sources = input.files.map((file) => readSource(file, input, problems));
  if (sources.length === 0) {
    return {
      folder: input.folder,
      config: emptyConfig,
      sources,
      layers: [],
      problems,
      warnings,
      unset,
      refusal: 'Specify a Compose file (with --compose-file)',
    };
  }
  let refusal = problems[0]?.message;
  const version = versionOf(sources[0]!.raw);
  const lookup = lookupIn(input.env);
  const configs: ComposeConfig[] = [];
  for (const [index, source] of sources.entries()) {
    const own: LoadProblem[] = [];
    const told = checkVersion(source, version, own) ?? checkForbidden(source, own);
    const open: UnsetVariable[] | undefined = input.keepUnset ? [] : undefined;
    const replaced = input.skipInterpolation ? {} : replaceVariables(source, lookup, own, open);
    const passedOn: PassedVariable[] = [];
    const read = { ...source, ...replaced, passedOn };
    sources[index] = read;
    unset.push(...(open ?? []).map((use) => ({ ...use, file: read })));
    const schemaRefusal = checkSchema(sources[index], version, own);
    const context: SectionContext = {
      version,
      folder: input.folder,
      lookup,
      warnings: [],
      errors: [],
      passedOn,
      envFiles: input.envFiles,
    };
    configs.push(loadSections(read.value, context));
    if (!own.some((problem) => problem.kind === 'schema')) {
      own.push(...context.errors.map((error): LoadProblem => ({ ...error, file: sources[index]!, kind: 'value' })));
    }
    // Docker warns while decoding values, which is its last step, so an earlier error suppresses the warnings.
    const isRead = refusal === undefined && own.every((problem) => problem.kind === 'value');
    if (isRead) warnings.push(...portWarnings(read.value), ...context.warnings);
    refusal ??= told ?? (own[0]?.kind === 'schema' ? schemaRefusal : own[0]?.message);
    problems.push(...own.map((problem) => ({ ...problem, file: sources[index]! })));
  }
  const merged = mergeConfigs(configs.map((config, index) => ({ name: sources[index]!.name, config })));
  refusal ??= merged.refusal;
  return {
    folder: input.folder,
    config: merged.config,
    sources,
    ...(input.envFiles && { envFiles: input.envFiles }),
    layers: configs,
    problems,
    warnings,
    unset,
    ...(refusal === undefined ? {} : { refusal }),
  };
}

export const emptyConfig: ComposeConfig = {
  version: `3.${NEWEST}`,
  services: {},
  networks: {},
  volumes: {},
  secrets: {},
  configs: {},
};

function readSource(
  file: StackFile,
  { env, keepUnset, fillsPlaceholders = keepUnset }: StackInput,
  problems: LoadProblem[],
): StackSource {
  const written = file.document ?? new SourceDocument(file.text);
  const document = fillsPlaceholders ? readAsTemplate(written, env) : readAsWritten(written);
  const value = isMap(document.value) ? document.value : newMap();
  const source: StackSource = { name: file.name, document, raw: value, value, templates: [] };
  for (const { message, start, end } of document.problems) {
    problems.push({ file: source, path: [], message, kind: 'syntax', range: { start, end } });
  }
  if (document.problems.length === 0 && !isMap(document.value)) {
    problems.push({ file: source, path: [], message: 'top-level object must be a mapping', kind: 'syntax' });
  }
  return source;
}

/** Returns a file's format version. A missing version or a bare "3" means the newest. */
export function versionOf(file: YamlMap): string {
  const version = 'version' in file ? goPrint(file.version!) : '';
  return version === '' || version === '3' ? `3.${NEWEST}` : version;
}

function checkVersion(source: StackSource, version: string, problems: LoadProblem[]): string | undefined {
  const own = versionOf(source.raw);
  if (own === version) return undefined;
  const message = `version mismatched between two composefiles : ${version} and ${own}`;
  problems.push({ file: source, path: ['version'], message, kind: 'version' });
  return message;
}

function checkForbidden(source: StackSource, problems: LoadProblem[]): string | undefined {
  const found = propertiesIn(source.raw, Object.keys(forbidden));
  if (found.length === 0) return undefined;
  for (const [name, service] of Object.entries(isMap(source.raw.services) ? source.raw.services : {})) {
    for (const property of found) {
      if (!isMap(service) || !(property in service)) continue;
      const message = `${property}: ${forbidden[property]}`;
      problems.push({ file: source, path: ['services', name, property], message, kind: 'forbidden' });
    }
  }
  return 'Configuration contains forbidden properties';
}

function replaceVariables(
  source: StackSource,
  lookup: Lookup,
  problems: LoadProblem[],
  unset: UnsetVariable[] | undefined,
): Pick<StackSource, 'value' | 'templates'> {
  const errors: InterpolationError[] = [];
  const templates: Template[] = [];
  const value = interpolate(source.raw, { lookup, errors, templates, unset });
  problems.push(...errors.map((error): LoadProblem => ({ ...error, file: source, kind: 'variable' })));
  return { value, templates };
}

function checkSchema(source: StackSource, version: string, problems: LoadProblem[]): string | undefined {
  const schema = composeSchema(version);
  if (!schema) {
    const message = `unsupported Compose file version: ${version}`;
    problems.push({ file: source, path: ['version'], message, kind: 'version' });
  }
  // Validate a file of an unknown version against the newest schema.
  const errors = validate(schema ?? composeSchema(`3.${NEWEST}`)!, source.value);
  if (schema) {
    for (const error of errors) {
      problems.push({ file: source, path: error.path, message: error.text, kind: 'schema', schema: error });
    }
  }
  return firstError(errors);
}

function portWarnings(file: YamlMap): string[] {
  const services = isMap(file.services) ? Object.values(file.services) : [];
  return services.flatMap((service) => {
    const ports = isMap(service) && isList(service.ports) ? service.ports : [];
    return ports.flatMap((port) => (typeof port === 'string' && portWarning(port)) || []);
  });
}
