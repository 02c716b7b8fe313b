<?xml version="1.0" encoding="UTF-8"?>
<!-- IDs of the protocols in this module. The numbers match upstream JGroups. -->
<protocol-ids>
  <class id="2" name="org.jgroups.protocols.FD_SOCK"/>
  <class id="4" name="org.jgroups.protocols.FRAG2"/>
  <class id="9" name="org.jgroups.protocols.TCPPING"/>
  <class id="12" name="org.jgroups.protocols.pbcast.GMS"/>
  <class id="13" name="org.jgroups.protocols.pbcast.STABLE"/>
  <class id="17" name="org.jgroups.protocols.TCP"/>
  <class id="26" name="org.jgroups.protocols.DISCARD"/>
  <class id="27" name="org.jgroups.protocols.SHARED_LOOPBACK"/>
  <class id="38" name="org.jgroups.protocols.MERGE3"/>
  <class id="41" name="org.jgroups.protocols.pbcast.NAKACK2"/>
  <class id="45" name="org.jgroups.protocols.relay.RELAY3"/>
  <class id="48" name="org.jgroups.protocols.UNICAST3"/>
  <class id="50" name="org.jgroups.protocols.SHARED_LOOPBACK_PING"/>
  <class id="57" name="org.jgroups.protocols.TP"/>
  <class id="70" name="org.jgroups.protocols.FD_ALL3"/>
  <class id="72" name="org.jgroups.protocols.VERIFY_SUSPECT2"/>
  <class id="77" name="org.jgroups.protocols.NAKACK4"/>
  <class id="78" name="org.jgroups.protocols.UNICAST4"/>
</protocol-ids>
