// Tests for the machine's build tools, which create the files that a Dockerfile copies.
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { runScript } from '../../program/sh/testing/run';

let cwd: string;
beforeEach(() => {
  cwd = folderWith({});
});

it('npm on the machine writes the files that `npm ci` needs in an image build', async () => {
  const { out } = await runScript(
    cwd,
    `npm init -y | head -1 | grep -c package.json; npm install express@4 > /dev/null; npm i -D jest > /dev/null
    jq -c '[.main, .dependencies, .devDependencies]' package.json
    echo "require('express')().get('/', (_, answer) => answer.send('hi')).listen(80)" > index.js
    printf 'FROM node\\nCOPY package*.json index.js ./\\nRUN npm ci\\nCMD ["node", "index.js"]\\n' > Dockerfile
    docker build -q -t app . > /dev/null; docker run -d -p 8000:80 app > /dev/null; sleep 2; curl -s localhost:8000
    npm run build 2> /dev/null || echo " $?"`,
  );
  expect(out).toBe('1\n["index.js",{"express":"4"},{"jest":"latest"}]\nhi 1\n');
});

it('Go and Java programs built on the machine run in an image that copies them', async () => {
  const { out } = await runScript(
    cwd,
    `go mod init example.com/app 2>&1
    printf 'package main\\nimport "fmt"\\nfunc main() { fmt.Println("of Go") }\\n' > main.go; go build -o app
    printf 'class Main { public static void main(String[] words) { System.out.println("of Java"); } }\\n' > Main.java; javac Main.java
    printf 'FROM scratch\\nCOPY app /\\nCMD ["/app"]\\n' | docker build -q -t go -f - . > /dev/null
    printf 'FROM openjdk\\nCOPY Main.class .\\nCMD ["java", "Main"]\\n' | docker build -q -t java -f - . > /dev/null
    docker run go; docker run java
    mvn package 2> /dev/null || echo "no sources: $?"
    python3 -m venv env && . env/bin/activate && pip install flask && basename "$VIRTUAL_ENV"; deactivate`,
  );
  expect(out).toBe('go: creating new go.mod: module example.com/app\nof Go\nof Java\nno sources: 1\nenv\n');
});

it('Tomcat starts with no applications, and serves those copied into webapps', async () => {
  const { out } = await runScript(
    cwd,
    `docker run -d --name cat1 -p 8080:8080 tomcat:9 > /dev/null 2>&1; sleep 3
    curl -s -o /dev/null -w '%{http_code}\\n' localhost:8080; docker exec cat1 sh -c 'cp -r webapps.dist/* webapps/'
    curl -s localhost:8080 | grep -c Congratulations
    mkdir app; echo hi > app/index.html; docker cp app cat1:/usr/local/tomcat/webapps/shop; curl -sL localhost:8080/shop`,
  );
  expect(out).toBe('404\n1\nhi\n');
});

it("Gradle and a project's mvnw wrapper build a jar for each Java or Kotlin module", async () => {
  const { out } = await runScript(
    cwd,
    `mkdir -p shop/src/main/java api/src/main/kotlin; echo 'class Shop {}' > shop/src/main/java/Shop.java; touch mvnw; chmod +x mvnw
    printf "include 'shop'\\ninclude(':api')\\n" > settings.gradle; echo "allprojects {
      version = '1.0' }" > build.gradle
    gradle clean > /dev/null && gradle build | tail -1; ls */build/libs/*; rm -r */build
    echo '<project><modules><module>shop</module><module>api</module></modules></project>' > pom.xml
    for name in shop api; do echo "<project><artifactId>$name</artifactId><version>2</version></project>" > $name/pom.xml; done
    ./mvnw clean package; ./mvnw spring-boot:run 2> /dev/null || echo "starts: $?"; ls */target/*; rm api/target/*; (cd shop; ../mvnw -f ../api/pom.xml install -q > /dev/null); ls api/target
    printf 'FROM openjdk\\nCOPY api/target/api-2.jar app.jar\\nEXPOSE 80\\nCMD ["java", "-jar", "app.jar"]\\n' > Dockerfile
    docker build -q -t api . > /dev/null; docker run -d -p 80:80 api > /dev/null; sleep 3; curl -so /dev/null -w '%{http_code}\\n' localhost`,
  );
  expect(out).toBe(
    'BUILD SUCCESSFUL\napi/build/libs/api-1.0.jar\nshop/build/libs/shop-1.0.jar\n' +
      '[INFO] BUILD SUCCESS\nstarts: 1\napi/target/api-2.jar\nshop/target/shop-2.jar\napi-2.jar\n200\n',
  );
});

it("build tools never overwrite the user's real files, but the script sees their output", async () => {
  const real = {
    'package.json': '{"scripts": {"build": "vite build"}}',
    'package-lock.json': 'real',
    'yarn.lock': 'real',
    'index.html': 'new\n',
    'dist/index.html': 'real',
    'main.go': 'package main\nfunc main() {}\n',
    app: 'real',
    'venv/bin/activate': 'real',
    swap: 'real',
  };
  for (const [name, text] of Object.entries(real)) {
    fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    fs.writeFileSync(path.join(cwd, name), text);
  }
  const { out, err } = await runScript(
    cwd,
    `{ npm ci; yarn; npm install express; npm run build; go build -o app; python3 -m venv venv; fallocate -l 1G swap; } > /dev/null
    printf 'FROM alpine\\nCOPY dist app package.json /\\n' | docker build -q -t made -f - . > /dev/null
    docker run made sh -c 'cat index.html; grep -c express package.json; grep -cx real app'`,
  );
  expect(out).toBe('new\n1\n0\n');
  expect(err).toContain('/dist/index.html stays as it is');
  const after = Object.keys(real).map((name) => [name, fs.readFileSync(path.join(cwd, name), 'utf8')]);
  expect(Object.fromEntries(after)).toEqual(real);
});
