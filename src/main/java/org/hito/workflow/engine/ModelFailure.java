package org.hito.workflow.engine;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.SuspendedEntityInteractionException;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.util.StringUtils;

/** Thrown when a process cannot continue because of an error in its BPMN model, or in Hito's own code. The user's action is rolled back. */
public final class ModelFailure extends StateConflict {

    private static final int MAX_DETAIL = 300;
    private static final String FOREIGN_KEY_VIOLATION = "23503";

    private static final List<Class<?>> OTHER_PROBLEMS = List.of(
            ProblemException.class,
            OptimisticLockingException.class,
            SuspendedEntityInteractionException.class,
            ConcurrencyFailureException.class,
            IOException.class);

    /** Each pattern captures the part of the engine's message that comes from the model. The rest may quote an answer. */
    public enum Cause {
        NO_FLOW("No (?:outgoing|conditional) sequence flow[^']*'([^']*)'"),
        UNKNOWN_VARIABLE("Cannot resolve identifier '(\\w+)'"),
        CONDITION("Error while evaluating expression: ([$#]\\{[^}]*})"),
        TABLE("((?:DMN|FEEL/SCALA)-\\d+)"),
        OTHER("(.+)"),
        /** The task's release lacks its form. */
        MISSING_FORM(null),
        /** Hito failed to prepare the task's form or its description. */
        NOT_SHOWN(null),
        /** Hito's own code failed in an automatic step. The detail names the exception and its place. */
        OWN_CODE(null),
        /** The task is open on a path where its process is already at the same step, or further ahead. */
        DUPLICATE_STEP(null);

        private final @Nullable String pattern;

        Cause(@Nullable String pattern) {
            this.pattern = pattern;
        }

        /** Whether a change of the model cannot help. */
        public boolean isOwnError() {
            return this == NOT_SHOWN || this == OWN_CODE || this == DUPLICATE_STEP;
        }
    }

    /** Thrown by Hito's code when a model calls it at a point that the method does not allow. */
    public static final class WrongOrder extends IllegalStateException {

        public WrongOrder(String message) {
            super(message);
        }
    }

    private final Cause kind;
    private final String modelPart;

    private ModelFailure(Cause kind, String modelPart) {
        super(
                kind == Cause.OWN_CODE
                        ? "problem.step-failed"
                        : kind.pattern == null ? "problem.task-unavailable" : "problem.model-failed");
        this.kind = kind;
        this.modelPart = StringUtils.truncate(modelPart, MAX_DETAIL);
    }

    public static ModelFailure missingForm(String form) {
        return new ModelFailure(Cause.MISSING_FORM, form);
    }

    public static ModelFailure notShown(String form) {
        return new ModelFailure(Cause.NOT_SHOWN, form);
    }

    public static ModelFailure duplicateStep() {
        return new ModelFailure(Cause.DUPLICATE_STEP, "");
    }

    /** Empty for a business rule's rejection, a concurrent change, or a failure of the database or the disk. */
    static Optional<ModelFailure> of(RuntimeException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (isOtherProblem(cause)) {
                return Optional.empty();
            }
        }
        Optional<String> ownError = ownError(NestedExceptionUtils.getMostSpecificCause(failure));
        if (ownError.isPresent()) {
            return Optional.of(new ModelFailure(Cause.OWN_CODE, ownError.get()));
        }
        String message =
                Objects.toString(failure.getMessage(), failure.getClass().getSimpleName());
        return Stream.of(Cause.values())
                .filter(kind -> kind.pattern != null)
                .flatMap(kind -> Pattern.compile(kind.pattern)
                        .matcher(message)
                        .results()
                        .map(it -> new ModelFailure(kind, it.group(1))))
                .findFirst();
    }

    /** Describes an exception that Hito's code has thrown, itself or through the JDK. Its message may quote an answer, and is left out. */
    private static Optional<String> ownError(Throwable cause) {
        if (cause instanceof WrongOrder || cause instanceof ProcessEngineException) {
            return Optional.empty();
        }
        return Stream.of(cause.getStackTrace())
                .filter(it -> !it.getClassName().startsWith("java.")
                        && !it.getClassName().startsWith("jdk."))
                .findFirst()
                .filter(it -> it.getClassName().startsWith("org.hito."))
                .map(it -> cause.getClass().getSimpleName() + ", " + it.getFileName() + ":" + it.getLineNumber());
    }

    /** A deployed model with candidate users violates one of the engine's foreign keys. */
    private static boolean isOtherProblem(Throwable cause) {
        return cause instanceof SQLException sql
                ? !FOREIGN_KEY_VIOLATION.equals(sql.getSQLState())
                : OTHER_PROBLEMS.stream().anyMatch(it -> it.isInstance(cause));
    }

    Cause kind() {
        return kind;
    }

    String modelPart() {
        return modelPart;
    }

    @Override
    public String type() {
        return kind == Cause.OWN_CODE ? "step-failed" : "model-failed";
    }

    /** The incident is logged instead, without the user: a failed ballot must not reveal who cast the deciding vote. */
    @Override
    public boolean countsAsRejection() {
        return false;
    }
}
