import { portWarning } from '../../formats/ports';
import { composeSchema, NEWEST } from '../schema/compose-schema';
import type { SchemaError } from '../schema/validate';
import { firstError, validate } from '../schema/validate';
import { goPrint } from '../yaml/scalars';
import { SourceDocument } from '../yaml/source';
import type { Path, YamlMap } from '../yaml/values';
import { isList, isMap, newMap } from '../yaml/values';
import type { Template, UnsetVariable } from './interpolate';
import { interpolate } from './interpolate';
import { mergeConfigs } from './merge';
import { forbidden, propertiesIn } from './properties';
import type { SectionContext } from './sections';
import { loadSections } from './sections';
import type { DecodeError } from './shape';
import type { Lookup } from './template';
import { lookupIn } from './template';
import type { ComposeConfig } from './types';

/** What is read: the files are already in memory. */
export interface StackInput {
  /** In the order of the `-c` options; later ones override earlier ones. */
  readonly files: readonly StackFile[];
  /** Absolute path of the folder that relative paths are seen from: that of the first file. */
  readonly folder: string;
  /** Variables that the files may use. */
  readonly env: Readonly<Record<string, string>>;
  /** Contents of files that `env_file` names, by absolute path; undefined for one that cannot be read. */
  readonly envFiles?: ReadonlyMap<string, string | undefined>;
  /** Leaves variables as they stand (`docker stack config --skip-interpolation`). */
  readonly skipInterpolation?: boolean;
  /** Leaves open what variables without a value stand for, instead of taking them for empty: the files are only to be looked at. */
  readonly keepUnset?: boolean;
}

export interface StackFile {
  /** As it is to be named in messages. */
  readonly name: string;
  readonly text: string;
  /** The same text, when it was read already. */
  readonly document?: SourceDocument;
}

/** Why the docker command refuses a file, or one more thing that it would refuse once that is mended. */
export interface LoadProblem {
  readonly file: StackSource;
  readonly path: Path;
  /** In the docker command's words. */
  readonly message: string;
  readonly kind: 'syntax' | 'version' | 'forbidden' | 'variable' | 'schema' | 'value';
  /** Of `schema`: what does not fit. */
  readonly schema?: SchemaError;
  /** Of `syntax`: where; the document has no path there. */
  readonly range?: { readonly start: number; readonly end: number };
}

/** One file as it was read. */
export interface StackSource {
  readonly name: string;
  readonly document: SourceDocument;
  /** What it says, before variables are replaced. */
  readonly raw: YamlMap;
  /** With variables replaced, and else as it stands. */
  readonly value: YamlMap;
  /** The texts in which variables were replaced, or could have been. */
  readonly templates: readonly Template[];
}

export interface LoadedStack {
  /** Absolute path that relative paths are seen from. */
  readonly folder: string;
  /** Everything that could be read, also when the files are refused. */
  readonly config: ComposeConfig;
  readonly sources: readonly StackSource[];
  /** The contents of each source before the merge. */
  readonly layers: readonly ComposeConfig[];
  /** All that is wrong, in the order in which the docker command would come upon it. */
  readonly problems: readonly LoadProblem[];
  /** What the docker command prints instead of going on; undefined when it takes the files. */
  readonly refusal?: string;
  /** What it prints on the way. */
  readonly warnings: readonly string[];
  /** With `keepUnset`: variables that have neither a value nor a default. */
  readonly unset: readonly (UnsetVariable & { readonly file: StackSource })[];
}

/** Reads stack files with the results and refusals of `docker stack config`. Never throws. */
export function loadStack(input: StackInput): LoadedStack {
  const problems: LoadProblem[] = [];
  const warnings: string[] = [];
  const unset: (UnsetVariable & { readonly file: StackSource })[] = [];
  const sources = input.files.map((file) => readSource(file, problems));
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
    const read = { ...source, ...replaced };
    sources[index] = read;
    unset.push(...(open ?? []).map((use) => ({ ...use, file: read })));
    const schemaRefusal = checkSchema(sources[index], version, own);
    const context: SectionContext = {
      version,
      folder: input.folder,
      lookup,
      warnings: [],
      errors: [],
      envFiles: input.envFiles,
    };
    configs.push(loadSections(read.value, context));
    if (!own.some((problem) => problem.kind === 'schema')) {
      own.push(...context.errors.map((error): LoadProblem => ({ ...error, file: sources[index]!, kind: 'value' })));
    }
    // Warnings come with the values, which are read last.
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

function readSource(file: StackFile, problems: LoadProblem[]): StackSource {
  const document = file.document ?? new SourceDocument(file.text);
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

/** The version that a file is read as: the newest one when it names none, or 3 alone. */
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
  const errors: DecodeError[] = [];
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
  // A file of an unknown version is still worth reading: it is held against the newest one.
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
