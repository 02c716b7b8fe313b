// Guides a new user to a first job. It replaces the overview while the namespace has no jobs.
import { html } from '../standalone.module.js';
import { CodeBlock } from '../components/controls.js';
import { Panel } from '../components/page.js';
import { exportJob } from '../jobs/job-export.js';
import { serverUrl } from '../lib/links.js';

/** Returns a job that needs no receiver of its own, because it calls this server. */
export const exampleJob = () =>
  ({ id: 'hello', delay: '3s', webhook_method: 'GET', webhook_url: `${serverUrl()}/health` });

/** @param {{user: User}} props */
export const FirstSteps = ({ user }) => html`
  <${Panel} title="Create your first job">
    <p>A job calls a URL or runs on a worker, once or on a schedule. Failed attempts are retried automatically.</p>
    <ol class="steps">
      <li>
        <h3>Create a job</h3>
        <p class="muted">The example calls this server's health check three seconds after you create it.</p>
        <div class="row">
          <a class="button first" href="#/jobs/new?example=1">Start with an example</a>
          <a class="button" href="#/jobs/new">Start from scratch</a>
        </div>
        <p class="muted">Or run this in a terminal. This page updates when the job exists.</p>
        <${CodeBlock} text=${exportJob('curl', JSON.stringify(exampleJob()), { needsKey: user.auth !== 'off' })}
          label="the command" />
      </li>
      <li>
        <h3>Watch it run</h3>
        <p class="muted">
          <a href="#/executions">Executions</a> shows every run with its attempts, request and response.
        </p>
      </li>
      <li>
        <h3>Call your own service</h3>
        <p class="muted">
          Keep its password or a signing key in <a href="#/secrets">Secrets</a>, and limit its load with
          a <a href="#/queues">queue</a>. The <a href="../openapi.yaml">OpenAPI file</a> describes the whole API.
        </p>
      </li>
    </ol>
  <//>`;
