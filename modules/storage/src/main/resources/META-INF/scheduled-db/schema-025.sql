-- The queue's OAuth client credentials, as OAuthClient writes them. The client secret is only referred to by name.
ALTER TABLE queue ADD COLUMN oauth2 TEXT;
