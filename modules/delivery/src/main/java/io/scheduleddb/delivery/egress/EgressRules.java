package io.scheduleddb.delivery.egress;

import io.scheduleddb.api.proxy.EgressPattern;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Decides which receivers may be called.
///
/// Cloud metadata addresses are always blocked. Then the deny list applies, then the allow list,
/// and finally the preset. The rules are checked on every attempt against the address that is
/// actually connected to, so DNS changes cannot bypass them.
public final class EgressRules {
  /// The policy for receivers that are on neither list.
  public enum Preset {
    /// Allows all addresses.
    OPEN,
    /// Allows only public internet addresses.
    PUBLIC,
    /// Allows no address.
    NONE
  }

  /// Allows everything except metadata addresses.
  public static final EgressRules OPEN = new EgressRules(Preset.OPEN, List.of(), List.of());

  private final Preset preset;
  private final List<EgressPattern> allowed;
  private final List<EgressPattern> denied;

  private EgressRules(Preset preset, List<EgressPattern> allowed, List<EgressPattern> denied) {
    this.preset = preset;
    this.allowed = allowed;
    this.denied = denied;
  }

  /// Creates rules from two comma-separated lists of patterns.
  ///
  /// @throws IllegalArgumentException if a pattern is invalid; the message is that pattern
  public static EgressRules of(Preset preset, String allowed, String denied) {
    return new EgressRules(preset, patterns(allowed), patterns(denied));
  }

  /// Describes the syntax of a pattern list, for error messages.
  public static String shape() {
    return EgressPattern.SHAPE + ", separated by commas";
  }

  private static List<EgressPattern> patterns(String list) {
    return Arrays.stream(list.split(",", -1))
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .map(EgressPattern::of)
        .toList();
  }

  /// Returns whether the operator has blocked anything.
  public boolean isRestricted() {
    return preset != Preset.OPEN || !denied.isEmpty();
  }

  /// Returns those of a receiver's addresses that may be called.
  ///
  /// @throws BlockedTargetException if there are none
  public List<InetSocketAddress> permitted(String host, List<InetSocketAddress> addresses) {
    List<InetSocketAddress> permitted =
        addresses.stream()
            .filter(each -> rejectionReason(host, each.getAddress(), each.getPort()) == null)
            .map(this::specified)
            .toList();
    if (permitted.isEmpty()) {
      InetSocketAddress first = addresses.getFirst();
      throw new BlockedTargetException(
          String.valueOf(rejectionReason(host, first.getAddress(), first.getPort())));
    }
    return permitted;
  }

  /// If there is a deny list, replaces `0.0.0.0` or `::` with the loopback address, which is the
  /// address that the list was checked against. The JDK would instead connect to the address of the
  /// machine's host name, which may be denied.
  private InetSocketAddress specified(InetSocketAddress address) {
    return !denied.isEmpty() && address.getAddress().isAnyLocalAddress()
        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), address.getPort())
        : address;
  }

  /// Returns why a receiver may not be called, or null if it may.
  @Nullable String rejectionReason(String host, InetAddress address, int port) {
    String shown = address.getHostAddress();
    if (SpecialAddresses.isMetadata(address)) {
      return shown + " is a cloud metadata address, which is never called";
    }
    EgressPattern denying = first(denied, host, SpecialAddresses.reachedBy(address), port);
    if (denying != null) {
      return shown + " isn't allowed: EGRESS_DENY has " + denying;
    }
    if (preset == Preset.OPEN
        || first(allowed, host, SpecialAddresses.unwrapped(address), port) != null
        || (preset == Preset.PUBLIC && SpecialAddresses.isPublic(address))) {
      return null;
    }
    return shown + " isn't allowed: EGRESS_PRESET is " + preset.name().toLowerCase(Locale.ROOT);
  }

  /// Checks a receiver whose host name only a proxy can resolve. Returns why the receiver may not
  /// be called, or null if it may. Address patterns can't be checked, because the address is
  /// unknown.
  public @Nullable String rejectionReason(String host, int port) {
    for (EgressPattern pattern : denied) {
      if (pattern.hasHost(host, port)) {
        return "it isn't allowed: EGRESS_DENY has " + pattern;
      }
    }
    return preset != Preset.NONE || allowed.stream().anyMatch(each -> each.hasHost(host, port))
        ? null
        : "it isn't allowed: EGRESS_PRESET is none";
  }

  private static @Nullable EgressPattern first(
      List<EgressPattern> patterns, String host, List<InetAddress> addresses, int port) {
    for (EgressPattern pattern : patterns) {
      if (pattern.hasHost(host, port)
          || addresses.stream().anyMatch(each -> pattern.hasAddress(each, port))) {
        return pattern;
      }
    }
    return null;
  }

  @Override
  public String toString() {
    return "%s, allowed %s, denied %s".formatted(preset, allowed, denied);
  }
}
