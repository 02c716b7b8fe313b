// Simulates an email service that rejects addresses at example.org until it receives DELETE /blocked.
import { createServer } from "node:http";

let blocked = "@example.org";
const mails = new Map();

createServer(async (request, response) => {
  let body = "";
  for await (const part of request.setEncoding("utf8")) body += part;
  if (request.method === "DELETE") {
    blocked = undefined;
  } else if (request.method === "GET") {
    const twice = [...mails.values()].filter((count) => count > 1).length;
    response.write(`${mails.size} customers got a mail, ${twice} got more than one\n`);
  } else {
    const { to } = JSON.parse(body).data;
    if (blocked && to.endsWith(blocked)) response.statusCode = 403;
    else mails.set(to, (mails.get(to) ?? 0) + 1);
  }
  response.end();
}).listen(9000, "127.0.0.1");
