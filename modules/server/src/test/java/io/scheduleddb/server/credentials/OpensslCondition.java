package io.scheduleddb.server.credentials;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Skips the tests that create keys and certificates if OpenSSL is missing.
final class OpensslCondition implements ExecutionCondition {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    String missing = ExternalProgram.missing(ExternalProgram.OPENSSL);
    return missing == null
        ? ConditionEvaluationResult.enabled("OpenSSL is installed")
        : ConditionEvaluationResult.disabled(missing);
  }
}
