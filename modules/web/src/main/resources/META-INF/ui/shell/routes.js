// Maps the URL fragment to a page. A page's code is loaded when the page is first opened.
import { useLayoutEffect, useState } from '../standalone.module.js';
import { FAILURES } from '../components/status.js';

/**
 * @typedef {() => Promise<(props: PageProps) => View>} PageLoader
 *
 * @typedef {object} Section
 * @property {string} name the first segment of the URL fragment
 * @property {string} label
 * @property {import('../components/icons.js').IconName} icon
 * @property {PageLoader} load
 * @property {boolean} [isAdministration]
 * @property {(can: Rights, user: User) => boolean} [inMenu] by default, every user sees the menu entry
 */

/** @type {Section[]} */
export const SECTIONS = [
  {
    name: 'now',
    label: 'Overview',
    icon: 'grid',
    load: async () => (await import('../overview/overview-page.js')).OverviewPage,
  },
  {
    name: 'executions',
    label: 'Executions',
    icon: 'bars',
    load: async () => (await import('../executions/executions-page.js')).ExecutionsPage,
  },
  {
    name: 'errors',
    label: 'Errors',
    icon: 'warning',
    load: async () => (await import('../executions/errors-page.js')).ErrorsPage,
  },
  {
    name: 'jobs',
    label: 'Jobs',
    icon: 'box',
    load: async () => (await import('../jobs/jobs-page.js')).JobsPage,
  },
  {
    name: 'schedules',
    label: 'Schedules',
    icon: 'retry',
    load: async () => (await import('../schedules/schedules-page.js')).SchedulesPage,
  },
  {
    name: 'timeline',
    label: 'Timeline',
    icon: 'clock',
    load: async () => (await import('../overview/timeline-page.js')).TimelinePage,
    inMenu: can => can.all,
  },
  {
    name: 'queues',
    label: 'Queues',
    icon: 'layers',
    load: async () => (await import('../queues/queues-page.js')).QueuesPage,
  },
  {
    name: 'workers',
    label: 'Workers',
    icon: 'chip',
    load: async () => (await import('../workers/workers-page.js')).WorkersPage,
  },
  {
    name: 'handlers',
    label: 'Handlers',
    icon: 'code',
    load: async () => (await import('../handlers/handlers-page.js')).HandlersPage,
  },
  {
    name: 'calendars',
    label: 'Calendars',
    icon: 'calendar',
    load: async () => (await import('../calendars/calendars-page.js')).CalendarsPage,
  },
  {
    name: 'secrets',
    label: 'Secrets',
    icon: 'lock',
    load: async () => (await import('../admin/secrets-page.js')).SecretsPage,
    isAdministration: true,
    inMenu: can => can.all,
  },
  {
    name: 'keys',
    label: 'API keys',
    icon: 'key',
    load: async () => (await import('../admin/keys-page.js')).KeysPage,
    isAdministration: true,
    inMenu: can => can.admin,
  },
  {
    name: 'audit',
    label: 'Audit log',
    icon: 'page',
    load: async () => (await import('../admin/audit-page.js')).AuditPage,
    isAdministration: true,
    inMenu: can => can.admin && can.cluster,
  },
  {
    name: 'namespaces',
    label: 'Namespaces',
    icon: 'folder',
    load: async () => (await import('../namespaces/namespaces-page.js')).NamespacesPage,
    isAdministration: true,
    inMenu: (can, user) => can.manage || user.namespaces.length > 1,
  },
  {
    name: 'cluster',
    label: 'Cluster',
    icon: 'servers',
    load: async () => (await import('../admin/cluster-page.js')).ClusterPage,
    isAdministration: true,
    inMenu: can => can.cluster,
  },
];

/** @type {Record<string, PageLoader>} */
const DETAIL_PAGES = {
  job: async () => (await import('../jobs/job-page.js')).JobPage,
  newJob: async () => (await import('../job-form/job-form-pages.js')).NewJobPage,
  editJob: async () => (await import('../job-form/job-form-pages.js')).EditJobPage,
  execution: async () => (await import('../executions/execution-page.js')).ExecutionPage,
  queue: async () => (await import('../queues/queue-page.js')).QueuePage,
  queueForm: async () => (await import('../queues/queue-form.js')).QueueFormPage,
  namespaceForm: async () => (await import('../namespaces/namespace-form.js')).NamespaceFormPage,
  keyForm: async () => (await import('../admin/key-form.js')).KeyFormPage,
};

/** @type {(route: Route) => PageLoader|undefined} */
export function loaderOf({ page, rest: [name], search }) {
  if (page === 'jobs' && name) {
    if (name === 'new' && !search.has('id')) {
      return DETAIL_PAGES.newJob;
    }
    return search.has('edit') ? DETAIL_PAGES.editJob : DETAIL_PAGES.job;
  }
  if (page === 'executions' && name) {
    return DETAIL_PAGES.execution;
  }
  if (page === 'queues' && (name || search.has('new'))) {
    return name && !search.has('edit') ? DETAIL_PAGES.queue : DETAIL_PAGES.queueForm;
  }
  if (page === 'namespaces' && (name || search.has('new'))) {
    return DETAIL_PAGES.namespaceForm;
  }
  return page === 'keys' && search.has('new') ? DETAIL_PAGES.keyForm : SECTIONS.find(each => each.name === page)?.load;
}

/** @returns {Route} */
function currentRoute() {
  const [, path = '', parameters] = /^#?\/?([^?]*)\??(.*)$/.exec(location.hash) ?? [];
  const [page = 'now', ...rest] = path.split('/').filter(Boolean);
  const search = new URLSearchParams(parameters);
  // Notifications and bookmarks link to #/failures.
  if (page === 'failures') {
    search.set('status', search.get('status') || FAILURES.join());
    return { page: 'executions', rest: [], search };
  }
  try {
    return { page, rest: rest.map(decodeURIComponent), search };
  } catch {
    return { page: 'malformed', rest: [], search };
  }
}

/** @returns {Route} the current route; the component renders again when it changes */
export function useRoute() {
  const [route, setRoute] = useState(currentRoute);
  useLayoutEffect(() => {
    const navigate = () => setRoute(currentRoute());
    addEventListener('hashchange', navigate);
    return () => removeEventListener('hashchange', navigate);
  }, []);
  return route;
}
