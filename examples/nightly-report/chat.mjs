// Turns Scheduled-DB notifications into chat messages.
import { createHmac, timingSafeEqual } from "node:crypto";
import { createServer } from "node:http";

const { WEBHOOK_SECRET, CHAT_URL } = process.env;
const key = Buffer.from(WEBHOOK_SECRET.replace("whsec_", ""), "base64");

function isGenuine(headers, body) {
  const sent = headers["webhook-timestamp"];
  const digest = createHmac("sha256", key).update(`${headers["webhook-id"]}.${sent}.`).update(body).digest();
  const signed = (headers["webhook-signature"] ?? "").split(" ").some((each) => {
    const given = Buffer.from(each.replace("v1,", ""), "base64");
    return given.length === digest.length && timingSafeEqual(given, digest);
  });
  return signed && Math.abs(Date.now() / 1000 - sent) < 300;
}

createServer(async (request, response) => {
  const body = Buffer.concat(await request.toArray());
  if (!isGenuine(request.headers, body)) return response.writeHead(401).end();
  const notification = JSON.parse(body);
  const text = `${notification.event === "recovered" ? "🟢" : "🔴"} ${notification.text}`;
  if (CHAT_URL) {
    const chat = await fetch(CHAT_URL, { method: "POST", body: JSON.stringify({ text }) });
    return response.writeHead(chat.ok ? 204 : 502).end(); // A 502 causes a retry.
  }
  console.log(text);
  response.writeHead(204).end();
}).listen(9000, "127.0.0.1");
