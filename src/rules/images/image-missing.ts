import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const imageMissing: Cause = {
  code: 'image-missing',
  page: {
    title: 'A node can’t pull an image',
    what: 'A node rejects tasks because it can’t get their image. Since Docker 29.7, the task has the registry’s own error. Earlier engines report "No such image" for a wrong name, for a missing login and for an unreachable registry alike.',
    sample: "The image registry.example.com/web:2 of shop_web can't be pulled on node-2.",
    fix: 'Check the name and the tag of the image. For a private image, run `docker login` and deploy with `--with-registry-auth`. Running `docker pull IMAGE` on the node shows the real error.',
    manual: 'doctor.md#findings',
  },
};

export function describeImageMissing(image: string, service: string, nodes: string): Description {
  return {
    code: imageMissing.code,
    message: say("The image {0} of {1} can't be pulled on {2}.", image, service, nodes),
    fix: say(
      'Check the name and the tag of the image. For a private registry, log in and deploy with --with-registry-auth.',
    ),
  };
}
