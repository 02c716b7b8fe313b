/// The PostgreSQL JDBC driver. It provides no service, so that only the relay loads its classes.
module org.postgresql.jdbc {
  requires java.management;
  requires java.security.sasl;
  requires transitive java.naming;
  requires transitive java.sql;

  exports org.postgresql;
  exports org.postgresql.ds;
  exports org.postgresql.ds.common;
}
