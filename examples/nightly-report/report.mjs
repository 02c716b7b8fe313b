// Simulates the reporting service, which fails while a file named "trouble" exists.
import { existsSync } from "node:fs";
import { createServer } from "node:http";

createServer((_, response) => {
  response.writeHead(existsSync("trouble") ? 500 : 204).end();
}).listen(9001, "127.0.0.1");
