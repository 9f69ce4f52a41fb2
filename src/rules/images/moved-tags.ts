import type { Cause } from '../cause';

export const movedTags: Cause = {
  code: 'moved-tags',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'A tag may point to a newer image',
    what: 'A deployment looks up each tag again, and replaces the tasks if the tag points to another image. The plan has no answer from the registry about these tags.',
    fix: 'Plan against the running swarm with `--context` or `--host`, or pin each image to its digest.',
  },
};
