import { describe, expect, it } from 'vitest';
import { withNetwork } from './spec';

describe('adding a network to a service', () => {
  it("adding a network keeps a service's existing ones, also those in the deprecated Networks field", () => {
    const spec = { Name: 'web', TaskTemplate: { ForceUpdate: 1, Networks: [{ Target: 'a', Aliases: ['www'] }] } };
    expect(withNetwork(spec, 'b').TaskTemplate).toEqual({
      ForceUpdate: 1,
      Networks: [{ Target: 'a', Aliases: ['www'] }, { Target: 'b' }],
    });
    expect(withNetwork({ Name: 'web', TaskTemplate: {} }, 'b').TaskTemplate.Networks).toEqual([{ Target: 'b' }]);
    const old = withNetwork({ Name: 'web', TaskTemplate: {}, Networks: [{ Target: 'a' }] }, 'b');
    expect(old.TaskTemplate.Networks).toEqual([{ Target: 'a' }, { Target: 'b' }]);
    expect(old.Networks).toBeUndefined();
  });
});
