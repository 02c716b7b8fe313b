import { Injectable, Module, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { defineTask, ScheduledDb, type Worker } from 'scheduled-db';

export interface Order {
  id: number;
}
export interface Invoice {
  number: string;
}

export const sendInvoice = defineTask<Order, Invoice>({ name: 'send-invoice', queue: 'invoices' });

@Injectable()
export class Invoices implements OnModuleInit, OnModuleDestroy {
  readonly sent: number[] = [];
  private worker?: Worker;

  constructor(private readonly db: ScheduledDb) {}

  async onModuleInit() {
    this.worker = this.db.work([sendInvoice.handler((job) => this.handle(job.data))]);
    await this.worker.ready;
  }

  async onModuleDestroy() {
    await this.worker?.stop();
  }

  send(order: Order, delay?: string) {
    return this.db.enqueue(sendInvoice, order, { delay });
  }

  private handle(order: Order): Invoice {
    this.sent.push(order.id);
    return { number: `INV-${order.id}` };
  }
}

@Module({ providers: [Invoices, { provide: ScheduledDb, useFactory: () => new ScheduledDb() }] })
export class InvoicesModule {}
