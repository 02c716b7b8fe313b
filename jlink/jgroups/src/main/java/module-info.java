/// The subset of JGroups that gossip discovery needs: a group over TCP, and its membership.
///
/// The upstream jar has no module descriptor and is twice as large.
module org.jgroups {
  requires java.logging;
  requires java.management;
  requires java.naming;
  requires java.xml;
  requires org.slf4j;

  exports org.jgroups;
  exports org.jgroups.conf;
  exports org.jgroups.protocols;
  exports org.jgroups.protocols.pbcast;
  exports org.jgroups.stack;
  exports org.jgroups.util;
}
