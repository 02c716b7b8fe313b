// The members of the objects that jobs, queues and namespaces share.

/** @import { Field } from './field-values.js' */

const CHAT_FORMATS = ['cloudevents', 'slack', 'teams', 'discord', 'google_chat'];

/** @type {(isFailure: boolean) => Field[]} the members of `on_failure` or `on_success` */
export const noticeMembers = isFailure => [
  {
    name: 'url',
    type: 'url',
    label: 'Notification URL',
    description: 'If it is empty, the URL of the queue, namespace or server applies. `none` turns notifications off',
  },
  {
    name: 'format',
    type: 'choice',
    default: 'cloudevents',
    choices: isFailure ? [...CHAT_FORMATS, 'pagerduty', 'alertmanager'] : CHAT_FORMATS,
  },
  ...isFailure ? [
    { name: 'after', type: 'integer', label: 'After consecutive failures', default: '1' },
    {
      name: 'overdue_after',
      type: 'duration',
      placeholder: 'such as 4h',
      description: 'Notifies if an execution has no outcome after this long. `none` turns overdue notifications off',
    },
    {
      name: 'repeat_interval',
      type: 'duration',
      placeholder: 'such as 1d',
      description: 'Repeats the notification while a recurring job is unhealthy. `none` turns reminders off',
    },
    { name: 'routing_key', type: 'text', label: 'PagerDuty routing key', placeholder: '{secret:NAME}', mono: true },
    { name: 'include_output', type: 'boolean', label: 'Include the end of the log' },
  ] : [],
  { name: 'headers', type: 'headers', description: 'Values can contain `{secret:NAME}`' },
];

/** @type {Field[]} */
export const NOTICE_FIELDS = [
  { name: 'on_failure', type: 'object', fields: noticeMembers(true) },
  { name: 'on_success', type: 'object', fields: noticeMembers(false) },
];

/** @type {Field[]} */
export const OAUTH_MEMBERS = [
  { name: 'token_url', type: 'url', label: 'Token URL' },
  { name: 'client_id', type: 'text', label: 'Client ID', mono: true },
  {
    name: 'client_secret',
    type: 'text',
    placeholder: '{secret:NAME}',
    mono: true,
    description: 'A reference to the stored secret that holds the client secret',
  },
  { name: 'client_auth', type: 'choice', label: 'Client authentication', default: 'basic', choices: ['basic', 'post'] },
  { name: 'scope', type: 'text', mono: true, description: 'The scopes to request, separated by spaces' },
  { name: 'audience', type: 'text', mono: true },
  { name: 'resource', type: 'text', mono: true },
];

/** @type {(name: string, label: string, noun: string) => Field} a number of `noun` per period */
export const rateField = (name, label, noun) => ({
  name,
  label,
  type: 'object',
  fields: [
    { name: 'starts', type: 'integer', label: noun, placeholder: 'No limit' },
    { name: 'per', type: 'duration', placeholder: 'such as 1s, 1m or 1h', suggestions: ['1s', '1m', '1h', '24h'] },
  ],
});
