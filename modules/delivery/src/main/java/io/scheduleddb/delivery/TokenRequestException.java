package io.scheduleddb.delivery;

/// Thrown when a call can't get its access token. No byte has been sent to the receiver.
final class TokenRequestException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient CallFailure failure;

  TokenRequestException(CallFailure failure) {
    super(failure.message(), null, false, false);
    this.failure = failure;
  }

  CallFailure failure() {
    return failure;
  }
}
