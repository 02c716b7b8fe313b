package org.apache.ratis.internal;

import java.lang.reflect.Field;

/// Accesses Ratis' private fields, including inherited ones. This class is part of Scheduled-DB.
public final class PrivateFields {
  private PrivateFields() {}

  public static Object get(Object owner, String name) {
    try {
      return field(owner.getClass(), name).get(owner);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read Ratis' field " + name, e);
    }
  }

  public static void set(Object owner, String name, Object value) {
    try {
      field(owner.getClass(), name).set(owner, value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot set Ratis' field " + name, e);
    }
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    try {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      if (type.getSuperclass() == null) {
        throw e;
      }
      return field(type.getSuperclass(), name);
    }
  }
}
