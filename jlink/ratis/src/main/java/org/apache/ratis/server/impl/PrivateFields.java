package org.apache.ratis.server.impl;

import java.lang.reflect.Field;

/// Accesses Ratis' private fields. This class is part of Scheduled-DB; see [ListenerSupport].
final class PrivateFields {
  private PrivateFields() {}

  static Object get(Object owner, String name) {
    try {
      return field(owner, name).get(owner);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read Ratis' field " + name, e);
    }
  }

  static void set(Object owner, String name, Object value) {
    try {
      field(owner, name).set(owner, value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot set Ratis' field " + name, e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
