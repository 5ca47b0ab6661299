package org.hito.testing;

import java.util.List;
import java.util.Objects;
import org.hito.platform.lock.LockRules;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.event.EventListener;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Fails the work that breaks a rule of ADR 23. A test that calls a service or the audit log directly has no command that
 * would take the lock, and is let through.
 */
@TestComponent
public class LockRuleCheck {

    private static final List<String> ENTRY_POINTS = List.of(
            "jakarta.servlet.",
            "org.hito.platform.scheduling.",
            "org.camunda.bpm.engine.impl.cmd.ExecuteJobsCmd",
            "org.springframework.boot.SpringApplication");

    @EventListener
    void on(LockRules.Broken broken) {
        if (isCalledByTest()
                || broken.rule() == LockRules.Rule.QUEUE_BEFORE_SECOND_CONNECTION && isInTransactionOfTest()) {
            return;
        }
        throw new IllegalStateException(broken.description());
    }

    /** Whether a test's own code is nearer on the stack than the start of a request or a job. */
    private static boolean isCalledByTest() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(it -> it != LockRuleCheck.class)
                        .filter(it -> isTestCode(it) || ENTRY_POINTS.stream().anyMatch(it.getName()::startsWith))
                        .findFirst()
                        .filter(LockRuleCheck::isTestCode)
                        .isPresent());
    }

    /** Whether a test has wrapped the request in a transaction, to roll it back. */
    private static boolean isInTransactionOfTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .dropWhile(it -> !it.equals(MockMvc.class.getName()))
                        .anyMatch(TransactionTemplate.class.getName()::equals));
    }

    private static boolean isTestCode(Class<?> type) {
        return Objects.equals(
                type.getProtectionDomain().getCodeSource(),
                LockRuleCheck.class.getProtectionDomain().getCodeSource());
    }
}
