# Each line runs as one command. The expected output is in expected.txt.
docker compose --progress quiet up -d
docker compose up -d
docker compose ps
docker compose ps -q | wc -l
docker compose ls
docker compose images
docker compose logs
docker compose logs --no-log-prefix web
docker compose exec -T db sh -c 'echo inside; exit 4'
docker compose run --rm job
docker compose run --rm job sh -c 'echo $GREETING'
docker compose up job
docker compose up --exit-code-from job job
docker compose stop web
docker compose ps -a --format '{{.Name}} {{.State}} {{.ExitCode}}'
docker compose start
docker compose restart db
docker compose up -d --scale web=2
docker compose up -d --force-recreate --no-deps web
docker compose pause web
docker compose unpause web
docker compose kill web
docker compose rm -f
docker compose config --services
docker compose config --images
docker compose cp db:/etc/hostname - | wc -l
docker compose port web 80
docker compose up nosuch
docker compose --profile once down -v
docker compose ps
docker compose nosuch | tail -1
docker compose logs --index 1
docker compose watch
