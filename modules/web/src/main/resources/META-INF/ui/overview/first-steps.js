// Guides a new user to a first job. It replaces the overview while the namespace has no jobs.
import { html } from '../standalone.module.js';
import { CodeBlock } from '../components/controls.js';
import { Panel } from '../components/page.js';
import { cliCommand, exportJob } from '../jobs/job-export.js';
import { serverUrl } from '../lib/links.js';

/** @type {(kind: string|null) => object} the webhook needs no receiver of its own, because it calls this server */
export const exampleJob = kind => kind === 'worker'
  ? { id: 'greeting', delay: '3s', queue: 'examples', handler: 'greet' }
  : { id: 'hello', delay: '3s', webhook_method: 'GET', webhook_url: `${serverUrl()}/health` };

const workerCommands = () => `echo 'commands: {greet: {run: echo Hello}}' > greet.yaml
${cliCommand('work')} \\
  --queue examples --config greet.yaml`;

/** @param {{user: User}} props */
export const FirstSteps = ({ user }) => html`
  <${Panel} title="Create your first job">
    <p>A job calls a URL or runs on a worker, once or on a schedule. Failed attempts are retried automatically.</p>
    <ol class="steps">
      <li>
        <h3>Start a worker</h3>
        <p class="muted">
          A worker takes jobs from a queue and runs your code. This one runs a shell command.
          ${user.auth !== 'off' && html`
            ${' '}Set <code>SCHEDULED_DB_KEY</code> to an API key with the scope <code>work</code> first.`}
          ${' '}Skip this step if your jobs only call URLs.
        </p>
        <${CodeBlock} text=${workerCommands()} label="the worker's commands" />
      </li>
      <li>
        <h3>Create a job</h3>
        <p class="muted">
          Both examples run after three seconds: one on that worker, and one as a call to this server's health check.
        </p>
        <div class="row">
          <a class="button first" href="#/jobs/new?example=worker">Worker example</a>
          <a class="button" href="#/jobs/new?example=webhook">Webhook example</a>
          <a class="button" href="#/jobs/new">Start from scratch</a>
        </div>
        <p class="muted">Or create the worker's job in a second terminal. This page updates when the job exists.</p>
        <${CodeBlock} label="the command"
          text=${exportJob('curl', JSON.stringify(exampleJob('worker')), { needsKey: user.auth !== 'off' })} />
      </li>
      <li>
        <h3>Watch it run</h3>
        <p class="muted">
          <a href="#/executions">Executions</a> shows every run with its attempts, input and output.
        </p>
      </li>
      <li>
        <h3>Run your own code</h3>
        <p class="muted">
          Write handlers with the SDK for TypeScript, Python, Java or Spring Boot. Start with the manual's
          ${' '}tutorial, <code>docs/getting-started/tutorial.md</code>.
        </p>
        <p class="muted">
          For a webhook, keep the service's password in <a href="#/secrets">Secrets</a>, and limit its load with${' '}
          a <a href="#/queues">queue</a>. The <a href="../openapi.yaml">OpenAPI file</a> describes the whole API.
        </p>
      </li>
    </ol>
  <//>`;
