// Tests Java programs that a Dockerfile builds.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

function write(name: string, text: string): void {
  const file = path.join(cwd, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, text);
}

it('Spring controllers serve requests, both from a jar and from its extracted classes', async () => {
  write(
    'shop/pom.xml',
    '<project><parent><version>3.2.0</version></parent><artifactId>shop</artifactId><dependencies>spring-boot-starter-actuator</dependencies></project>',
  );
  write('shop/src/main/resources/application.yml', 'server:\n  port: 9000\nshop:\n  name: corner\n');
  write(
    'shop/src/main/java/com/shop/Shop.java',
    `package com.shop;
@SpringBootApplication
public class Shop {
  public static void main(String[] args) { SpringApplication.run(Shop.class, args); }
}
record Item(long id, String name) {}
record Kinds(double price, Set<String> names, String text) {}`,
  );
  write(
    'shop/src/main/java/com/shop/Items.java',
    `package com.shop;
import java.util.*;
@RestController
@RequestMapping("/items")
public class Items {
  private static final Logger log = LoggerFactory.getLogger(Items.class);
  private final Map<Long, Item> items = new TreeMap<>();
  private final Store store;
  @Value("\${shop.name}") private String name;
  public Items(Store store) { this.store = store; }
  @GetMapping public List<Item> all(@RequestParam(defaultValue = "5") int most) {
    log.info("at most {}", most);
    return items.values().stream().filter(item -> item.id() < most).toList();
  }
  @PostMapping @ResponseStatus(HttpStatus.CREATED) public Item add(@RequestBody Item item) {
    items.put(item.id(), item);
    return item;
  }
  @GetMapping("/{id}") public ResponseEntity<Item> one(@PathVariable Long id) {
    if (!items.containsKey(id)) return ResponseEntity.notFound().build();
    return ResponseEntity.ok(items.get(id));
  }
  @GetMapping("/kinds") public Kinds kinds() {
    Set<String> kinds = new HashSet<>(List.of("fruit"));
    kinds.add("fruit");
    return new Kinds(2.0, kinds, String.valueOf(new Item(1, "one")));
  }
  @GetMapping("/name") public String name() { return store.greet(name) + 7 / 2; }
}
interface Store { String greet(String name); }
@Service
class CornerStore implements Store {
  @Override public String greet(String name) { return String.format("%s has %03d: ", name, 7); }
}`,
  );
  write(
    'shop/Dockerfile',
    `FROM maven:3-eclipse-temurin-21 AS build
WORKDIR /shop
COPY . .
RUN mvn -q clean package && mkdir all && (cd all; jar -xf ../target/shop-3.2.0.jar)
FROM eclipse-temurin:21-jre AS classes
COPY --from=build /shop/all/BOOT-INF/classes /app
CMD ["java", "-cp", "app:app/lib/*", "com.shop.Shop"]
FROM eclipse-temurin:21-jre
COPY --from=build /shop/target/*.jar /shop.jar
ENTRYPOINT ["java", "-jar", "/shop.jar"]`,
  );
  const { out } =
    await run(`docker build -q -t shop shop >/dev/null; docker build -q --target classes -t classes shop >/dev/null
    docker run -d --name shop -p 9000:9000 shop >/dev/null; docker run -d -p 9001:9000 classes >/dev/null
    docker run -d -p 9002:80 -e SERVER_SERVLET_CONTEXT_PATH=/v1 shop --server.port=80 >/dev/null; sleep 5
    items=localhost:9000/items
    curl -s $items/name; echo; curl -s localhost:9001/items/name; echo; curl -s localhost:9002/v1/items/name; echo
    curl -s $items -H 'content-type: application/json' -d '{"id":2,"name":"two"}' -w ' %{http_code}\\n'
    curl -s $items/kinds; curl -s "$items?most=x" | jq -c .status; curl -s localhost:9000/actuator/health; echo
    curl -s "$items?most=3"; curl -s "$items?most=1"; curl -s $items/2; curl -s $items/3 -w '%{http_code}\\n'
    docker logs shop | grep -o 'com.shop.Items.*'`);
  expect(out.split('\n').map((line) => line.replace(/ +/g, ' '))).toEqual([
    'corner has 007: 3',
    'corner has 007: 3',
    'corner has 007: 3',
    '{"id":2,"name":"two"} 201',
    '{"price":2.0,"names":["fruit"],"text":"Item[id=1, name=one]"}400',
    '{"status":"UP"}',
    '[{"id":2,"name":"two"}][]{"id":2,"name":"two"}404',
    'com.shop.Items : at most 3',
    'com.shop.Items : at most 1',
    '',
  ]);
});

it("the JDK's built-in HTTP server and Spark serve requests", async () => {
  write(
    'plain/Main.java',
    `import com.sun.net.httpserver.*;
import java.io.*;
import java.net.InetSocketAddress;
public class Main {
  static int count = 0;
  public static void main(String[] args) throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress(8000), 0);
    server.createContext("/", new Counter());
    server.start();
    System.out.println("started");
  }
  static class Counter implements HttpHandler {
    @Override public void handle(HttpExchange exchange) throws IOException {
      String text = "asked " + (++count) + "\\n";
      exchange.sendResponseHeaders(200, text.length());
      try (OutputStream out = exchange.getResponseBody()) { out.write(text.getBytes()); }
    }
  }
}`,
  );
  write(
    'plain/Hello.java',
    `import static spark.Spark.*;
public class Hello {
  public static void main(String[] args) { port(80); get("/hello/:name", (request, response) -> "Hello " + request.params(":name")); }
}`,
  );
  write('plain/Dockerfile', 'FROM openjdk:21\nWORKDIR /app\nCOPY . .\nRUN javac *.java\nCMD ["java", "Main"]');
  const { out } = await run(`docker build -q -t plain plain >/dev/null
    docker run -d --name plain -p 8000:8000 plain >/dev/null; docker run -d -p 8001:80 plain java Hello >/dev/null; sleep 3
    curl -s localhost:8000; curl -s localhost:8000/more; docker logs plain; curl -s localhost:8001/hello/you`);
  expect(out).toBe('asked 1\nasked 2\nstarted\nHello you');
});

it("pages protected by Spring Security say that they aren't simulated, except for the health page", async () => {
  write('safe/build.gradle', "implementation 'spring-boot-starter-security', 'spring-boot-starter-actuator'");
  write(
    'safe/src/main/java/Safe.java',
    `@SpringBootApplication @RestController
public class Safe {
  public static void main(String[] args) { SpringApplication.run(Safe.class, args); }
  @GetMapping("/") public String home() { return "secret"; }
}`,
  );
  write('safe/Dockerfile', 'FROM gradle\nWORKDIR /app\nCOPY . .\nCMD ["gradle", "bootRun"]\n');
  const { out } =
    await run(`docker build -q -t safe safe > /dev/null; docker run -d -p 80:8080 safe > /dev/null; sleep 9
    curl -s localhost | grep -o 'pages of safe'; curl -s localhost/actuator/health`);
  expect(out).toBe('pages of safe\n{"status":"UP"}');
});
