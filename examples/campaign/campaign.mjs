// Schedules a campaign's emails. Each line of the input file has a customer number, a comma and an address.
import { readFileSync } from "node:fs";

const [campaign, file] = process.argv.slice(2);
const { SCHEDULED_DB_URL = "http://localhost:8080", SCHEDULED_DB_KEY = "" } = process.env;

const jobs = readFileSync(file, "utf8").trim().split("\n").map((line) => {
  const [customer, to] = line.split(",");
  return {
    id: `${campaign}-${customer}`, // A fixed ID prevents duplicates if this program runs again.
    delay: "0s",
    queue: "mail",
    labels: { campaign },
    webhook_url: "http://localhost:9000/mails",
    payload: { to, template: campaign },
  };
});

const response = await fetch(`${SCHEDULED_DB_URL}/jobs/batch`, {
  method: "POST",
  headers: { "Content-Type": "application/json", Authorization: `Bearer ${SCHEDULED_DB_KEY}` },
  body: JSON.stringify(jobs),
});
const result = await response.json();
if (!response.ok) throw new Error(result.detail);

for (const { problem } of result.results) if (problem) console.error(problem.detail);
console.log(`${result.created} mails planned, ${result.existing} planned before, ${result.refused} refused`);
process.exitCode = result.refused ? 1 : 0;
