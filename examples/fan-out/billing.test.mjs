import assert from "node:assert/strict";
import { test } from "node:test";
import { JobFailure } from "scheduled-db";
import { TestNode } from "scheduled-db/testing";
import { billing } from "./billing.mjs";

test("sends one report after every customer is charged", async (t) => {
  const node = await TestNode.start({ now: "2027-03-01T00:00:00Z" });
  t.after(() => node.stop());
  const declined = new Set(["c7"]);
  let charges = 0;
  let reports = "";
  await node.work("billing", billing({
    customers: async () => Array.from({ length: 50 }, (_, i) => `c${i}`),
    async charge(customer) {
      if (declined.has(customer)) throw new JobFailure("the card was declined", { final: true });
      charges++;
      return 20;
    },
    async report(text) {
      reports += text;
    },
  }));
  await node.client.jobs.create({ id: "nightly", cron_expression: "0 2 * * *", queue: "billing", handler: "nightly" });

  await node.advance("9h");
  assert.deepEqual([charges, reports], [49, ""]);

  declined.clear();
  const lastNight = { job_id: "nightly", scheduled_at: "2027-03-01T02:00:00Z" };
  await node.client.executions.redeliver(lastNight, { failed_children: true });
  await node.advance("1m");
  assert.deepEqual([charges, reports], [50, "50 customers paid 1000 euros"]);
});
