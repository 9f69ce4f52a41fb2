// Tests that database clients report a statement's effects, such as new IDs and affected rows.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

/** Runs a program against a database with a table of two pets, and returns the program's log. */
async function logOf(server: 'mysql' | 'postgres', file: string, program: string, from: string, command: string) {
  const id = server === 'mysql' ? 'int auto_increment' : 'serial';
  const table = `create table pets (id ${id} primary key, name text); insert into pets (name) values ('a'), ('b');`;
  const dockerfile = `FROM ${from}\nWORKDIR /app\nCOPY ${file} .\n${command}`;
  for (const [name, text] of Object.entries({ 'table.sql': table, [file]: program, Dockerfile: dockerfile }))
    fs.writeFileSync(path.join(cwd, name), text);
  const settings = '-e MYSQL_ROOT_PASSWORD=pw -e MYSQL_DATABASE=zoo -e POSTGRES_PASSWORD=pw';
  const { out } = await run(`{ docker build -t app .; docker network create net
    docker run -d --name db --network net ${settings} -v $PWD/table.sql:/docker-entrypoint-initdb.d/table.sql ${server}
    sleep 40; docker run -d --name app --network net app; sleep 5; } > /dev/null; docker logs app 2>&1`);
  return out;
}

it('mysql2 reports insert IDs and affected rows, and expands object and array parameters', async () => {
  const program = `const pool = require('mysql2/promise').createPool({ host: 'db', password: 'pw', database: 'zoo' });
(async () => {
  const [made] = await pool.query('insert into pets set ?', { name: 'c' });
  const [many] = await pool.query('insert into ?? (name) values ?', ['pets', [['d'], ['e']]]);
  const [changed] = await pool.query('update pets set ? where id in (?)', [{ name: 'x' }, [1, 2, 9]]);
  const [gone] = await pool.query('delete from pets where id = ?', 5);
  console.log(made.insertId, many.insertId, many.affectedRows, changed.affectedRows, gone.affectedRows);
})();`;
  const steps = 'RUN npm install mysql2\nCMD ["node", "app.js"]';
  expect(await logOf('mysql', 'app.js', program, 'node', steps)).toBe('3 4 2 2 1\n');
});

it('the mariadb package returns plain rows, and insert IDs as BigInt', async () => {
  const program = `require('mariadb').createPool({ host: 'db', password: 'pw', database: 'zoo' }).getConnection().then(async (db) => {
  const { insertId } = await db.query('insert into pets (name) values (?)', ['c']);
  console.log(typeof insertId, (await db.query('select name from pets where id = ?', [Number(insertId)]))[0].name);
});`;
  expect(await logOf('mysql', 'app.js', program, 'node', 'CMD ["node", "app.js"]')).toBe('bigint c\n');
});

it('the pg package reports affected rows and errors to callbacks', async () => {
  const program = `new (require('pg').Pool)({ host: 'db', password: 'pw' }).connect((_, client, release) =>
  client.query('delete from pets where id > $1', [0], (error, { rowCount }) => {
    release();
    client.query('select * from none', ({ message }) => console.log(error, rowCount, message));
  }));`;
  expect(await logOf('postgres', 'app.js', program, 'node', 'CMD ["node", "app.js"]')).toBe(
    'null 2 relation "none" does not exist\n',
  );
});

it('a PyMySQL cursor reports the insert ID and row count, and accepts named parameters', async () => {
  const program = `import pymysql
cursor = pymysql.connect(host='db', password='pw', database='zoo').cursor()
cursor.execute('insert into pets (name) values (%(name)s)', {'name': 'c'})
print(cursor.lastrowid, cursor.rowcount)
cursor.execute('delete from pets')
print(cursor.rowcount)`;
  expect(await logOf('mysql', 'app.py', program, 'python', 'RUN pip install pymysql\nCMD ["python", "app.py"]')).toBe(
    '3 1\n3\n',
  );
});

it("PHP's PDO and mysqli report insert IDs and affected rows", async () => {
  const program = `<?php
$one = new PDO('mysql:host=db;dbname=zoo', 'root', 'pw');
echo $one->exec("insert into pets (name) values ('c'), ('d')"), ' ', $one->lastInsertId(), ' ';
$other = new mysqli('db', 'root', 'pw', 'zoo');
$other->query("insert into pets (name) values ('e')");
echo $other->insert_id, ' ', mysqli_affected_rows($other), "\\n";`;
  expect(await logOf('mysql', 'app.php', program, 'php', 'CMD ["php", "app.php"]')).toBe('2 3 5 1\n');
});

it("Go's database/sql reports insert IDs and affected rows, and scans rows into struct fields", async () => {
  const program = `package main
import (
	"database/sql"
	"fmt"
	_ "github.com/go-sql-driver/mysql"
)
type Pet struct{ Name string }
func main() {
	db, _ := sql.Open("mysql", "root:pw@tcp(db:3306)/zoo")
	made, _ := db.Exec("insert into pets (name) values (?), (?)", "c", "d")
	id, _ := made.LastInsertId()
	count, _ := made.RowsAffected()
	var pet Pet
	db.QueryRow("select name from pets where id = ?", id).Scan(&pet.Name)
	fmt.Println(id, count, pet.Name)
}`;
  expect(await logOf('mysql', 'main.go', program, 'golang', 'RUN go build -o app main.go\nCMD ["./app"]')).toBe(
    '3 2 c\n',
  );
});

it("Node's MongoDB client accepts callbacks, as its older releases do", async () => {
  const program = `const { MongoClient } = require('mongodb');
MongoClient.connect('mongodb://localhost:1/t', ({ code }) => console.log(code));
MongoClient.connect('mongodb://localhost/t', (_, client) => {
  const pets = client.db().collection('pets');
  pets.insertOne({ name: 'a' }, () => pets.find().limit(1).toArray((error, [{ name }]) => console.log(error, name)));
});`;
  fs.writeFileSync(path.join(cwd, 'old.js'), program);
  const { out } = await run(`docker run -d --name db mongo > /dev/null; sleep 20
    docker run -d --name app --network container:db -v $PWD/old.js:/old.js node node /old.js > /dev/null; sleep 5; docker logs app`);
  expect(out).toBe('ECONNREFUSED\nnull a\n');
});
