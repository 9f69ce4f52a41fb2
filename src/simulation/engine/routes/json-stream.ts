import type { EngineRequest } from '../http';

const streamTypes = ['application/jsonl', 'application/x-ndjson', 'application/json-seq'];

/** Returns the JSON stream type with the highest weight in the Accept header, or undefined if none is named. */
export function acceptedStreamType({ headers }: EngineRequest): string | undefined {
  const asked = (headers?.accept ?? '').split(',').map((range) => {
    const [type = '', ...parameters] = range.split(';').map((part) => part.trim());
    const weight = parameters.find((parameter) => parameter.startsWith('q='))?.slice(2);
    return { type, weight: weight === undefined ? 1 : Number(weight) || 0 };
  });
  const weightOf = (type: string) =>
    Math.max(0, ...asked.filter((range) => range.type === type).map((range) => range.weight));
  const best = Math.max(...streamTypes.map(weightOf));
  return best > 0 ? streamTypes.find((type) => weightOf(type) === best) : undefined;
}

export function encodeStreamValue(value: unknown, type: string): string {
  return `${type === 'application/json-seq' ? '\x1e' : ''}${JSON.stringify(value)}\n`;
}
