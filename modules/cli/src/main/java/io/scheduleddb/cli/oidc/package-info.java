/// Signs users in with an OpenID Connect identity provider.
package io.scheduleddb.cli.oidc;
