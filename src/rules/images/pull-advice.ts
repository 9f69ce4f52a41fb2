import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import type { Advice } from '../../observation/fixes';
import type { PullError } from './image-missing';

/** Returns the short reason and the fix for a pull whose cause the registry has told. */
export function pullAdvice(
  error: Exclude<PullError, 'image'>,
  nodes: string,
  service: string,
): Advice & { reason: Message } {
  switch (error) {
    case 'login':
      return {
        reason: say('the registry refuses the pull'),
        fix: say(
          "Run docker login, and deploy again with --with-registry-auth. If you did, check the image's name, and that the login may read it.",
        ),
      };
    case 'stored-login':
      return {
        reason: say('the registry refuses its stored login'),
        fix: say(
          'The nodes use the login that {0} stored at its last deployment with --with-registry-auth, and it has probably expired. Run docker login with a token that lasts, and then replace the stored login.',
          service,
        ),
        command: `docker service update --with-registry-auth ${quoteIfNeeded(service)}`,
      };
    case 'limit':
      return {
        reason: say('the registry limits pulls'),
        fix: say(
          'Wait until the limit resets. For a higher limit, run docker login and deploy with --with-registry-auth.',
        ),
      };
    case 'unreachable':
      return {
        reason: say("{0} can't reach the registry", nodes),
        fix: say(
          'Check that the registry runs, that {0} can resolve and reach it, and that its certificate is trusted there.',
          nodes,
        ),
      };
  }
}
