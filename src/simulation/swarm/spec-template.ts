import type { TemplateFunction } from '../../formats/template';
import { GoNil, GoStruct, Template, valueOfMissing } from '../../formats/template';

/** The values that a task's templates can refer to (ORCH-121). */
export interface TemplateValues {
  readonly service: {
    readonly id: string;
    readonly name: string;
    readonly labels: Readonly<Record<string, string>> | undefined;
  };
  readonly node: {
    readonly id: string;
    readonly hostname: string;
    readonly architecture: string;
    readonly os: string;
  };
  readonly task: { readonly id: string; readonly name: string; readonly slot: string };
}

/**
 * The template functions `secret`, `config` and `env`, for the contents of secrets and configs. Each returns undefined
 * for an unknown name.
 */
export type PayloadFunctions = Readonly<Record<string, (name: string) => string | undefined>>;

/** SwarmKit's `join` template function, which takes the separator first. */
const join: TemplateFunction = {
  parameters: [],
  more: true,
  moreOf: 'string',
  run: (...texts) => {
    if (texts.length === 0) throw new Error('runtime error: slice bounds out of range [1:0]');
    return texts.slice(1).join(texts[0] as string);
  },
};

/**
 * Expands a template in a service's spec or, with `functions`, in a secret or config. Throws the errors of Go's
 * template package, including Go's type names.
 */
export function expandTemplate(text: string, values: TemplateValues, functions?: PayloadFunctions): string {
  if (!text.includes('{{')) return text;
  const template = new Template(text, {
    name: 'expansion',
    missing: 'error',
    withoutDocker: true,
    functions: { join, ...payloadFunctions(functions ?? {}) },
  });
  return template.execute(contextOf(values, functions ? '*template.PayloadContext' : '*template.Context'));
}

function payloadFunctions(functions: PayloadFunctions): Record<string, TemplateFunction> {
  return Object.fromEntries(
    Object.entries(functions).map(([name, run]): [string, TemplateFunction] => [
      name,
      {
        parameters: ['string'],
        more: false,
        run: (wanted) => {
          const value = run(wanted as string);
          if (value === undefined) throw new Error(`${name} target ${wanted} not found`);
          return value;
        },
      },
    ]),
  );
}

function contextOf({ service, node, task }: TemplateValues, typeName: string): GoStruct {
  const labels = service.labels ? { ...service.labels, [valueOfMissing]: '' } : new GoNil('map[string]string');
  const platform = struct('template.Platform', { Architecture: node.architecture, OS: node.os });
  return struct(typeName, {
    Service: struct('struct { ID string; Name string; Labels map[string]string }', {
      ID: service.id,
      Name: service.name,
      Labels: labels,
    }),
    Node: struct('struct { ID string; Hostname string; Platform template.Platform }', {
      ID: node.id,
      Hostname: node.hostname,
      Platform: platform,
    }),
    Task: struct('struct { ID string; Name string; Slot string }', { ID: task.id, Name: task.name, Slot: task.slot }),
  });
}

function struct(typeName: string, fields: Readonly<Record<string, unknown>>): GoStruct {
  const named = Object.keys(fields).map((name) => ({ name, json: name, optional: false, embedded: false }));
  return new GoStruct(typeName, named, Object.values(fields));
}
