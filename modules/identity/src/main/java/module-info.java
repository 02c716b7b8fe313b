/// Authenticates users by tokens from an OpenID Connect provider.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.identity {
  requires transitive io.scheduleddb.api;
  requires com.nimbusds.jose.jwt;
  requires jakarta.json;
  requires java.net.http;
  requires static org.jspecify;

  exports io.scheduleddb.identity;
}
