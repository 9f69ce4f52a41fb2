import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { findFileStep } from '../../problems/fix';
import { baseFileOf } from '../../stack/checks/base-file';
import { readCluster } from '../../stack/checks/cluster/read-cluster';
import type { FileProblem } from '../../stack/checks/file-problem';
import { readDotEnv } from '../../stack/compose/dotenv';
import type { StackFile } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { lookupIn } from '../../stack/compose/template';
import { applyEdits } from '../../stack/fixes/text-edits';
import { pageText } from '../page';
import type { StackToCheck } from './check';
import { checkStacks } from './check';
import { loadExamples } from './testing/all-examples';
import type { Example } from './testing/example';

const env = { HOME: '/home/me', SET: 'value' };
const load = (...files: StackFile[]) => loadStack({ files, folder: '/stack', env, keepUnset: true });

async function check(text: string, { base, cluster, dotEnv, files = {}, engine }: Partial<Example>) {
  const file = { name: 'stack.prod.yml', text };
  const baseFile = base && (await baseFileOf(load(file), file.name, async () => base));
  const stack: StackToCheck = {
    stack: baseFile ? load(baseFile, file) : load(file),
    isBaseAssumed: Boolean(baseFile),
    ...(dotEnv !== undefined && { dotEnv: readDotEnv(dotEnv, lookupIn(env)) }),
  };

  return checkStacks([stack], {
    contents: new Map(Object.entries(files)),
    absentMounts: new Set(Object.keys(files).filter((path) => files[path] === null)),
    ...(engine && { engine }),
    ...(cluster !== undefined && { cluster: readCluster(cluster) }),
  });
}

for (const [cause, examples] of await loadExamples()) {
  if (!cause.inFiles && !cause.inRefusedFiles && examples.length === 0) continue;

  const { code } = cause;
  const isOfCause = (problem: FileProblem) => problem.code === code;

  it(`check reports ${code} only for the faulty file: ${cause.page.title}`, async () => {
    expect(examples, `${cause.code}.examples.ts`).not.toEqual([]);
    expect(pageText(code)).toContain(code);

    for (const example of examples) {
      const { bad, marks, fine, base, cluster } = example;
      const found = await check(bad, example);
      expect(found.filter(isOfCause).map(({ range }) => bad.slice(range.start, range.end))).toContain(marks);
      for (const { message } of found) expect(english(message)).not.toMatch(/\{\d\}|undefined/);

      expect((await check(fine, example)).filter(isOfCause)).toEqual([]);
      expect((await check(fine, { base, cluster })).filter(({ level }) => level === 'failure')).toEqual([]);
    }
  });

  it(`the first fix of ${code} repairs the faulty file, and brings no other problem`, async () => {
    for (const example of examples) {
      const { bad, marks, fine, repairs, reveals = [] } = example;
      const before = await check(bad, example);
      const problem = before.find((one) => isOfCause(one) && bad.slice(one.range.start, one.range.end) === marks);
      expect(problem, bad).toBeDefined();
      const step = problem?.fixes[0] && findFileStep(problem.fixes[0]);
      if (repairs) expect(applyEdits(bad, step?.edits ?? [])).toBe(fine);
      if (!step) continue;

      const after =
        step.file === 'stack.prod.yml'
          ? await check(applyEdits(bad, step.edits), example)
          : await check(bad, { ...example, base: applyEdits(example.base ?? '', step.edits) });
      const known = before.map((one) => one.code);
      expect(after.filter(isOfCause).length, bad).toBeLessThan(before.filter(isOfCause).length);
      const added = after.filter((one) => one.level !== 'note' && !known.includes(one.code));
      expect(
        added.map((one) => one.code),
        bad,
      ).toEqual([reveals].flat());
    }
  });
}
