import type { Cause } from '../cause';
import { imageMissing } from './image-missing';

export const goneImage: Cause = {
  code: 'gone-image',
  isCaseOf: imageMissing,
  isAboutFile: true,
  page: {
    title: 'The registry no longer has this image',
    what: 'Nodes that don’t have the image reject the tasks with "No such image". Nodes that already have the image keep running the tasks.',
    rule: 'Since September 2025, `bitnami` on Docker Hub has only the newest images. Images with a version tag are in `bitnamilegacy`, and get no updates.',
    fix: 'Use the image from its new repository, and plan to switch to an image that is still maintained.',
    example: 'image: bitnamilegacy/redis:7.4',
  },
};
