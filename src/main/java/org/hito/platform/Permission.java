package org.hito.platform;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;

/**
 * Whether the current user may do something now, and the error to report if not. A command, its button and its entry in the
 * API's {@code may} list of allowed actions all use the same permission, so they cannot disagree.
 */
public final class Permission {

    private static final Permission GRANTED = new Permission(null);

    private final @Nullable Supplier<? extends ProblemException> denial;

    private Permission(@Nullable Supplier<? extends ProblemException> denial) {
        this.denial = denial;
    }

    public static Permission granted() {
        return GRANTED;
    }

    /** Denies the permission if the obstacle exists. The first obstacle is the one that is reported. */
    public Permission unless(boolean obstacle, Supplier<? extends ProblemException> error) {
        return obstacle && denial == null ? new Permission(error) : this;
    }

    /** The same, for an error that names the obstacle. */
    public <T> Permission unless(Optional<T> obstacle, Function<T, ? extends ProblemException> error) {
        return obstacle.map(it -> unless(true, () -> error.apply(it))).orElse(this);
    }

    /** Granted if both are. This permission's error is reported first. */
    public Permission and(Permission other) {
        return denial == null ? other : this;
    }

    /** Always false while a past date is being read, so pages of the past offer no commands. */
    public boolean isGranted() {
        return denial == null && AsOfTime.read() == null;
    }

    /** The error to report, if there is an obstacle. */
    public Optional<ProblemException> denial() {
        return Optional.ofNullable(denial).map(Supplier::get);
    }

    /** Throws the error, if there is an obstacle. */
    public void require() {
        if (denial != null) {
            throw denial.get();
        }
    }
}
