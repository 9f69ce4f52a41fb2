/** Matches the docker commands that take existing objects of each kind as arguments. */
export const commandsByKind = {
  service: /^docker service (?:inspect|logs|ps|remove|rm|rollback|scale|update) /,
  node: /^docker node (?:demote|inspect|promote|ps|remove|rm|update) /,
  container:
    /^docker (?:container )?(?:attach|commit|cp|diff|exec|export|inspect|kill|logs|pause|port|rename|restart|rm|start|stats|stop|top|unpause|update|wait) /,
  network: /^docker network (?:inspect|remove|rm) /,
  stack: /^docker stack (?:ps|remove|rm|services) /,
  secret: /^docker secret (?:inspect|remove|rm) /,
  config: /^docker config (?:inspect|remove|rm) /,
  volume: /^docker volume (?:inspect|remove|rm) /,
};
export type Kind = keyof typeof commandsByKind;
const kinds = Object.keys(commandsByKind) as Kind[];

/** Returns the kind of object that a command line takes as arguments, or undefined for other commands. */
export const kindOfCommand = (line: string): Kind | undefined => kinds.find((kind) => commandsByKind[kind].test(line));
