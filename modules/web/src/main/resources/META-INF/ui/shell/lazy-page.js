// Loads the code of a page and renders the page.
import { html, useEffect, useErrorBoundary, useLayoutEffect, useState } from '../standalone.module.js';
import { Empty, Loading, Page } from '../components/page.js';
import { get } from '../lib/api.js';
import { HEARTBEAT_TIMEOUT_MS, useConnection } from '../lib/connection.js';

/** @type {Map<import('./routes.js').PageLoader, (props: PageProps) => View>} */
const components = new Map();

const NotFound = () => html`
  <${Page} title="Page not found">
    <div class="panel"><${Empty}>The dashboard has no such page. <a href="#/now">Go to the overview</a><//></div>
  <//>`;

/** @param {{message: string}} props */
const Failure = ({ message }) => html`
  <${Page} title="This page can't be shown">
    <div class="notice bad row" role="alert">
      <span class="grow">${message}</span><button onClick=${() => location.reload()}>Reload</button>
    </div>
  <//>`;

/** Browsers remember that an import failed, so the only way to try again is to reload the document. */
function ImportFailure() {
  const { lostAt, reconnects } = useConnection();
  const [reconnectsAtFailure] = useState(reconnects);
  useEffect(() => {
    if (reconnects > reconnectsAtFailure) {
      location.reload();
    }
  }, [reconnects]);
  return html`
    <${Failure} message=${lostAt ? 'The server is unreachable.' : 'The page\'s code could not be loaded.'} />`;
}

/** @param {PageProps & {load?: import('./routes.js').PageLoader}} props a new `load` needs a new instance */
export function LazyPage({ load, ...props }) {
  const [state, setState] = useState('loading');
  const [error] = useErrorBoundary(thrown => console.error(thrown));
  useLayoutEffect(() => {
    load?.().then(component => {
      components.set(load, component);
      setState('loaded');
    }, async () => {
      // The request finds out whether the connection was lost, which the import doesn't report.
      await get('/session', HEARTBEAT_TIMEOUT_MS).catch(() => null);
      setState('failed');
    });
  }, []);
  if (error) {
    return html`<${Failure} message="An unexpected error occurred: ${error.message}" />`;
  }
  const component = load ? components.get(load) : NotFound;
  if (component) {
    return html`<${component} ...${props} />`;
  }
  return state === 'failed' ? html`<${ImportFailure} />` : html`<${Loading} />`;
}
