/**
 * Returns the handlers that bill every customer in a child job, and then send one report.
 *
 * @param {object} shop
 * @param {() => Promise<string[]>} shop.customers
 * @param {(customer: string, idempotencyKey: string) => Promise<number>} shop.charge returns the amount
 * @param {(text: string, idempotencyKey: string) => Promise<unknown>} shop.report
 * @returns {Record<string, import("scheduled-db").Handler>}
 */
export function billing(shop) {
  return {
    async nightly(job) {
      const customers = await job.step("list", () => shop.customers());
      const charges = customers.map((id) => ({ key: id, handler: "charge", payload: id }));
      const group = await job.children("charges", charges, { timeout: "6h" });
      await job.step("report", async ({ idempotencyKey }) => {
        let total = 0;
        for await (const child of group.results()) total += Number(child.result);
        await shop.report(`${group.completed} customers paid ${total} euros`, idempotencyKey);
      });
    },
    charge: (job) => shop.charge(String(job.data), job.executionId),
  };
}
