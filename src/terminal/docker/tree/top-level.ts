/** The older top-level short forms, such as `docker ps`, each with the command that it stands for. */
export const shortNames = `
attach: container attach
build: image build
commit: container commit
cp: container cp
create: container create
diff: container diff
events: system events
exec: container exec
export: container export
history: image history
images: image ls
import: image import
info: system info
kill: container kill
load: image load
logs: container logs
pause: container pause
port: container port
ps: container ls
pull: image pull
push: image push
rename: container rename
restart: container restart
rm: container rm
rmi: image rm
run: container run
save: image save
start: container start
stats: container stats
stop: container stop
tag: image tag
top: container top
unpause: container unpause
update: container update
wait: container wait
`;

/** The commands that `docker --help` lists first, in order. */
export const commonCommands = [
  'run',
  'exec',
  'ps',
  'build',
  'pull',
  'push',
  'images',
  'login',
  'logout',
  'search',
  'version',
  'info',
];

/** The global flags, which come before the subcommand. `$CONFIG` in a default stands for the CLI's settings folder. */
export const globalFlags = `
  --config string | Folder with your settings and logins (default "$CONFIG")
  -c --context string | Saved engine to use, before DOCKER_HOST and the chosen one
  -D --debug | Say more about the client's work
  -H --host list | Address of the engine
  -l --log-level string | Least weight of the messages that are shown ("debug", "info", "warn", "error", "fatal") (default "info")
  --tls | Encrypt the connection
  --tlscacert string | File with the authority that signed the engine (default "$CONFIG/ca.pem")
  --tlscert string | File with your certificate (default "$CONFIG/cert.pem")
  --tlskey string | File with your private key (default "$CONFIG/key.pem")
  --tlsverify | Encrypt, and check the engine's certificate
  -v --version | Print the client's release
`;
