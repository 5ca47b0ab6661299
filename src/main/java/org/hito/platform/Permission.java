package org.hito.platform;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Leave to do something now, or the refusal that whoever tries it gets. The class of an act gives it; the button of a page, what
 * an interface says that one may do, and the act itself ask for the same one, so that they cannot disagree.
 */
public final class Permission {

    private static final Permission GRANTED = new Permission(null);

    private final @Nullable Supplier<? extends ProblemException> refusal;

    private Permission(@Nullable Supplier<? extends ProblemException> refusal) {
        this.refusal = refusal;
    }

    public static Permission granted() {
        return GRANTED;
    }

    /** The first hindrance is the one that is told. */
    public Permission unless(boolean hindrance, Supplier<? extends ProblemException> refusal) {
        return hindrance && isGranted() ? new Permission(refusal) : this;
    }

    /** The same where the refusal names what stands in the way. */
    public <T> Permission unless(Optional<T> hindrance, Function<T, ? extends ProblemException> refusal) {
        return hindrance.map(it -> unless(true, () -> refusal.apply(it))).orElse(this);
    }

    /** Leave where both give it; this one's hindrance is told before the other's. */
    public Permission and(Permission other) {
        return isGranted() ? other : this;
    }

    public boolean isGranted() {
        return refusal == null;
    }

    /** What whoever tries it is told; empty where leave is given. */
    public Optional<ProblemException> denial() {
        return Optional.ofNullable(refusal).map(Supplier::get);
    }

    public void require() {
        if (refusal != null) {
            throw refusal.get();
        }
    }
}
