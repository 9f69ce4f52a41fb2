type Value = string | number | boolean | null | readonly Value[] | { readonly [name: string]: Value };
type Fields = Readonly<Record<string, Value>>;

/** The targets and groups in a file of `docker buildx bake`, by name. */
export interface BakeFile {
  readonly targets: Readonly<Record<string, Fields>>;
  readonly groups: Readonly<Record<string, Fields>>;
}

const pattern =
  /\s+|(?:#|\/\/)[^\n]*|\/\*[\s\S]*?\*\/|(?<text>"(?:[^"\\]|\\.)*")|(?<number>-?\d+(?:\.\d+)?)|(?<word>[A-Za-z_][\w-]*)|(?<sign>[^\s])/gy;

const constants: Readonly<Record<string, Value>> = { true: true, false: false, null: null };

/**
 * Parses the subset of HCL that bake files use: blocks, lists, maps, and strings with variables. Throws on function
 * calls.
 */
class Reader {
  readonly #tokens: readonly string[];
  #next = 0;

  constructor(
    source: string,
    private readonly variables: Map<string, Value>,
  ) {
    this.#tokens = [...source.matchAll(pattern)].flatMap(({ groups }) =>
      Object.values(groups ?? {}).filter((one) => one !== undefined),
    );
  }

  get atEnd(): boolean {
    return this.#next >= this.#tokens.length;
  }

  take(sign: string): boolean {
    if (this.#tokens[this.#next] !== sign) return false;
    this.#next++;
    return true;
  }

  word(): string {
    const token = this.#tokens[this.#next++] ?? '';
    return token.startsWith('"') ? String(JSON.parse(token)) : token;
  }

  #variable(name: string): Value {
    const value = this.variables.get(name);
    if (value === undefined) throw new Error(`Unknown variable: there is no variable named "${name}"`);
    return value;
  }

  value(): Value {
    if (this.take('[')) {
      const values: Value[] = [];
      while (!this.take(']')) {
        values.push(this.value());
        this.take(',');
      }
      return values;
    }
    if (this.take('{')) return this.fields();
    const token = this.#tokens[this.#next++] ?? '';
    if (token.startsWith('"'))
      return String(JSON.parse(token)).replace(/\$\{\s*([^}]*?)\s*\}/g, (_, name: string) =>
        String(this.#variable(name)),
      );
    if (/^-?\d/.test(token)) return Number(token);
    if (Object.hasOwn(constants, token)) return constants[token]!;
    if (this.#tokens[this.#next] === '(') throw new Error(`the function ${token} isn't simulated in bake files`);
    return this.#variable(token);
  }

  /** Parses `name = value` lines up to the closing brace. */
  fields(): Fields {
    const fields: Record<string, Value> = {};
    while (!this.take('}')) {
      if (this.atEnd) throw new Error('a closing bracket is missing');
      const name = this.word();
      if (!this.take('=')) this.take(':');
      fields[name] = this.value();
      this.take(',');
    }
    return fields;
  }
}

/** Parses `docker-bake.hcl`. Environment variables override the defaults of its variables. */
export function readHcl(source: string, env: Readonly<Record<string, string>>): BakeFile {
  const variables = new Map<string, Value>();
  const blocks: Record<'target' | 'group', Record<string, Fields>> = { target: {}, group: {} };
  // Two passes, because a variable may be declared below its first use.
  for (const isFirst of [true, false]) {
    const reader = new Reader(isFirst ? onlyVariables(source) : source, variables);
    while (!reader.atEnd) {
      const kind = reader.word();
      const name = reader.word();
      if (!reader.take('{')) throw new Error(`${kind}: this part of bake files isn't simulated`);
      const fields = reader.fields();
      if (kind === 'variable') variables.set(name, env[name] ?? fields.default ?? '');
      else if (kind === 'target' || kind === 'group') blocks[kind][name] = fields;
      else throw new Error(`${kind}: this part of bake files isn't simulated`);
    }
  }
  return { targets: blocks.target, groups: blocks.group };
}

const onlyVariables = (source: string): string =>
  (source.match(/^\s*variable\s+"[^"]*"\s*\{[^}]*\}/gm) ?? []).join('\n');

/** Resolves names of targets and groups to a list of target names. Throws on an unknown name. */
export function targetsOf(names: readonly string[], { targets, groups }: BakeFile): readonly string[] {
  const found = names.flatMap((name): readonly string[] => {
    const inside = groups[name]?.targets;
    if (Array.isArray(inside)) return targetsOf(inside.map(String), { targets, groups });
    if (!targets[name]) throw new Error(`failed to find target ${name}`);
    return [name];
  });
  return [...new Set(found)];
}

/** Returns a target's fields, merged with those of the targets that it inherits from. */
export function resolveBakeTarget(name: string, file: BakeFile): Fields {
  const own = file.targets[name] ?? {};
  const parents = Array.isArray(own.inherits) ? own.inherits.map((one) => resolveBakeTarget(String(one), file)) : [];
  const all = [...parents, own];
  const args = Object.assign({}, ...all.map((one) => one.args)) as Fields;
  const { inherits: _, ...whole } = Object.assign({}, ...all, { args }) as Record<string, Value>;
  return whole;
}

/** Returns the arguments of `docker buildx build` for a bake target. */
export function bakeBuildArguments(target: Fields): readonly string[] {
  const list = (name: string) => (Array.isArray(target[name]) ? (target[name] as readonly Value[]).map(String) : []);
  const pairs = (name: string) =>
    Object.entries((target[name] ?? {}) as Fields).map(([key, value]) => `${key}=${value}`);
  const context = String(target.context ?? '.');
  const dockerfile = target.dockerfile === undefined ? undefined : `${context.replace(/\/$/, '')}/${target.dockerfile}`;
  return [
    ...(dockerfile === undefined ? [] : ['--file', dockerfile]),
    ...list('tags').flatMap((tag) => ['--tag', tag]),
    ...pairs('args').flatMap((one) => ['--build-arg', one]),
    ...pairs('labels').flatMap((one) => ['--label', one]),
    ...list('platforms').flatMap((one) => ['--platform', one]),
    ...list('output').flatMap((one) => ['--output', one]),
    ...(target.target === undefined ? [] : ['--target', String(target.target)]),
    ...(target['no-cache'] === true ? ['--no-cache'] : []),
    context,
  ];
}
