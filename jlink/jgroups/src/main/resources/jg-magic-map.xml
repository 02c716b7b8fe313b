<?xml version="1.0" encoding="UTF-8"?>
<!-- Wire IDs of the classes in this module. The numbers match upstream JGroups. -->
<magic-number-class-mapping>
  <class id="1" name="org.jgroups.stack.IpAddress"/>
  <class id="3" name="org.jgroups.BytesMessage"/>
  <class id="4" name="org.jgroups.View"/>
  <class id="5" name="org.jgroups.ViewId"/>
  <class id="6" name="org.jgroups.MergeView"/>
  <class id="7" name="org.jgroups.protocols.PingData"/>
  <class id="8" name="org.jgroups.protocols.pbcast.JoinRsp"/>
  <class id="9" name="org.jgroups.util.Digest"/>
  <class id="10" name="org.jgroups.util.MutableDigest"/>
  <class id="11" name="org.jgroups.util.UUID"/>
  <class id="12" name="org.jgroups.util.ExtendedUUID"/>
  <class id="13" name="org.jgroups.protocols.relay.SiteUUID"/>
  <class id="14" name="org.jgroups.protocols.relay.SiteMaster"/>
  <class id="15" name="org.jgroups.util.SeqnoList"/>
  <class id="18" name="org.jgroups.blocks.MethodCall"/>
  <class id="19" name="org.jgroups.util.FlagsUUID"/>
  <class id="20" name="org.jgroups.util.ObjectWrapperSerializable"/>
  <class id="21" name="org.jgroups.util.ObjectWrapperPrimitive"/>
  <class id="51" name="org.jgroups.protocols.FD_SOCK$FdHeader"/>
  <class id="52" name="org.jgroups.protocols.FragHeader"/>
  <class id="53" name="org.jgroups.protocols.PingHeader"/>
  <class id="55" name="org.jgroups.protocols.pbcast.GMS$GmsHeader"/>
  <class id="56" name="org.jgroups.protocols.pbcast.STABLE$StableHeader"/>
  <class id="59" name="org.jgroups.protocols.FcHeader"/>
  <class id="60" name="org.jgroups.protocols.TpHeader"/>
  <class id="62" name="org.jgroups.protocols.FailureDetection$HeartbeatHeader"/>
  <class id="75" name="org.jgroups.protocols.MERGE3$MergeHeader"/>
  <class id="78" name="org.jgroups.protocols.pbcast.NakAckHeader2"/>
  <class id="80" name="org.jgroups.protocols.relay.RelayHeader"/>
  <class id="82" name="org.jgroups.protocols.UnicastHeader3"/>
  <class id="94" name="org.jgroups.protocols.VERIFY_SUSPECT2$VerifyHeader"/>
  <class id="99" name="org.jgroups.protocols.NakAckHeader"/>
  <class id="100" name="org.jgroups.protocols.UnicastHeader"/>
</magic-number-class-mapping>
