const endpointKeys = (verb: string) => `Keys of --docker:

host                The engine's address
from                Take all keys from this context
ca                  File with the authority that signed the engine
cert                File with your certificate
key                 File with your private key
skip-tls-verify     Accept any certificate

For example: docker context ${verb} prod --docker host=ssh://me@manager`;

/** The help descriptions that are longer than one line, by command path. */
export const longTexts: Readonly<Record<string, string>> = {
  login: 'Store your login for a registry.\nWithout SERVER, that is Docker Hub.',
  logout: 'Forget your login for a registry.\nWithout SERVER, that is Docker Hub.',
  'container cp': `Carry files into or out of a container

A "-" in the place of your own path is a tar stream on the input or output.`,
  'context create': `Save an engine's address under a name\n\n${endpointKeys('create')}`,
  'context update': `Change a context's address or description\n\n${endpointKeys('update')}`,
  'volume rm': 'Delete volumes with their data. Delete their containers first.',
};
