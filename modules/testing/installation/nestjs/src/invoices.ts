import { Injectable, Module, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { ScheduledDb, type Worker } from 'scheduled-db';

export interface Order {
  id: number;
}
export interface Invoice {
  number: string;
}

@Injectable()
export class Invoices implements OnModuleInit, OnModuleDestroy {
  readonly sent: number[] = [];
  private worker?: Worker;

  constructor(private readonly db: ScheduledDb) {}

  async onModuleInit() {
    this.worker = this.db.work('invoices', { send: (job) => this.handle(job.data as Order) });
    await this.worker.ready;
  }

  async onModuleDestroy() {
    await this.worker?.stop();
  }

  async send(order: Order, delay = '0s') {
    const job = await this.db.jobs.create({ queue: 'invoices', handler: 'send', payload: order, delay });
    return {
      result: async () =>
        (await this.db.executions.wait({ job_id: job.id, scheduled_at: job.timestamp as string })).result as Invoice,
    };
  }

  private handle(order: Order): Invoice {
    this.sent.push(order.id);
    return { number: `INV-${order.id}` };
  }
}

@Module({ providers: [Invoices, { provide: ScheduledDb, useFactory: () => new ScheduledDb() }] })
export class InvoicesModule {}
