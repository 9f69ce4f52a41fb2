// Tests Go programs that a Dockerfile builds.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();
fs.mkdirSync(path.join(cwd, 'store'));

const write = (name: string, text: string) => fs.writeFileSync(path.join(cwd, name), text);

it('a Go web server uses its own packages, structs and methods, and runs goroutines in the background', async () => {
  write('go.mod', 'module example.com/shop\n');
  write(
    'store/store.go',
    `package store
import "sync"
type Item struct {
	ID   int    \`json:"id"\`
	Name string \`json:"name,omitempty"\`
}
func (i Item) String() string { return "item " + i.Name }
var (
	mu    sync.Mutex
	items = []Item{{1, "one"}, {ID: 2}}
)
func Add(item Item) []Item {
	mu.Lock()
	defer mu.Unlock()
	items = append(items, item)
	return items
}`,
  );
  write(
    'main.go',
    `package main
import (
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
	"time"
	"example.com/shop/store"
)
func add(w http.ResponseWriter, r *http.Request) {
	var item store.Item
	if err := json.NewDecoder(r.Body).Decode(&item); err != nil {
		http.Error(w, "no item", http.StatusBadRequest)
		return
	}
	json.NewEncoder(w).Encode(map[string]interface{}{"items": store.Add(item)[1:], "first": item.ID / 2})
}
func main() {
	port, ok := os.LookupEnv("PORT")
	if !ok {
		port = "8080"
	}
	ticks := make(chan int)
	go func() {
		for i := 0; ; i++ {
			time.Sleep(10 * time.Second)
			ticks <- i
		}
	}()
	go func() {
		for i := range ticks {
			switch {
			case i%2 == 0:
				fmt.Printf("%03d %v|%-4s|\\n", i, store.Item{Name: "x"}, "a")
			default:
				fmt.Println("odd", i, []string{"b"}, map[string]int{"z": 1, "c": 2})
			}
		}
	}()
	http.HandleFunc("POST /items", add)
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		host, _ := os.Hostname()
		fmt.Fprintf(w, "%s at %s\\n", r.URL.Path, host)
	})
	log.Fatal(http.ListenAndServe(":"+port, nil))
}`,
  );
  write(
    'Dockerfile',
    `FROM golang:1.22 AS build
COPY . /src
WORKDIR /src
RUN CGO_ENABLED=0 go build -o /out/shop .
FROM scratch
COPY --from=build /out/shop /shop
ENTRYPOINT ["/shop"]`,
  );
  const { out } =
    await run(`docker build -q -t shop . > /dev/null; docker run -d --name shop -h here -e PORT=80 -p 8000:80 shop > /dev/null; sleep 1
    curl -s localhost:8000/a; curl -s -d '{"id": 5, "Name": "<b>"}' localhost:8000/items; curl -s -d x localhost:8000/items; sleep 20; docker logs shop`);
  expect(out).toBe(
    '/a at here\n{"first":2,"items":[{"id":2},{"id":5,"name":"\\u003cb\\u003e"}]}\nno item\n' +
      '000 item x|a   |\nodd 1 [b] map[c:2 z:1]\n',
  );
});

it('a gin server counts in Redis, and serves a placeholder page if it calls an unsimulated package', async () => {
  write(
    'main.go',
    `package main
import (
	"context"
	"github.com/gin-gonic/gin"
	"github.com/redis/go-redis/v9"
)
func main() {
	rdb := redis.NewClient(&redis.Options{Addr: "redis:6379"})
	r := gin.Default()
	r.GET("/hits/:name", func(c *gin.Context) {
		n, err := rdb.Incr(context.Background(), c.Param("name")).Result()
		if err != nil {
			c.JSON(500, gin.H{"error": err.Error()})
			return
		}
		c.JSON(200, gin.H{"hits": n})
	})
	r.Run()
}`,
  );
  const { out } =
    await run(`printf 'FROM golang:1.22\\nWORKDIR /app\\nCOPY . .\\nRUN go mod tidy && go build -o main .\\nEXPOSE 8080\\nCMD ["/app/main"]\\n' > Dockerfile
    docker build -q -t gin . > /dev/null; docker network create net > /dev/null; docker run -d --network net --name redis redis > /dev/null 2>&1
    docker run -d --network net -p 8000:8080 gin > /dev/null; sleep 1; curl -s localhost:8000/hits/a; curl -s localhost:8000/hits/a
    sed -i 's/"context"/"context"; "example.org\\/other"/; s/r.Run()/other.Begin(); &/' main.go
    docker build -q -t other . > /dev/null; docker run -d -p 8001:8080 other > /dev/null; sleep 1; curl -s localhost:8001/hits/a | grep -o 'pages of other'`);
  expect(out).toBe('{"hits":1}{"hits":2}pages of other\n');
});

/** Returns the source of a server that answers every request with `word`. */
const server = (word: string) => `package main
import ("fmt"; "net/http")
func main() {
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { fmt.Fprintln(w, "${word}") })
	http.ListenAndServe(":8080", nil)
}`;

it('golang:onbuild builds the program in its build context and runs it', async () => {
  fs.mkdirSync(path.join(cwd, 'onbuild'));
  write('onbuild/main.go', server('mine'));
  write('onbuild/Dockerfile', 'FROM golang:onbuild\n');
  const { out } =
    await run(`{ docker build -qt app onbuild; docker run -dp 81:8080 app; docker run -dp 82:8080 app sh -c app; } > /dev/null
    curl -s localhost:81; curl -s localhost:82`);
  expect(out).toBe('mine\nmine\n');
});

it("a container's command can run a different Go binary than the image's default", async () => {
  for (const folder of ['two', 'two/web']) fs.mkdirSync(path.join(cwd, folder));
  write('two/go.mod', 'module two\n');
  write('two/main.go', 'package main\nimport "fmt"\nfunc main() { fmt.Println("first") }');
  write('two/web/main.go', server('second'));
  write(
    'two/Dockerfile',
    `FROM golang AS build
WORKDIR /src
COPY . .
RUN go build -o /first . && go build -o /second ./web
FROM alpine
COPY --from=build /first /second /
CMD ["/first"]`,
  );
  const { out } = await run(`{ docker build -qt two two; docker run -dp 83:8080 two /second; } > /dev/null
    sleep 5; docker run two; curl -s localhost:83`);
  expect(out).toBe('first\nsecond\n');
});

it('a Go program parses its flags, and exits with 2 on an invalid value', async () => {
  write(
    'main.go',
    `package main
import ("flag"; "fmt")
func main() {
	var count int
	flag.IntVar(&count, "n", 1, "")
	name, loud := flag.String("name", "none", ""), flag.Bool("loud", false, "")
	flag.Parse()
	fmt.Println(count, *name, *loud, flag.Args())
}`,
  );
  write('Dockerfile', 'FROM golang\nCOPY main.go .\nRUN go build -o /app main.go\nENTRYPOINT ["/app"]');
  const { out, err } = await run(`docker build -qt flags . > /dev/null
    docker run flags; docker run flags -n 3 --name=a -loud b -c; docker run flags -n x; echo $?`);
  expect(out).toBe('1 none false []\n3 a true [b -c]\n2\n');
  expect(err).toContain('invalid value "x" for flag -n: parse error');
});

it('a Go program applies operator precedence, finds its addresses, runs commands and renders templates', async () => {
  write(
    'main.go',
    `package main
import ("fmt"; "html/template"; "net"; "os"; "os/exec"; "strings"; "time")
type Pair struct { b int; q *int }
func main() {
	n := 4
	a, list := Pair{3, &n}, []int{5, 6}
	*a.q = 9
	fmt.Println(1+a.b*2, 1+len(list), !strings.Contains("a", "b"), 2*list[1]+list[0], -a.b, n, float64(1)/float64(2), 7/2)
	all, _ := net.InterfaceAddrs()
	for _, one := range all {
		if own, ok := one.(*net.IPNet); ok && !own.IP.IsLoopback() && own.IP.To4() != nil { fmt.Println(own) }
	}
	out, _ := net.Dial("udp", "8.8.8.8:53")
	name, _ := exec.Command("sh", "-c", "hostname | tr a-z A-Z").Output()
	began := time.Now()
	time.Sleep(90 * time.Second)
	fmt.Println(out.LocalAddr().(*net.UDPAddr).IP, time.Since(began).Round(time.Second), began.Format("Jan _2 06 3PM"))
	template.Must(template.New("page").Parse("{{range .}}<b>{{.}}</b>{{end}}")).Execute(os.Stdout, []string{"<", string(name)})
}`,
  );
  write('Dockerfile', 'FROM golang:1.24\nCOPY main.go .\nRUN go build -o /app main.go\nCMD ["/app"]');
  const { out } = await run('docker build -q -t app . > /dev/null; docker run -h me app');
  expect(out).toBe('7 3 true 17 -3 9 0.5 3\n172.17.0.2/16\n172.17.0.2 1m30s Jan  1 26 12AM\n<b>&lt;</b><b>ME\n</b>');
});

it("Go's select takes the first ready channel, and durations print with their units", async () => {
  write(
    'main.go',
    `package main
import ("fmt"; "strings"; "time")
func main() {
	tick, end := time.NewTicker(2*time.Second), time.After(5*time.Second)
	words := make(chan string, 1)
	for {
		select {
		case <-tick.C:
			words <- "/a/"
		case word, ok := <-words:
			fmt.Println(strings.Trim(word, "/"), ok)
		case <-end:
			select { case <-words: default: fmt.Println(90 * time.Second) }
			switch n := 3; { case n > 2: fmt.Println(n) }
			return
		}
	}
}`,
  );
  write('Dockerfile', 'FROM golang:1.24\nCOPY main.go .\nRUN go build main.go\nCMD ["./main"]');
  expect((await run('docker build -q -t app . > /dev/null; docker run app')).out).toBe('a true\na true\n1m30s\n3\n');
});

it('Go copies structs, divides floats as floats, and supports defer and recover', async () => {
  const { out } = await run(`mkdir values; cd values; cat > main.go <<'END'
package main
import "fmt"
type Point struct{ X int }
func (p Point) Moved() Point { p.X++; return p }
func (p *Point) Move() { p.X += 10 }
func reset(p Point) { p.X = 0 }
func half(sum float64, count int) float64 { return (sum + 1) / 2 }
func safe() (said string) {
	defer func() { said = fmt.Sprint("recovered ", recover()) }()
	panic("it")
}
func main() {
	a := Point{1}
	b := a
	b.Move()
	reset(a)
	f := 5.0
	f /= 2
	fmt.Println(a.Moved(), a, b, f, half(2, 1), 5/2, safe())
	for i := 0; i < 2; i++ { defer fmt.Println(i) }
}
END
printf 'FROM golang\\nCOPY main.go .\\nRUN go build -o /app main.go\\nCMD ["/app"]' | docker build -qt values -f - . > /dev/null
docker run -d --name values values > /dev/null; sleep 2; docker logs values`);
  expect(out).toBe('{2} {1} {11} 2.5 1.5 2 recovered it\n1\n0\n');
});

it('a Go program that only waits for a signal keeps running until it gets one', async () => {
  const { out } = await run(`mkdir waits; cd waits; cat > main.go <<'END'
package main
import ("fmt"; "os"; "os/signal"; "syscall")
func main() {
	heard := make(chan os.Signal, 1)
	signal.Notify(heard, syscall.SIGTERM)
	fmt.Println(<-heard)
}
END
printf 'FROM golang\\nCOPY main.go .\\nRUN go build -o /app main.go\\nCMD ["/app"]' | docker build -qt waits -f - . > /dev/null
{ docker run -d --name waits waits; sleep 9; docker stop waits; } > /dev/null; docker logs waits`);
  expect(out).toBe('terminated\n');
});

it('middleware in gin, echo and chi blocks unauthorised requests to its routes', async () => {
  write(
    'main.go',
    `package main
import (
	"context"
	"log"
	"net/http"
	"time"
	"github.com/gin-gonic/gin"
	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"
	"github.com/google/uuid"
	"github.com/labstack/echo/v4"
)
type key struct{}
func ginGuard() gin.HandlerFunc {
	return func(c *gin.Context) {
		if c.GetHeader("Key") == "" {
			c.AbortWithStatusJSON(401, gin.H{"error": "no"})
			return
		}
		c.Set("user", "ann")
		c.Next()
	}
}
func echoGuard(next echo.HandlerFunc) echo.HandlerFunc {
	return func(c echo.Context) error {
		if c.Request().Header.Get("Key") == "" {
			return echo.ErrUnauthorized
		}
		c.Set("user", "bob")
		c.Response().Header().Set(echo.HeaderServer, c.Path())
		return next(c)
	}
}
func chiGuard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Key") == "" {
			http.Error(w, "no", 403)
			return
		}
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), key{}, "cy")))
	})
}
func main() {
	g := gin.New()
	g.Use(gin.Recovery(), func(c *gin.Context) {
		start := time.Now()
		c.Header("X-Id", uuid.New().String())
		c.Next()
		log.Println(c.Writer.Status(), c.Writer.Size(), time.Since(start))
	})
	page := func(c *gin.Context) { c.String(200, "hi %s", c.GetString("user")) }
	g.GET("/open", page)
	g.GET("/one", gin.BasicAuth(gin.Accounts{"a": "b"}), page)
	g.Group("/api", ginGuard()).GET("/:id", page)
	g.Use(func(c *gin.Context) { c.String(402, "pay ") })
	g.GET("/api", page)
	go g.Run(":8081")
	e := echo.New()
	show := func(c echo.Context) error { return c.JSON(200, c.Get("user")) }
	e.GET("/open", show)
	e.GET("/one", show, echoGuard)
	api := e.Group("/api")
	api.Use(echoGuard)
	api.GET("/:id", show)
	go e.Start(":8082")
	r := chi.NewRouter()
	r.Use(middleware.Recoverer, middleware.StripSlashes, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			next.ServeHTTP(middleware.NewWrapResponseWriter(w, r.ProtoMajor), r)
		})
	})
	say := func(w http.ResponseWriter, r *http.Request) {
		user, _ := r.Context().Value(key{}).(string)
		w.Write([]byte(user + chi.URLParam(r, "id")))
	}
	r.With(chiGuard).Get("/one", say)
	r.Route("/api", func(r chi.Router) {
		r.Use(chiGuard)
		r.Get("/", say)
		r.Get("/{id}", say)
	})
	r.Get("/open", say)
	r.Get("/files/*", func(w http.ResponseWriter, r *http.Request) { w.Write([]byte(chi.URLParam(r, "*"))) })
	http.ListenAndServe(":8083", r)
}`,
  );
  const { out } =
    await run(`printf 'FROM golang:1.22\\nWORKDIR /app\\nCOPY . .\\nRUN go build -o main .\\nCMD ["/app/main"]\\n' > Dockerfile
    docker build -q -t guards . > /dev/null; docker run -d -p 8081-8083:8081-8083 guards > /dev/null; sleep 1
    for port in 8081 8082 8083; do
      for page in open one api/1 api; do curl -so /dev/null -w '%{http_code} ' localhost:$port/$page; done
      echo $(curl -s -H 'Key: 1' localhost:$port/api/1)
    done; curl -s localhost:8083/files/a/b/`);
  expect(out).toBe('200 401 401 402 hi ann\n200 401 401 401 "bob"\n200 403 403 403 cy1\na/b');
});
