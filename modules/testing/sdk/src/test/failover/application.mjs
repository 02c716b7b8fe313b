// The TypeScript application of ServiceFailoverSoak. Application describes its output.
const { ScheduledDb } = await import(process.argv[2]);
const db = new ScheduledDb();
const queue = 'typescript';
const record = (event, detail) => console.log(`${Date.now()} ${event} ${detail}`);

db.work(queue, { plain: (job) => record('ran', job.id) });
setInterval(() => {
  db.jobs.enqueue({ delay: '0s', queue, handler: 'plain' }).then(
    (job) => record('enqueued', job.id),
    (error) => record('threw', error),
  );
}, 250);
