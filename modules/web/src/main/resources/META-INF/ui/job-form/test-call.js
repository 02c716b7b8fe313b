// Calls a job's receiver once, without storing the job.
import { html, useState } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { muted } from '../components/data.js';
import { ErrorNotice, Panel } from '../components/page.js';
import { RequestView, ResponseView } from '../executions/http-views.js';
import { post } from '../lib/api.js';
import { objectText } from '../lib/json-text.js';

/** @param {{job: Fields}} props */
export function TestCall({ job }) {
  const [{ result, error }, setState] = useState(/** @type {{result?: Api.TestCall, error?: Error}} */ ({}));
  const run = async () => {
    setState({});
    setState(await post('/jobs/test', objectText(job))
      .then(sent => ({ result: sent }), failure => ({ error: failure })));
  };
  return html`
    <${Panel} title="Test call" actions=${html`<${ActionButton} run=${run}>Send test call<//>`}>
      <div class="stack compact" aria-live="polite">
        <${ErrorNotice} error=${error} />
        ${result ? html`
          <${ResponseView} response=${result} />
          <details><summary>Request</summary><${RequestView} request=${result.request} /></details>`
          : muted('Sends one real request to the receiver now. Nothing is stored or retried.')}
      </div>
    <//>`;
}
