// The JSON schema for editors must have exactly the keys that the scenario parser accepts.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { readScenario } from './read-scenario';

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema;
  readonly anyOf?: readonly Schema[];
}
const file = path.resolve(import.meta.dirname, '../../../../media/schemas/scenario.json');
const schema = JSON.parse(fs.readFileSync(file, 'utf8')) as Schema & {
  readonly definitions: Readonly<Record<'step' | 'expectations', Schema>>;
};

/** Returns the keys that the parser lists as valid when it meets an unknown key. */
function known(text: string): string[] {
  const messages = readScenario(text).problems.map(({ message }) => message);
  const [, list = ''] = /"nonsense" is not known here: use (.*)$/m.exec(messages.join('\n')) ?? [];
  return list.split(', ').sort();
}
const keys = (of: Schema | undefined) => Object.keys(of?.properties ?? {}).sort();
const test = (step: string) => `tests: {a: {steps: [${step}]}}`;

it('the JSON schema of scenario files has exactly the keys that the parser accepts', () => {
  const { properties = {}, definitions } = schema;
  const step = definitions.step.properties!;
  expect(known('nonsense: 1')).toEqual(keys(schema));
  expect(known('cluster: {nonsense: 1}')).toEqual(keys(properties.cluster));
  expect(known('tests: {a: {nonsense: 1}}')).toEqual(keys(properties.tests!.additionalProperties));
  expect(known(test('{nonsense: 1}'))).toEqual(keys(definitions.step));
  expect(known(test('{expect: {nonsense: 1}}'))).toEqual(keys(definitions.expectations.anyOf![0]));
  expect(known(test('{update: {nonsense: 1}}'))).toEqual(keys(step.update));
  expect(known(test('{deploy: {nonsense: 1}}'))).toEqual(keys(step.deploy!.anyOf![1]));
  expect(known(test('{cut: {nonsense: 1}}'))).toEqual(keys(step.cut!.anyOf!.at(-1)));
});
