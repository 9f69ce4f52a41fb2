import { expect, it } from 'vitest';
import { bakeBuildArguments, readHcl, resolveBakeTarget, targetsOf } from './bake-file';

it("a bake target inherits its parent's fields, and the environment overrides variables", () => {
  const file = readHcl(
    `target "web" {
       inherits = ["base"]
       context = "./web" # its folder
       tags = ["shop/web:\${TAG}"]
     }
     target "base" { args = { V = TAG } }
     group "default" { targets = ["web"] }
     variable "TAG" { default = "1" }`,
    { TAG: '2' },
  );
  expect(targetsOf(['default'], file)).toEqual(['web']);
  expect(bakeBuildArguments(resolveBakeTarget('web', file))).toEqual([
    '--tag',
    'shop/web:2',
    '--build-arg',
    'V=2',
    './web',
  ]);
  expect(() => targetsOf(['shop'], file)).toThrow('failed to find target shop');
  expect(() => readHcl('target "x" { tags = [upper("a")] }', {})).toThrow("upper isn't simulated");
});
