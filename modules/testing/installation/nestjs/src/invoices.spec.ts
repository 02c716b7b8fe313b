import { Test, type TestingModule } from '@nestjs/testing';
import { ScheduledDb } from 'scheduled-db';
import { TestNode } from 'scheduled-db/testing';
import { Invoices, InvoicesModule, sendInvoice } from './invoices';

const TIMEOUT_MS = 60_000;

let node: TestNode;
let app: TestingModule;
let invoices: Invoices;

beforeAll(async () => {
  node = await TestNode.start({ now: new Date('2027-03-01T00:00:00Z') });
  app = await Test.createTestingModule({ imports: [InvoicesModule] })
    .overrideProvider(ScheduledDb)
    .useValue(node.client)
    .compile();
  await app.init();
  invoices = app.get(Invoices);
}, TIMEOUT_MS);

afterAll(async () => {
  await app.close();
  await node.stop();
}, TIMEOUT_MS);

it(
  'returns the invoice',
  async () => {
    const job = await invoices.send({ id: 1 });
    expect(await job.result()).toStrictEqual({ number: 'INV-1' });
  },
  TIMEOUT_MS,
);

it(
  'sends a delayed invoice when it is due',
  async () => {
    const job = await invoices.send({ id: 2 }, '30d');
    await node.advance('29d');
    expect(invoices.sent).not.toContain(2);
    await node.advance('1d');
    expect(invoices.sent).toContain(2);
    expect((await node.client.job(sendInvoice, job.id).result()).number).toBe('INV-2');
  },
  TIMEOUT_MS,
);
