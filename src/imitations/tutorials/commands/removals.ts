import { dockerLinePattern, matchableLine } from '../../../terminal/shell/docker-lines';

const removal = new RegExp(
  `${dockerLinePattern} (?:(?:config|container|image|network|node|secret|service|stack|volume) )?(?:down|remove|rmi?) |^docker-machine rm `,
);

/** Returns true if a command removes the objects that it names. The targets of such a command are never guessed. */
export const isRemoval = (argv: readonly string[]): boolean => removal.test(matchableLine(argv));
