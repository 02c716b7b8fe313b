// Shows the request and the response of a call.
import { html } from '../standalone.module.js';
import { CodeBlock } from '../components/controls.js';
import { facts, muted } from '../components/data.js';
import { elapsed, humanize, readableLimits } from '../lib/format.js';
import { indentIfJson } from '../lib/json-text.js';

/** @param {{request: Api.AttemptRequest}} props */
export function RequestView({ request: call }) {
  return html`
    <div class="stack compact">
      ${call.sent === false && muted('No attempt has finished yet. This request is being sent, or will be sent.')}
      ${call.job_changed && html`<div class="notice">The job has been edited since this request was sent.</div>`}
      ${call.may_differ && html`
        <div class="notice warn">
          This request is rebuilt from current settings and results, so the original may differ.
        </div>`}
      <code class="request-line"><b>${call.method}</b> ${call.url}</code>
      <div class="headers">${facts(call.headers.map(({ name, value }) => [name, value || ' ']))}</div>
      ${call.body && html`<${CodeBlock} text=${indentIfJson(call.body)} exact=${call.body} label="the request body" />`}
      ${call.body_base64 && html`
        ${muted('Binary body, in base64:')}<${CodeBlock} text=${call.body_base64} label="the request body" />`}
      <small>Secrets are masked. Signatures and transport headers aren't shown.</small>
    </div>`;
}

/** @param {{response: Api.Attempt|Api.TestCall}} props */
export function ResponseView({ response }) {
  const { http_status: status, error_type: errorType, error_message: message, response_excerpt: body } = response;
  return html`
    <div>
      <span class="state ${errorType ? 'bad' : 'good'}">
        ${status ? `HTTP ${status}` : humanize(errorType?.replace('work_', '') ?? 'completed')}
      </span>
      ${' '}${muted(`in ${elapsed(response.response_time_ms)}`)}
    </div>
    ${message && html`<bdi>${readableLimits(message)}</bdi>`}
    ${body && html`<${CodeBlock} text=${indentIfJson(body)} exact=${body} label="the response body" />`}`;
}
